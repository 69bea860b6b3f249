package io.entrain.training.plugin;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.ConfigException;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.training.LocalExperiment;
import io.entrain.training.TrainOptions;
import io.entrain.training.TrainingListener;
import io.entrain.training.initialisation.InitOptions;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lets each kind of plugin fail while the network of the examples is initialised and trained. */
@Tag("slow")
class PluginFailuresIT {
  private static final Path EXAMPLES = Path.of("../examples/plugins");

  @TempDir
  Path directory;

  private void copyExamples() throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(EXAMPLES, "*.{java,conf}")) {
      for (Path file : files) {
        Files.copy(file, directory.resolve(file.getFileName()));
      }
    }
    Path parameters = directory.resolve(ConfigLoader.FILE_NAME);
    Files.writeString(parameters, Files.readString(parameters) + "\nseed = 3, Ncells = 200, train_duration = 100 ms\n");
  }

  /** Adds a statement that fails to the beginning of a method, and returns its line. */
  private static int fail(Path file, String method) throws IOException {
    List<String> lines = new ArrayList<>(Files.readAllLines(file));
    int at = 0;
    while (!lines.get(at).matches("  +public \\w+ " + method + "\\(.*\\{")) {
      at++;
    }
    lines.add(at + 1, "if (true) throw new IllegalStateException(\"no luck\");");
    Files.write(file, lines);
    return at + 2;
  }

  @ParameterizedTest
  @CsvSource({
    "static_wiring, RingWiring, synapsesFrom",
    "plastic_wiring, SparseLearning, synapsesOnto",
    "stimulus, PulseStimulus, draw",
    "targets, SequenceTargets, draw",
    "feedforward_rates, RhythmicRates, draw",
    "cell_model, ExponentialCells, initialPotential",
    "cell_model, ExponentialCells, cell",
    "cell_model, ExponentialCells, advance",
    "cell_model, ExponentialCells, fires",
    "cell_model, ExponentialCells, reset",
    "choose_task, TaskBlocks, task",
  })
  void shouldNameBlockPluginAndLine(String block, String plugin, String method) throws IOException {
    copyExamples();
    Path file = directory.resolve(plugin + ".java");
    int line = fail(file, method);
    LocalExperiment network = LocalExperiment.open(directory);
    assertThatThrownBy(() -> {
      network.init(new InitOptions(2, null, 2), ProgressListener.NONE);
      network.train(TrainOptions.ofLoops(1), 2, new TrainingListener() {});
    })
        .isInstanceOf(ConfigException.class)
        .hasMessage(
            "%s: plugin %s: failed in %s: java.lang.IllegalStateException: no luck (%s.java:%d)"
                .formatted(block, file, method, plugin, line));
  }
}
