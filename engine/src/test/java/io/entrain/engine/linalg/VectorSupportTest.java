package io.entrain.engine.linalg;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Asks new processes, because the answer depends on the options of the JVM. */
class VectorSupportTest {
  @ParameterizedTest
  @CsvSource({
    "-Xmixed, true vectors of",
    "-XX:TieredStopAtLevel=1, 'false without vectors, because Java was started without its optimising compiler'",
    "-XX:TieredStopAtLevel=3, 'false without vectors, because Java was started without its optimising compiler'",
    "-XX:-TieredCompilation, true vectors of",
    "-Xint, 'false without vectors, because Java was started without its optimising compiler'",
    "-Dentrain.kernels=scalar, 'false without vectors, because of the system property'"
  })
  void shouldUseVectorsOnlyWhereTheyAreFast(String option, String answer) throws IOException, InterruptedException {
    Process java =
        new ProcessBuilder(
            ProcessHandle.current().info().command().orElseThrow(), "--add-modules=jdk.incubator.vector", option, "-cp",
            System.getProperty("java.class.path"), VectorSupportTest.class.getName())
            .redirectError(ProcessBuilder.Redirect.DISCARD).start();

    assertThat(new String(java.getInputStream().readAllBytes(), StandardCharsets.UTF_8)).startsWith(answer);
    assertThat(java.waitFor()).isZero();
  }

  public static void main(String[] args) {
    System.out.println(VectorSupport.available() + " " + VectorSupport.description());
  }
}
