package io.entrain.config.loading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.entrain.config.BoundsConfig;
import io.entrain.config.ConfigException;
import io.entrain.config.CovarianceConfig;
import io.entrain.config.CovarianceFormat;
import io.entrain.config.DataDirectory;
import io.entrain.config.DatasetReference;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.FeedForwardFiring;
import io.entrain.config.FeedForwardTraces;
import io.entrain.config.GuidanceConfig;
import io.entrain.config.LearningConfig;
import io.entrain.config.LearningRule;
import io.entrain.config.LifConfig;
import io.entrain.config.NeuronValues;
import io.entrain.config.NoiseConfig;
import io.entrain.config.NoiseGenerator;
import io.entrain.config.NoiseModel;
import io.entrain.config.NumericsConfig;
import io.entrain.config.Parameter;
import io.entrain.config.PluginConfig;
import io.entrain.config.PopulationConfig;
import io.entrain.config.Precision;
import io.entrain.config.SynapseConfig;
import io.entrain.config.SynapticCurrent;
import io.entrain.config.TaskOrder;
import io.entrain.config.TimeConfig;
import io.entrain.config.WeightSign;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigLoaderTest {
  @TempDir
  Path path;
  private DataDirectory directory;

  @BeforeEach
  void open() {
    directory = new DataDirectory(path);
  }

  @ParameterizedTest
  @CsvSource({
    "dt, 0.1, ms", "Ncells, 4096, ''", "Ne, 2048, ''", "Ni, 2048, ''", "train_duration, 1000, ms", "stim_on, 800, ms",
    "stim_off, 1000, ms", "train_time, 2000, ms", "u0_skip_time, 1000, ms", "u0_ncells, 1000, ''", "wid, 50, ms", "refrac, 0.1, ms",
    "vre, 0, ''", "tau_bale, 3, ms", "tau_bali, 3, ms", "tau_plas, 150, ms", "tau_meme, 10, ms", "tau_memi, 10, ms", "threshe, 1, ''",
    "threshi, 1, ''", "pree, 0.1, ''", "prie, 0.1, ''", "prei, 0.1, ''", "prii, 0.1, ''", "K, 205, ''", "g, 1, ''",
    "penlambda, 0.8, ''", "penlamFF, 1, ''", "penmu, 0.01, ''", "learn_every, 10, ms", "PHistory, 100, ms", "correlation_var, utotal, ''",
    "L, 29, ''", "Lexc, 29, ''", "Linh, 29, ''", "LX, 0, ''", "wpX, 0, ''", "frac, 1, ''", "noise_model, voltage, ''", "sig, 0, ''",
    "PType, symmetric, ''", "PPrecision, float32, ''", "PScale, 1, ''", "PCompute, fast, ''", "FloatPrecision, float32, ''",
    "example_neurons, 25, ''", "maxrate, 500, Hz", "benchmark, false, ''", "synaptic_delay, 0.1, ms", "cell_model, lif, ''",
    "choose_task, in_turn, ''", "stimulus.args.mu, 0, ''", "stimulus.args.b, 0.05, 1/ms", "stimulus.args.sig, 0.2, 1/sqrt(ms)",
    "targets.args.Amp, 0.5, ''", "targets.args.period, 1000, ms", "targets.args.biasType, zero, ''", "targets.args.b, 0.0025, 1/ms",
    "targets.args.sig, 0.02, 1/sqrt(ms)", "static_wiring.args.K, 205, ''", "plastic_wiring.args.frac, 1, ''",
  })
  void shouldHaveTheDefaultsOfTheOriginal(String key, String value, String unit) {
    assertThat(directory.load("seed = 1, learning = original").parameters()).contains(new Parameter(key, value, unit, "default"));
  }

  @ParameterizedTest
  @CsvSource({
    "'PPrecision = int16', 1638", "'PPrecision = int32', 107374182", "'PPrecision = int16, penlambda = 2', 32767",
    "'PPrecision = int16, PScale = 64', 64", "'PPrecision = int16, PScale = 16384', 1638", "'PPrecision = float16', 1",
  })
  void shouldUseTheRangeOfIntegersForTheCovariance(String settings, double scale) {
    assertThat(directory.load(settings + ", seed = 1").experiment().numerics().covariance())
        .isInstanceOfSatisfying(CovarianceConfig.Stored.class, stored -> assertThat(stored.scale()).isEqualTo(scale));
  }

  @Test
  void shouldKeepTheNumberOfInputsInANetworkOfAnotherSize() {
    directory.write(ConfigLoader.FILE_NAME, "Ncells = 8000, Ne = 6000, g = 2");
    ExperimentConfig original = ConfigLoader.inspect(path).experiment();
    ExperimentConfig resized = ConfigLoader.resized(path, GivenSettings.NONE, 2000, _ -> new double[0]).experiment();
    assertThat(resized.population()).isEqualTo(new PopulationConfig(2000, 1500));
    assertThat(resized.dynamics()).isEqualTo(original.dynamics());
    assertThat(resized.generators()).isEqualTo(original.generators());
  }

  @Test
  void shouldSelectValuesOfSingleNeuronsForASmallerNetwork() {
    String list = IntStream.range(0, 100).mapToObj(neuron -> neuron + " ms").collect(Collectors.joining(", ", "[", "]"));
    directory.write("noise.h5", "");
    directory.write(
        ConfigLoader.FILE_NAME,
        "Ncells = 100, Ne = 80, pree = 0.1, tau_plas = " + list.replace("[0 ms", "[1 ms") + "\nsig = \"noise.h5:/sig\"");
    double[] noise = IntStream.range(0, 100).mapToDouble(neuron -> neuron / 100.0).toArray();
    ExperimentConfig resized = ConfigLoader.resized(path, GivenSettings.NONE, 50, dataset -> {
      assertThat(dataset).isEqualTo(new DatasetReference(path.toAbsolutePath().resolve("noise.h5"), "/sig"));
      return noise;
    }).experiment();
    assertThat(((NeuronValues.Listed) resized.dynamics().synapses().tauPlasMs()).values()).hasSize(50).startsWith(1.0, 2.0, 4.0);
    assertThat(((NeuronValues.Listed) resized.dynamics().noise().sig()).values()).hasSize(50).endsWith(0.96, 0.98);
  }

  @Test
  void shouldDeriveTheWeightsOfTheOriginal() {
    ExperimentConfig config = directory.parse("");
    double je = 2 / Math.sqrt(205) * 10;
    assertThat(config.generators().staticWiring().number("jee")).isCloseTo(0.15 * je, within(1e-12));
    assertThat(config.generators().staticWiring().number("jie")).isCloseTo(je, within(1e-12));
    assertThat(config.generators().staticWiring().number("jei")).isCloseTo(-0.75 * je, within(1e-12));
    assertThat(config.generators().staticWiring().number("jii")).isCloseTo(-je, within(1e-12));
    assertThat(config.generators().plasticWiring().number("wpie")).isCloseTo(2 * 10 / (2 * Math.sqrt(29)), within(1e-12));
    assertThat(config.generators().plasticWiring().number("wpii")).isCloseTo(-2 * 10 / (2 * Math.sqrt(29)), within(1e-12));
    assertThat(config.dynamics().synapses().externalBale()).isCloseTo(1.5 * 0.08 * Math.sqrt(205), within(1e-12));
    assertThat(config.dynamics().synapses().externalBali()).isCloseTo(0.08 * Math.sqrt(205), within(1e-12));
  }

  @Test
  void shouldFillEveryPartOfTheExperiment() {
    ExperimentConfig config =
        directory.parse(
            """
            dt = 0.05 ms, stim_on = 10 ms, stim_off = 20 ms, train_duration = 80 ms, learn_every = 5 ms, wid = 7 ms
            refrac = 2 ms, u0_skip_time = 30 ms, synaptic_delay = 1 ms
            Ncells = 100, Ne = 60, K = 20, L = 8, vre = -0.5, threshe = 1.5, threshi = 2, tau_meme = 12 ms, tau_memi = 8 ms
            tau_bale = 2 ms, tau_bali = 4 ms, tau_plas = 0.1 s, X_bale = 0.7, X_bali = 0.6, noise_model = current, sig = 0.65
            penlambda = 0.04, penlamFF = 2, penmu = 0, benchmark = true, correlation_var = uplastic
            FloatPrecision = float64, PPrecision = float64, u0_ncells = 50, example_neurons = 9
            """);
    assertThat(config.time()).isEqualTo(new TimeConfig(0.05, 10, 20, 80, 5, 7, 30, 1, 0, 0));
    assertThat(config.population()).isEqualTo(new PopulationConfig(100, 60));
    assertThat(config.dynamics().cell()).isEqualTo(new LifConfig(2, -0.5, 1.5, 2, 12, 8));
    assertThat(config.dynamics().synapses()).isEqualTo(new SynapseConfig(2, 4, new NeuronValues.Uniform(100), 20, 0.7, 0.6, 0));
    assertThat(config.dynamics().noise())
        .isEqualTo(new NoiseConfig(NoiseModel.CURRENT, new NeuronValues.Uniform(0.65), NoiseGenerator.COMPUTED));
    assertThat(config.dynamics().learning())
        .isEqualTo(
            new LearningConfig(
                0.04, 2, 0, true, SynapticCurrent.PLASTIC, TaskOrder.BuiltIn.IN_TURN, LearningRule.BALANCED,
                FeedForwardTraces.SPIKES, new GuidanceConfig(0, 0.5), new BoundsConfig(WeightSign.FREE, Double.POSITIVE_INFINITY, 16),
                false, FeedForwardFiring.POISSON));
    assertThat(config.numerics())
        .isEqualTo(new NumericsConfig(Precision.FLOAT64, new CovarianceConfig.Stored(CovarianceFormat.FLOAT64, 1)));
    assertThat(config.samples()).isEqualTo(new ExperimentConfig.Samples(50, 9));
    assertThat(config.seed()).isEqualTo(1);
  }

  @Test
  void shouldReadTheBoundsOfWeights() {
    BoundsConfig bounds = directory.parse("plastic_wiring.sign = dale, weight_bound = 2 ms").dynamics().learning().bounds();
    assertThat(bounds).isEqualTo(new BoundsConfig(WeightSign.DALE, 2, 16));
    assertThat(bounds.lowest(true)).isZero();
    assertThat(bounds.lowest(false)).isEqualTo(-2);
    assertThat(bounds.highest(true)).isEqualTo(2);
    assertThat(bounds.highest(false)).isZero();
  }

  @ParameterizedTest
  @CsvSource({"0.05, 16", "0.04, 16", "0.039, 8", "0.01, 8", "0.009, 1"})
  void shouldCompareWeightsWithTheirBoundsMoreOftenIfThePenaltyIsSmall(double penalty, int parts) {
    LoadedConfig config = directory.load("weight_bound = 1 ms, penlambda = " + penalty);
    assertThat(config.experiment().dynamics().learning().bounds().parts()).isEqualTo(parts);
  }

  @Test
  void shouldGiveNeuronsMoreInputsInGroupsIfWeightsKeepTheirSign() {
    PluginConfig wiring = directory.parse("plastic_wiring.sign = dale").generators().plasticWiring();
    assertThat(wiring.plugin()).isEqualTo("io.entrain.network.SharedPlasticWiring");
    assertThat(wiring.integer("group")).isEqualTo(16);
    assertThat(wiring.integer("Lexc")).isEqualTo(57);
    PluginConfig small = directory.parse("plastic_wiring.sign = dale, Ncells = 100, L = 7").generators().plasticWiring();
    assertThat(small.integer("group")).isEqualTo(2);
    assertThat(small.integer("Linh")).isEqualTo(7);
    PluginConfig chosen =
        directory.parse("plastic_wiring { sign = dale, plugin = io.entrain.network.MostActivePlasticWiring }").generators().plasticWiring();
    assertThat(chosen.integer("Lexc")).isEqualTo(29);
  }

  /** With P as large as 1/penlambda, weights leave their bounds far between two comparisons. */
  @Test
  void shouldCompareAllWeightsWithTheirBoundsInEachUpdateIfThePenaltyIsSmall() {
    assertThat(directory.parse("penlambda = 0.002").dynamics().learning().bounds().parts()).isOne();
    assertThat(directory.parse("penlambda = 0.002, sweep_parts = 4").dynamics().learning().bounds().parts()).isEqualTo(4);
  }

  @Test
  void shouldRecomputeDerivedParameters() {
    ExperimentConfig config = directory.parse("Ncells = 1000, pree = 0.2, tau_meme = 20 ms");
    assertThat(config.dynamics().synapses().k()).isEqualTo(100);
    assertThat(config.generators().plasticWiring().integer("Linh")).isEqualTo(20);
    assertThat(config.generators().staticWiring().number("jie")).isCloseTo(2 / Math.sqrt(100) * 20, within(1e-12));
  }

  @Test
  void shouldFitTheDefaultWindowToTheTrainingPeriodAndItsRows() {
    assertThat(directory.parse("train_duration = 60 ms").time().widMs()).isEqualTo(50);
    assertThat(directory.parse("train_duration = 20 ms").time().widMs()).isEqualTo(10);
    assertThat(directory.parse("learn_every = 250 ms").time().widMs()).isEqualTo(62.5);
  }

  @Test
  void shouldAllowANetworkWithoutStaticSynapses() {
    ExperimentConfig config = directory.parse("K = 0, L = 20, jee = \"je - 0.5*ji\"");
    assertThat(config.dynamics().synapses().k()).isZero();
    assertThat(config.dynamics().synapses().externalBale()).isZero();
    assertThat(config.dynamics().learning().correlatedCurrent()).isEqualTo(SynapticCurrent.PLASTIC);
  }

  @Test
  void shouldLimitNeuronCountsToTheNetworkSize() {
    ExperimentConfig config = directory.parse("Ncells = 12, K = 2, L = 3");
    assertThat(config.samples()).isEqualTo(new ExperimentConfig.Samples(12, 12));
  }

  @Test
  void shouldUseTheDocumentedUnitForNumbersWithoutUnit() {
    LoadedConfig loaded = directory.load("stim_on = 700, maxrate = 400, stimulus.args.b = 0.1, targets.args.period = 500");
    assertThat(loaded.experiment().time().stimOnMs()).isEqualTo(700);
    assertThat(loaded.experiment().generators().stimulus().number("b")).isEqualTo(0.1);
    assertThat(loaded.experiment().generators().targets().number("period")).isEqualTo(500);
    assertThat(loaded.parameters()).contains(new Parameter("maxrate", "400", "Hz", "entrain.conf:1"));
  }

  @Test
  void shouldSayWhereEachValueComesFrom() {
    assertThat(directory.load("\nwid = \"learn_every * 2\"\nstimulus.args.sig = 0.3").parameters())
        .contains(new Parameter("wid", "20", "ms", "entrain.conf:2"))
        .contains(new Parameter("stimulus.args.sig", "0.3", "1/sqrt(ms)", "entrain.conf:3"))
        .contains(new Parameter("L", "29", "", "default"))
        .contains(new Parameter("steps.Nsteps", "20000", "", "derived"))
        .contains(new Parameter("nLearn", "100", "", "derived"))
        .anyMatch(parameter -> parameter.key().equals("seed") && parameter.origin().equals("drawn"));
  }

  @Test
  void shouldNameTheMissingFileAndWhatToDo() {
    assertThatThrownBy(() -> ConfigLoader.load(path))
        .isInstanceOf(ConfigException.class)
        .hasMessage(
            "%s/entrain.conf: there is no such file; 'entrain init %s' creates it with default parameters".formatted(path, path));
  }

  @Test
  void shouldRequireASeedInAString() {
    assertThatThrownBy(() -> ConfigLoader.parse("", path)).hasMessage("seed: is missing (text)");
  }
}
