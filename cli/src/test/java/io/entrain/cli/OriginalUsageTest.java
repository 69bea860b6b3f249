package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cli.output.ExitCode;
import io.entrain.files.Directories;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.training.LearningCurveFile;
import io.entrain.training.LoopSummary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OriginalUsageTest {
  private static final Path ORIGINAL = Path.of("../job/src/test/resources/trainspikingnet/release-exact");

  @TempDir
  Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"init", "train", "test", "param", "plot", "report", "analyse"})
  void shouldPointToTheImport(String command) throws IOException {
    Path script = Files.writeString(folder.resolve("param.jl"), "Ncells = 40\n");

    for (Path given : List.of(folder, script)) {
      CommandRun run = CommandRun.of(command, given);
      assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
      assertThat(run.err()).contains("is a directory of TrainSpikingNet.jl", "import " + folder);
    }
    assertThat(Directories.names(folder)).containsExactly("param.jl");
  }

  @Test
  void shouldInspectADirectory() {
    assertThat(CommandRun.succeed("inspect", ORIGINAL))
        .contains("a release of TrainSpikingNet.jl", "checkpoints: 2, 4", "import " + ORIGINAL);
  }

  @Test
  void shouldRunCommandsWithTheOriginalOptions() {
    Path data = folder.resolve("data");
    CommandRun.succeed("import", ORIGINAL, data, "-r", "2");

    CommandRun
        .succeed("train", data, "--nloops", "2", "--restore_from_checkpoint", "2", "--correlation_interval=2", "--save_best_checkpoint");
    CommandRun.succeed("test", data, "--ineurons_to_test", "[1, 5:2:9]", "--no-plot");

    assertThat(LearningCurveFile.read(data)).extracting(LoopSummary::measured).containsExactly(false, true);
    try (Hdf5File results = Hdf5File.open(data.resolve("test.h5"))) {
      assertThat(results.ints("ineurons")).containsExactly(0, 4, 6, 8);
    }
  }

  @Test
  void shouldSelectAndOrderTasks() {
    Path data = folder.resolve("data");
    CommandRun.succeed("import", ORIGINAL, data, "-r", "0");
    double[][][] tasks = new double[3][40][20];
    for (int task = 0; task < tasks.length; task++) {
      for (double[] neuron : tasks[task]) {
        Arrays.fill(neuron, task + 1);
      }
    }
    Path file = folder.resolve("targets.h5");
    new Hdf5Writer(FileHeader.current("")).array("utarg", tasks).write(file);

    CommandRun.succeed("init", data, "--utarg_file", file, "-t", "[3,1]");

    try (Hdf5File targets = Hdf5File.open(data.resolve("utarg.h5"))) {
      assertThat(targets.doubles("utarg")).hasSize(2 * 800).startsWith(3).endsWith(1);
    }
    assertThat(CommandRun.of("init", data, "-u", file, "--itasks", "3:4").err())
        .contains("--itasks: there is no condition 4; the files have 3");
  }
}
