package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.sun.management.ThreadMXBean;
import io.entrain.engine.learning.FloatPackedKernel;
import io.entrain.engine.linalg.VectorSupport;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VectorArchiveTest {
  @ParameterizedTest
  @CsvSource({
    "25, OpenJDK 64-Bit Server VM, 25.0.3+9-LTS, true",
    "25, Java HotSpot(TM) 64-Bit Server VM, 25.0.1+8-LTS-27, true",
    "26, OpenJDK 64-Bit Server VM, 26+35, false",
    "25, OpenJDK 64-Bit Server VM, 25+37-jvmci-b01, false",
    "25, Eclipse OpenJ9 VM, openj9-0.55.0, false"
  })
  void shouldReplaceTheModuleOnlyWhereThisWasChecked(int release, String name, String version, boolean expected) {
    assertThat(VectorArchive.isChecked(release, name, version)).isEqualTo(expected);
  }

  /** If the compiler did not know the classes for vectors, results would be right, but a loop would take fifty times as long. */
  @Test
  void shouldGiveVectorInstructionsWithoutAWarning(@TempDir Path folder) throws IOException, InterruptedException {
    Path archive = folder.resolve("vectors.jar");
    Path options = folder.resolve("vectors.options");
    VectorArchive.main(new String[] {"compute.options", archive.toString(), options.toString()});
    assumeFalse(Files.size(options) == 0, "this JVM keeps the module");
    Path classPath = Files.writeString(
        folder.resolve("class-path"), "-cp \"" + System.getProperty("java.class.path").replace("\\", "\\\\") + "\"");
    Process process = new ProcessBuilder(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(), "@" + options, "-Xbootclasspath/a:" + archive, "-Xbatch",
        "-XX:+UseSerialGC", "@" + classPath, Products.class.getName()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    assertThat(output).matches("vectors of \\d+ bits\\R0 bytes\\R");
  }

  @Test
  void shouldReplaceAnEmptyArchive(@TempDir Path folder) throws IOException {
    Path archive = Files.createFile(folder.resolve("vectors.jar"));
    Path options = folder.resolve("vectors.options");

    VectorArchive.main(new String[] {"compute.options", archive.toString(), options.toString()});

    assumeFalse(Files.size(options) == 0, "this JVM keeps the module");
    assertThat(archive).isNotEmptyFile();
  }

  /** Prints which kernels run, and what one of them allocates after it has been compiled. */
  static final class Products {
    private static final int INPUTS = 32;
    private static final int CALLS = 2000;

    private Products() {}

    public static void main(String[] args) {
      FloatPackedKernel kernel = FloatPackedKernel.create();
      float[] p = new float[FloatPackedKernel.length(INPUTS)];
      float[] x = new float[FloatPackedKernel.vectorLength(INPUTS)];
      float[] y = x.clone();
      ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
      long bytes = -1;
      for (int call = 0; call < CALLS && bytes != 0; call++) {
        long before = threads.getCurrentThreadAllocatedBytes();
        kernel.multiply(p, 0, INPUTS, x, y);
        bytes = threads.getCurrentThreadAllocatedBytes() - before;
      }
      System.out.println(VectorSupport.description());
      System.out.println(bytes + " bytes");
    }
  }
}
