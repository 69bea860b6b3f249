package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class ShellCommandIT {
  private static final String SESSION =
      """
      System.out.println("dt: " + param("dt"));
      init();
      train(2);
      train(TrainOptions.loops(1).restore("latest"));
      TestTrials trials = test(3);
      System.out.println("weights after loop " + network.weights().loop());
      System.out.println("trials: " + trials.trials() + ", rates: " + trials.psth(5).length);
      System.out.println("files: " + plot(5).stream().map(file -> file.getFileName().toString()).toList());
      train(0);
      help();
      /exit 3
      """;

  @TempDir
  private Path folder;

  @ParameterizedTest
  @CsvSource({"int n = 1;, 0", "int n = missing;, 1", "train(0);, 1"})
  void shouldFailIfAStatementOfAScriptFails(String statement, int exitCode) throws IOException, InterruptedException {
    Path data = TinyNetwork.in(folder.resolve("data"), "");
    Path script = Files.writeString(folder.resolve("session.jsh"), statement + "\n/exit\n");
    List<String> preferences = List.of("-Djava.util.prefs.userRoot=" + folder, "-Duser.home=" + folder);
    try (ChildJvm shell = new ChildJvm(preferences, "shell", data, script)) {
      List<String> lines = shell.rest();
      assertThat(shell.exitCode()).as(String.join("\n", lines)).isEqualTo(exitCode);
    }
  }

  @Test
  void shouldRunASession() throws IOException, InterruptedException {
    Path data = TinyNetwork.in(folder.resolve("data"), "");
    Path script = Files.writeString(folder.resolve("session.jsh"), SESSION);
    List<String> preferences = List.of("-Djava.util.prefs.userRoot=" + folder, "-Duser.home=" + folder);
    try (ChildJvm shell = new ChildJvm(preferences, "shell", data, script)) {
      List<String> lines = shell.rest();
      assertThat(shell.exitCode()).as(String.join("\n", lines)).isEqualTo(3);
      assertThat(lines)
          .contains("Experiment " + data + ": 64 neurons, not trained yet. help() shows the functions.", "dt: 0.1 ms")
          .contains("weights after loop 3", "trials: 3, rates: 10")
          .anyMatch(line -> line.matches("loop 3, condition 1: .* Hz, correlation .*"))
          .anyMatch(line -> line.startsWith("files: ") && line.contains("test-psth-task1.pdf") && line.contains("learning-curve.pdf"))
          .anyMatch(line -> line.contains("loops = 0: must be at least 1"))
          .anyMatch(line -> line.startsWith("train(100) "));
    }
  }
}
