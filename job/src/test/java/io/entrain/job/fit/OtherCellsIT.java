package io.entrain.job.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.junit.jupiter.api.Named.named;
import static picocli.CommandLine.populateCommand;

import io.entrain.comparison.SpikeTrains;
import io.entrain.config.ConfigException;
import io.entrain.config.PopulationConfig;
import io.entrain.engine.linalg.Vectors;
import io.entrain.fit.method.FitSettings;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.job.CoupledRecording;
import io.entrain.job.InitJob;
import io.entrain.job.JobContext;
import io.entrain.job.JobListener;
import io.entrain.job.TestJob;
import io.entrain.job.TrainJob;
import io.entrain.request.FitRequest;
import io.entrain.request.FitSpec;
import io.entrain.request.InitRequest;
import io.entrain.request.TestRequest;
import io.entrain.training.TrainOptions;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Other cells than the default one learn recorded rates. */
class OtherCellsIT {
  private static final JobContext CONTEXT = JobContext.local(1, JobListener.NONE);
  private static final String EXPONENTIAL =
      "cell_model = \"%s\"".formatted(Path.of("../examples/plugins/ExponentialCells.java").toAbsolutePath().toString().replace('\\', '/'));

  /** The cell of Brette and Gerstner (2005). */
  private static final String ADAPTIVE_EXPONENTIAL = """
      cell_model { \
      parameters { C = 281 pF, gL = 30 nS, EL = -70.6 mV, VT = -50.4 mV, DeltaT = 2 mV, tau_w = 144 ms, a = 4 nS, b = 80.5 pA }, \
      state { v = "EL + z*(VT - EL)", w = 0 pA }, \
      step = ["dv/dt = (gL*(EL - v) + gL*DeltaT*exp((v - VT)/DeltaT) - w + I)/C", "dw/dt = (a*(v - EL) - w)/tau_w"], \
      threshold = "v > VT + 5*DeltaT", reset = ["v = EL", "w += b"], scale { potential = "VT - EL", current = "gL*(VT - EL)" } }""";

  static final List<Named<List<String>>> CELLS = List.of(
      named("glif3", List.of("cell_model = glif3")),
      named("faster inhibitory cells", List.of("tau_memi = 5 ms", "threshi = 0.8")),
      named("a plugin", List.of(EXPONENTIAL, "cell_args { tau = 10 ms, onset = 0.8, sharpness = 0.1, peak = 1.5, reset = 0 }")),
      named("adaptive exponential cells", List.of(ADAPTIVE_EXPONENTIAL)),
      named("currents of another size", List.of("cell_model = glif3", "R_mem = 0.01", "C_mem = 1000", "delta_Ij = -30")));

  @TempDir
  Path folder;

  /** Initialises 48 neurons with sinusoidal rates around a mean. */
  private Path initialise(double meanHz, List<String> cells) {
    double[][] ratesHz = new double[25][];
    Arrays.setAll(ratesHz, row -> Vectors.of(48, neuron -> meanHz * (1 + 2.0 / 3 * Math.sin(2 * Math.PI * (row / 25.0 + neuron / 48.0)))));
    Path rates = folder.resolve("given.h5");
    new Hdf5Writer(FileHeader.current("")).array("rates", ratesHz).write(rates);
    Path network = folder.resolve("network");
    Stream<String> settings = Stream.concat(Stream.of("seed = 1", "dt = 0.5 ms", "refrac = dt"), cells.stream()).map("--set="::concat);
    Stream<String> options = Stream.of(network.toString(), "--rates=" + rates, "--time-axis=first", "--bin=20ms");
    InitJob.run(populateCommand(new InitRequest(), Stream.concat(options, settings).toArray(String[]::new)), CONTEXT);
    return network;
  }

  /** The mean rate of the excitatory neurons, and that of the inhibitory ones. */
  private static double[] ratesHz(Path spikes, Path network) {
    PopulationConfig population = Experiment.read(ExperimentDirectory.open(network)).config().population();
    SpikeTrains trains = SpikeTrains.read(spikes);
    return Vectors.of(2, type -> {
      IntPredicate counted = neuron -> population.isExcitatory(neuron) == (type == 0);
      long count = trains.trials().stream().flatMapToInt(trial -> Arrays.stream(trial.neurons())).filter(counted).count();
      return 1000.0 * count / IntStream.range(0, trains.neurons()).filter(counted).count() / trains.trials().size() / trains.periodMs();
    });
  }

  @ParameterizedTest
  @FieldSource("CELLS")
  void shouldLearnATableOfRates(List<String> cells) {
    Path network = initialise(12, cells);
    TrainJob.run(new TrainJob.Request(network, TrainOptions.ofLoops(20), false), CONTEXT);
    TestJob.run(populateCommand(new TestRequest(), network.toString(), "-n=40", "--spikes=all"), CONTEXT);
    for (double rateHz : ratesHz(network.resolve("spikes.h5"), network)) {
      assertThat(rateHz).isCloseTo(12, withinPercentage(10));
    }
  }

  private Path sinusoids(int neurons) {
    double[] phases = new Random(1).doubles(neurons).toArray();
    double[][] ratesHz = new double[50][];
    Arrays.setAll(ratesHz, row -> Vectors.of(neurons, neuron -> 12 * (1 + 0.6 * Math.sin(2 * Math.PI * (row / 50.0 + phases[neuron])))));
    Path rates = folder.resolve("given.h5");
    new Hdf5Writer(FileHeader.current("")).array("rates", ratesHz).write(rates);
    return rates;
  }

  @Tag("slow")
  @Test
  void shouldRefuseABalancedNetworkThatHitsItsRatesOnlyByChance() throws IOException {
    Path network = Files.createDirectory(folder.resolve("network"));
    Files.writeString(network.resolve("entrain.conf"), """
        seed = 1, Ncells = 400, K = 50, L = 30, jx = "0.12*sqrtK", dt = 0.5, refrac = 0.5
        train_duration = 500 ms, stim_on = 100 ms, stim_off = 200 ms, u0_skip_time = 200 ms
        """);
    InitRequest request = populateCommand(new InitRequest(), network.toString(), "--rates=" + sinusoids(400));
    assertThatThrownBy(() -> InitJob.run(request, CONTEXT)).hasMessageContaining("after another one with the same targets");
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(strings = {"lif", "glif3"})
  void shouldReachTheRatesIfAllNeuronsOfABalancedNetworkAreTrained(String cell) throws IOException {
    Path rates = sinusoids(800);
    Path network = Files.createDirectory(folder.resolve("network"));
    Files.writeString(network.resolve("entrain.conf"), """
        seed = 1, Ncells = 800, K = 100, L = 30, jx = "0.12*sqrtK", cell_model = %s
        train_duration = 500 ms, stim_on = 200 ms, stim_off = 400 ms, u0_skip_time = 200 ms
        """.formatted(cell));
    InitJob.run(populateCommand(new InitRequest(), network.toString(), "--rates=" + rates), CONTEXT);
    TrainJob.run(new TrainJob.Request(network, TrainOptions.ofLoops(150), false), CONTEXT);
    TestJob.run(populateCommand(new TestRequest(), network.toString(), "-n=20", "--spikes=all"), CONTEXT);
    for (double rateHz : ratesHz(network.resolve("spikes.h5"), network)) {
      assertThat(rateHz).isCloseTo(12, withinPercentage(15));
    }
  }

  @Tag("slow")
  @ParameterizedTest
  @FieldSource("CELLS")
  void shouldFitARecordingWithItsCouplings(List<String> cells) throws IOException {
    Path recording = CoupledRecording.write(folder);
    Path network = folder.resolve("network");
    FitSpec spec = new FitSpec().withSettings(cells).withSeed(1L);
    spec.excitatory = "id < 5";
    FitJob.Result result = FitJob
        .run(FitRequest.of(network, recording, spec), FitSettings.parse("max_pilot_trials=200,max_test_trials=200"), CONTEXT);
    double[] recordedHz = ratesHz(recording, network);
    double[] ratesHz = ratesHz(network.resolve("spikes.h5"), network);
    assertThat(ratesHz[0]).isCloseTo(recordedHz[0], withinPercentage(10));
    assertThat(ratesHz[1]).isCloseTo(recordedHz[1], withinPercentage(10));
    assertThat(ExperimentDirectory.open(network).files().keepsRecurrentWeights()).isTrue();
    assertThat(result.evaluation().orElseThrow().comparison().orElseThrow().results().score().explained().value()).isGreaterThan(0.8);
  }

  /** {@code fires}: the Java expression that says whether a leaky cell fires; {@code age}: the steps since its last spike. */
  private List<String> plugin(String fires) throws IOException {
    Path source = Files.writeString(folder.resolve("Odd.java"), """
        import io.entrain.cell.*;
        public final class Odd implements ScalarCellModel {
          public double initialPotential(int neuron, double z) { return 0; }
          public Cell cell(int neuron) {
            return new Cell() {
              int age;
              public void begin() { age = 0; }
              public double advance(double v, double input) { age++; return v + 0.05 * (input - v); }
              public boolean fires(double v) { return %s; }
              public double reset(double v) { age = 0; return 0; }
            };
          }
        }""".formatted(fires));
    return List.of("cell_model = \"%s\"".formatted(source.toString().replace('\\', '/')));
  }

  @Test
  void shouldRefuseARateAboveTheHighestOneOfTheCell() throws IOException {
    List<String> atMost50Hz = plugin("v > 1 && age >= 39");
    assertThatThrownBy(() -> initialise(40, atMost50Hz)).isInstanceOf(ConfigException.class)
        .hasMessageMatching(".*given.h5: the rate of neuron 1 in condition 1, row 3: rate = 52.847 Hz: must be from 0 to (4[89]|50).*");
  }

  @Test
  void shouldRefuseACellWhoseRateDoesNotFollowItsInput() throws IOException {
    List<String> silent = plugin("neuron != 6 && v > 1");
    assertThatThrownBy(() -> initialise(12, silent)).isInstanceOf(ConfigException.class).hasMessageContaining("neuron 7 never fires");
    List<String> pacemaker = plugin("age >= 100");
    assertThatThrownBy(() -> initialise(12, pacemaker)).isInstanceOf(ConfigException.class).hasMessageContaining("neuron 1 always fires");
  }
}
