package io.entrain.gpu.driver;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.Arrays;
import java.util.List;

/** Uses the first device and prints what happens. {@link CudaDriverIT} runs it in a separate process. */
final class DriverCheck {
  private DriverCheck() {}

  public static void main(String[] args) {
    Devices devices = Devices.find();
    devices.problem().ifPresent(System.out::println);
    devices.facts().forEach(System.out::println);
    if (args.length == 0) {
      return;
    }
    try (GpuDriver gpu = devices.open(0)) {
      if (args[0].equals("hang")) {
        DeviceBuffer buffer = gpu.allocate(48);
        gpu.load(".entry echo_8").kernel("echo_8").launch(Launch.of(1, 32, 0), new KernelArguments().pointer(buffer));
        print(gpu::synchronise);
        print(() -> buffer.read(0, MemorySegment.ofArray(new int[2])));
        return;
      }
      if (args[0].equals("load")) {
        print(() -> gpu.load(".entry echo_8"));
        return;
      }
      copyEverywhere(gpu);
      launch(gpu);
      launchInStreams(gpu);
      print(() -> gpu.allocate(1L << 40));
      print(() -> gpu.load("nothing"));
      print(() -> gpu.load(".entry echo_8").kernel("other_8"));
    }
  }

  private static void copyEverywhere(GpuDriver gpu) {
    // Longer than the memory through which copies go.
    double[] values = new double[1 << 20];
    Arrays.setAll(values, i -> i);
    MappedBuffer mapped = gpu.allocateMapped(16);
    try (DeviceBuffer first = gpu.allocate(8L << 20); DeviceBuffer second = gpu.allocate(8L << 20)) {
      first.write(0, MemorySegment.ofArray(values));
      first.copyTo(second);
      double[] copy = new double[values.length];
      second.read(0, MemorySegment.ofArray(copy));
      System.out.println("copied " + Arrays.equals(copy, values));
      second.read(8 * 4711, mapped.memory());
      System.out.println("mapped " + Arrays.toString(mapped.memory().toArray(ValueLayout.JAVA_DOUBLE)));
      second.fill(7);
      int[] part = new int[2];
      second.read(16, MemorySegment.ofArray(part).asSlice(4));
      System.out.println("filled " + Arrays.toString(part));
    }
    gpu.allocate(0).close();
  }

  private static void launch(GpuDriver gpu) {
    try (DeviceBuffer buffer = gpu.allocate(48); KernelModule module = gpu.load(".entry echo_32")) {
      Kernel kernel = module.kernel("echo_32");
      KernelArguments arguments = new KernelArguments().pointer(buffer).int32(5).float64(0.5).float32(0.25f);
      int[] words = new int[12];
      kernel.permitSharedBytes(100_000);
      kernel.launch(Launch.of(3, 64, 100_000), arguments);
      gpu.synchronise();
      buffer.read(0, MemorySegment.ofArray(words));
      System.out.println("started " + Arrays.toString(Arrays.copyOfRange(words, 2, 12)) + " busy " + gpu.busy());
      kernel.launch(Launch.cooperative(4, 128, 0), arguments);
      buffer.read(0, MemorySegment.ofArray(words));
      System.out.println("together " + Arrays.toString(Arrays.copyOfRange(words, 8, 12)));
      print(() -> kernel.launch(Launch.of(1, 2000, 0), arguments));
      module.kernel("echo_32").permitSharedBytes(99_999);
      print(() -> kernel.launch(Launch.of(3, 64, 100_000), arguments));
    }
  }

  private static void launchInStreams(GpuDriver gpu) {
    Kernel kernel = gpu.load(".entry stream").kernel("stream");
    List<GpuDriver> streams = List.of(gpu, gpu.newStream(), gpu.newStream());
    for (GpuDriver stream : streams) {
      try (DeviceBuffer buffer = stream.allocate(Integer.BYTES)) {
        int[] number = {-1};
        buffer.write(0, MemorySegment.ofArray(number));
        kernel.in(stream).launch(new Launch(1, 32, 0, streams.indexOf(stream) == 2), new KernelArguments().pointer(buffer));
        buffer.read(0, MemorySegment.ofArray(number));
        System.out.println("stream " + number[0]);
      }
    }
  }

  private static void print(Runnable action) {
    try {
      action.run();
    } catch (GpuException e) {
      System.out.println((e.isOutOfMemory() ? "out of memory: " : "") + e.getMessage());
    }
  }
}
