package io.entrain.gpu.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The process must stay responsive in the seconds in which the driver compiles the kernels. */
class LoadingKernelsIT {
  private static final String PIPE = "CUDA_COMPILES";

  /** Collects garbage while the driver compiles. If that blocks, the driver ends the process. */
  static final class Program {
    private Program() {}

    public static void main(String[] args) throws IOException {
      GpuDriver driver = Devices.find().open(0);
      Thread.ofPlatform().start(() -> driver.load(".entry echo_8"));
      try (OutputStream _ = Files.newOutputStream(Path.of(System.getenv(PIPE)))) {
        WeakReference<Object> garbage = new WeakReference<>(new Object());
        System.gc();
        System.out.println("collected " + garbage.refersTo(null));
      }
    }
  }

  @Test
  void shouldCollectGarbageWhileTheDriverCompiles(@TempDir Path directory) throws IOException, InterruptedException {
    StandInDriver driver = new StandInDriver(directory);
    String pipe = directory.resolve("pipe").toString();
    assertThat(new ProcessBuilder("mkfifo", pipe).start().waitFor()).isZero();
    List<String> options = List.of("--enable-native-access=ALL-UNNAMED", "-XX:+UseParallelGC");
    assertThat(driver.run(Map.of(PIPE, pipe), StandInDriver.CLASS_PATH, options, Program.class)).containsExactly("collected true");
  }
}
