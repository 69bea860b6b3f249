package io.entrain.training;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.entrain.cell.Cell;
import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.PluginCellConfig;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.training.checkpoint.RestorePoint;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.initialisation.InitOptions;
import io.entrain.training.metrics.TestResults;
import io.entrain.training.plugin.PluginLoader;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ExamplePluginsIT {
  private static final Path EXAMPLES = Path.of("../examples/plugins");
  private static final String GLIF5 =
      """

      cell_model = PublishedGlif5.java
      cell_args {
        C = 10 ms, R = 1, E_L = 0.1, theta = 1, a_v = 2 Hz, b_v = 10 Hz, b_s = 50 Hz, delta_s = 0.2, f_v = 0.1, delta_v = 0.05
        tau = [10 ms, 50 ms], f = [0.9, 1], delta = [-0.3, -0.1]
      }
      """;

  @TempDir
  Path directory;

  /** Copies the folder of examples, adds parameters and initialises it. */
  private LocalExperiment network(String more) throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(EXAMPLES, "*.{java,conf}")) {
      for (Path file : files) {
        Files.copy(file, directory.resolve(file.getFileName()));
      }
    }
    Path parameters = directory.resolve(ConfigLoader.FILE_NAME);
    Files.writeString(parameters, Files.readString(parameters) + "\nseed = 3, Ncells = 200, train_duration = 150 ms\n" + more);
    LocalExperiment network = LocalExperiment.open(directory);
    network.init(new InitOptions(2, null, 1), ProgressListener.NONE);
    return network;
  }

  private static List<Long> digests(LocalExperiment network, int loops, RestorePoint from, int threads) {
    return SmallExperiment.digests(network.train(TrainOptions.ofLoops(loops).from(from), threads, new TrainingListener() {}));
  }

  @ParameterizedTest
  @ValueSource(strings = {"sig = 0.3", GLIF5, "FloatPrecision = float64, sig = 0.3, noise_model = current"})
  void shouldGiveTheSameBitsForAnyNumberOfThreadsAndAfterARestore(String more) throws IOException {
    LocalExperiment network = network(more);
    List<Long> one = digests(network, 4, null, 1);
    assertThat(one).doesNotHaveDuplicates();
    List<Long> inPieces = new ArrayList<>(digests(network, 2, null, 2));
    inPieces.addAll(digests(network, 2, new RestorePoint.Latest(), 3));
    assertThat(inPieces).isEqualTo(one);
  }

  @Test
  void shouldTestANetworkWithoutPredictedRates() throws IOException {
    TestResults results = network("").test(new TestOptions(1, new int[] {0}, null, 1), ProgressListener.NONE);
    assertThat(results.tasks().getFirst().targetRatesHz()[0]).containsOnly(Float.NaN);
  }

  @Test
  void shouldCompileCellsOnANodeOnlyIfItsOperatorAllowsIt() throws IOException {
    network("");
    for (Optional<Path> folder : List.of(Optional.<Path>empty(), Optional.of(EXAMPLES))) {
      PluginLoader plugins = PluginLoader.ofSourcesIn(folder);
      ExperimentDirectory shared = ExperimentDirectory.shared(directory, ConfigLoader.load(directory), plugins);
      if (folder.isPresent()) {
        assertThat(Experiment.read(shared).model().neurons()).isEqualTo(200);
      } else {
        assertThatThrownBy(() -> Experiment.read(shared)).isInstanceOf(ConfigException.class)
            .hasMessageStartingWith("cell_model: plugin " + directory.resolve("ExponentialCells.java") + ": this node does not compile");
      }
    }
  }

  @Test
  void shouldShowTheStimulusInTheDocumentationAsItIs() throws IOException {
    assertThat(Files.readString(Path.of("../docs/how-to/plugins.md"))).contains(Files.readString(EXAMPLES.resolve("PulseStimulus.java")));
  }

  /** Times of the first spikes of one published GLIF5 neuron with constant input, as the plugin simulates it. */
  private static List<Double> spikeTimes(double dtMs, double input, int count) {
    String time = "seed = 1, refrac = 2 ms, dt = " + dtMs + " ms\n";
    ExperimentConfig config = ConfigLoader.parse(time + GLIF5, EXAMPLES).experiment();
    PluginCellConfig chosen = (PluginCellConfig) config.dynamics().cell();
    Cell cell = PluginLoader.ofAnySource().loadCellModel(chosen.plugin(), config, chosen.plugin()).cell(0);
    cell.begin();
    List<Double> times = new ArrayList<>();
    double potential = 0.1;
    int step = 0;
    while (times.size() < count) {
      step++;
      potential = cell.advance(potential, input);
      if (cell.fires(potential)) {
        times.add(step * dtMs);
        potential = cell.reset(potential);
        step += config.time().steps(config.dynamics().cell().refracMs());
      }
    }
    return times;
  }

  /** The Euler method has an error proportional to the time step. */
  @ParameterizedTest
  @CsvSource({"0.1, 1.6", "0.01, 1.6", "0.1, 3", "0.01, 3"})
  void shouldFireLikeAnIndependentIntegrationOfThePublishedGlif5(double dtMs, double input) {
    List<Double> expected = PublishedGlif5Reference.spikeTimes(input, 12);
    List<Double> actual = spikeTimes(dtMs, input, 12);
    for (int spike = 0; spike < expected.size(); spike++) {
      assertThat(actual.get(spike)).as("spike %d", spike).isCloseTo(expected.get(spike), within(10 * dtMs));
    }
  }
}
