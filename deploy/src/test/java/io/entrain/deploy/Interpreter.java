package io.entrain.deploy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Finds a Python for tests. */
final class Interpreter {
  /** The packages of Debian belong to the first one; the second one may be of another installation. */
  private static final List<String> CANDIDATES = List.of("/usr/bin/python3", "python3");

  private Interpreter() {}

  /** The Python of the slow tests, with current packages from conda-forge. */
  static String withTools() throws IOException, InterruptedException {
    Process process = new ProcessBuilder("../.ci/python-tools").redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new AssertionError(output);
    }
    return output.lines().toList().getLast();
  }

  /** The first Python that has all packages. If there is none, the test fails. */
  static String with(String... packages) throws IOException, InterruptedException {
    for (String candidate : CANDIDATES) {
      try {
        Process process = new ProcessBuilder(candidate, "-c", "import " + String.join(", ", packages)).redirectErrorStream(true).start();
        process.getInputStream().readAllBytes();
        if (process.waitFor() == 0) {
          return candidate;
        }
      } catch (IOException _) {
        // there is no such program
      }
    }
    throw new AssertionError("no Python with " + String.join(", ", packages) + "; .ci/install installs them on Debian");
  }
}
