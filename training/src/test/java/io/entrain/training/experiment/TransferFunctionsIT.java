package io.entrain.training.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.entrain.cell.NeuronConstants;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.input.TransferFunction;
import io.entrain.network.InitialActivity;
import io.entrain.training.BackendSpeed;
import io.entrain.training.initialisation.InitialPass;
import io.entrain.training.plugin.PluginLoader;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TransferFunctionsIT {
  private static final String UNCONNECTED = "seed = 1, K = 0, L = 1, sig = 0.65, dt = 0.5 ms, refrac = dt, Ncells = 400, ";
  private static final String VARIED =
      "cell_model = glif3, thresh { distribution = uniform, min = 0.6, max = 1.6 }, sig { distribution = uniform, min = 0.4, max = 0.9 }";

  private static ExperimentConfig config(String parameters) {
    return ConfigLoader.parse(parameters, Path.of("")).experiment();
  }

  private static TransferFunction[] transfers(String settings) {
    return TransferFunctions.withWhiteNoise(config(UNCONNECTED + settings), PluginLoader.ofAnySource());
  }

  /** The rate of each neuron in 10 s of the engine's own simulation, with the input that its function gives for a rate. */
  private static double[] reachedHz(String settings, TransferFunction[] transfers, double wantedHz) {
    ExperimentConfig config = config(UNCONNECTED + settings + ", train_duration = 9 s");
    NeuronConstants constants = ConstantsFactory.of(config, PluginLoader.ofAnySource());
    Arrays.setAll(constants.synapses().externalInput(), neuron -> transfers[neuron].meanInput(wantedHz));
    return Arrays.stream(InitialPass.run(config, constants, null, 1).spikeCounts()).mapToDouble(count -> count / 10.0).toArray();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cell_model = glif3", "cell_model = glif5, noise_model = current", "cell_model = glif2, refrac = 5 ms",
        "cell_model = glif4, sig = 0.1",
        "cell_model = glif3, tau_memi = 5 ms, threshi = 0.8", "tau_memi = 5 ms, threshi = 0.8", "tau_memi = 20 ms, noise_model = current",
        "cell_model = glif1, R_mem = 1e6, C_mem = 1e-5, E_l = -0.07, vre = -0.07, threshe = -0.05, threshi = -0.05, sig = 0.01",
        "tau_meme = 1 ms, tau_memi = 1 ms", "cell_model = glif1, R_mem = 0.001, C_mem = 1e4, E_l = 500"})
  void shouldGiveTheInputsWithWhichBothPopulationsHaveLowAndHighRates(String settings) {
    TransferFunction[] transfers = transfers(settings);
    for (double wantedHz : new double[] {1, 12, 150}) {
      double[] ratesHz = reachedHz(settings, transfers, wantedHz);
      for (int first : new int[] {0, 200}) {
        assertThat(Vectors.mean(Arrays.copyOfRange(ratesHz, first, first + 200))).isCloseTo(wantedHz, withinPercentage(10));
      }
    }
  }

  @Test
  void shouldGiveEachNeuronItsOwnFunctionIfAllDiffer() {
    String settings = VARIED + ", Ncells = 96";
    double[] ratesHz = reachedHz(settings, transfers(settings), 20);
    assertThat(Vectors.mean(ratesHz)).isCloseTo(20, withinPercentage(4));
    assertThat(Math.sqrt(Vectors.variance(ratesHz))).isLessThan(2.5);
  }

  @Test
  void shouldSimulateOnlyOneOfTheNeuronsThatRespondAlike() {
    assertThat(Arrays.stream(transfers("cell_model = glif3, Ncells = 5000")).distinct()).hasSize(1);
    assertThat(Arrays.stream(transfers("cell_model = glif2, delta_v { excitatory = 0.05, inhibitory = 0.06 }")).distinct()).hasSize(2);
  }

  @Test
  void shouldHaveTheSameBitsForAnyNumberOfThreads() {
    Supplier<TransferFunction[]> simulation = () -> transfers("cell_model = glif3, threshi = 0.8, Ncells = 4");
    assertThat(Parallel.withThreads(3, simulation)).usingRecursiveComparison().isEqualTo(Parallel.withThreads(1, simulation));
  }

  @Test
  void shouldFindTheRatesOfACellWithoutNoise() {
    String settings = "cell_model = glif3, sig = 0";
    assertThat(Vectors.mean(reachedHz(settings, transfers(settings), 20))).isCloseTo(20, withinPercentage(10));
  }

  /** Inhibitory neurons have several times the noise of excitatory ones. It is taken as independent, which is a little too much. */
  @Test
  void shouldKnowTheRatesOfCellsUnderTheNoiseOfStaticSynapses() {
    ExperimentConfig config =
        config("seed = 1, Ncells = 1000, pree = 0.2, jx = \"0.15*sqrtK\", L = 2, dt = 0.5 ms, refrac = dt, cell_model = glif3");
    NetworkModel model = BackendSpeed.generate(config, PluginLoader.ofAnySource(), 1).model();
    InitialActivity activity = InitialPass.run(config, model.constants(), model.staticSynapses(), 1);
    SynapticNoise noise =
        new SynapticNoise(config, model.staticSynapses(), Vectors.of(1000, neuron -> activity.spikeCounts()[neuron]));
    TransferFunction[] transfers =
        TransferFunctions.of(config, model.constants(), new double[1000], noise, IntStream.range(0, 1000).toArray());
    double[] external = model.constants().synapses().externalInput();
    double[] predictedHz = Vectors.of(1000, neuron -> transfers[neuron].rate(activity.meanCurrent()[neuron] + external[neuron]));
    assertThat(Vectors.mean(Arrays.copyOfRange(predictedHz, 0, 500)) / activity.excitatoryRateHz()).isBetween(0.9, 1.25);
    assertThat(Vectors.mean(Arrays.copyOfRange(predictedHz, 500, 1000)) / activity.inhibitoryRateHz()).isBetween(0.9, 1.25);
  }

  @ParameterizedTest
  @ValueSource(strings = {"tau_memi = 5 ms, threshi = 0.8", "tau_memi = 20 ms, noise_model = current"})
  void shouldEvaluateTheFormulaWithTheConstantsOfEachPopulation(String settings) {
    ExperimentConfig config = config(UNCONNECTED + settings);
    double[] ratesHz = reachedHz(settings, TransferFunctions.formula(config, ConstantsFactory.noiseStrength(config)), 12);
    assertThat(Vectors.mean(Arrays.copyOfRange(ratesHz, 200, 400))).isCloseTo(12, withinPercentage(10));
  }

  @ParameterizedTest
  @ValueSource(strings = {"seed = 1", UNCONNECTED + "refrac = 2 ms", UNCONNECTED + "tau_meme = 20 ms, tau_memi = 20 ms"})
  void shouldKeepTheFormulaForLeakyCellsThatAreAlike(String parameters) {
    assertThat(TransferFunctions.haveFormula(config(parameters))).isTrue();
  }

  /** Without the correction for the leak, the formula is 15 % too high in the first case. */
  @ParameterizedTest
  @CsvSource({"0.5, 0, voltage", "0.5, 0.9, voltage", "1, 0, voltage", "0.5, 0, current"})
  void shouldKnowTheRateOfNeuronsThatAreSimulatedInLongSteps(double dtMs, double input, String noise) {
    String parameters =
        "seed = 1, Ncells = 2000, K = 0, L = 1, sig = 0.65, refrac = dt, dt = %s ms, X_bale = %s, X_bali = X_bale, noise_model = %s";
    ExperimentConfig config = ConfigLoader.parse(parameters.formatted(dtMs, input, noise), Path.of("")).experiment();
    NeuronConstants constants = ConstantsFactory.of(config, PluginLoader.ofAnySource());
    double simulatedHz = InitialPass.run(config, constants, null, 1).excitatoryRateHz();
    double predictedHz = TransferFunctions.withWhiteNoise(config, PluginLoader.ofAnySource())[0].rate(input);
    assertThat(predictedHz).isCloseTo(simulatedHz, withinPercentage(7));
  }
}
