package io.entrain.failure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Controls runs on a cluster of three nodes from Python. */
@ExtendWith(ThreeNodes.class)
class PythonClientIT {
  private static final Path PYTHON = Path.of("/usr/bin/python3");
  private static final Path PACKAGE = Path.of("../..", "python").toAbsolutePath().normalize();
  private static final int LOOPS = 12;

  /** Arguments: address, file with the token, directory, number of loops. Prints the name of the run as the last line. */
  private static final String PROGRAM =
      """
      import sys
      import entrain_client as entrain

      address, token, directory, loops = sys.argv[1:]
      cluster = entrain.connect(["http://127.0.0.1:9", address], token)
      assert len(cluster.nodes()) == 3, cluster.nodes()
      run = cluster.submit(directory, int(loops), checkpoint_loops=4)
      trained = []
      for loop in run.loops():
          trained.append(loop.loop)
          if loop.loop == 2:
              run.pause()
              assert run.status().state == "paused", run.status()
              run.resume()
      assert sorted(set(trained)) == list(range(1, int(loops) + 1)), trained
      assert run.wait().state == "completed"
      assert [each.name for each in cluster.runs(directory)] == [run.name]
      try:
          cluster.submit(directory, 0)
      except entrain.EntrainError as e:
          assert "loops = 0: must be at least 1" in str(e), e
      print(run.name)
      """;

  @Test
  @Tag("slow")
  void shouldTrainFromPython(ProcessCluster cluster) throws IOException, InterruptedException {
    Path data = cluster.init("data");
    String directory = cluster.root().relativize(data).toString();
    Process process = start(PROGRAM, cluster.apiAddress(), ProcessCluster.TOKEN.toString(), directory, String.valueOf(LOOPS));
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    cluster.assertCompletedLikeReference(output.lines().toList().getLast(), "data", LOOPS);
  }

  private static Process start(String program, String... arguments) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(PYTHON.toString(), "-c", program).redirectErrorStream(true);
    builder.command().addAll(List.of(arguments));
    builder.environment().put("PYTHONPATH", PACKAGE.toString());
    return builder.start();
  }
}
