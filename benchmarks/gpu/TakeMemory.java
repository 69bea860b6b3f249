import io.entrain.gpu.driver.Devices;
import io.entrain.gpu.driver.GpuDriver;

/** Takes the memory of the first GPU, except so many MiB, until it is ended or two minutes have passed. */
public final class TakeMemory {
  private TakeMemory() {}

  public static void main(String[] arguments) throws InterruptedException {
    try (GpuDriver gpu = Devices.find().open(0)) {
      gpu.allocate(gpu.freeBytes() - (Long.parseLong(arguments[0]) << 20));
      System.out.println(gpu.freeBytes() + " bytes are left");
      Thread.sleep(120_000);
    }
  }
}
