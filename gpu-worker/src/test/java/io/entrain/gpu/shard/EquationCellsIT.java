package io.entrain.gpu.shard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.entrain.cell.EquationModel;
import io.entrain.cell.NeuronConstants;
import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.Operation;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.LocalNetworkPart;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.RangeView;
import io.entrain.engine.simulation.TrialInputs;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.network.NeuronRange;
import io.entrain.training.BackendSpeed;
import io.entrain.training.experiment.ConstantsFactory;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.RandomTrialInputs;
import io.entrain.training.plugin.PluginLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Cells that are written as equations, on processors and on a device, in both precisions. */
class EquationCellsIT {
  private static final List<String> PRECISIONS = List.of("float32", "float64");

  /** Trials of 100 steps. The cells get their equations after the initial pass, which they might not survive. */
  private static final String NETWORK =
      "seed = 1, Ncells = 12, K = 2, L = 2, g = 0.1, X_bale = 1.5, X_bali = 1.4, dt = 0.5 ms, refrac = 1 ms, stim_on = 1 ms, "
          + "stim_off = 10 ms, train_duration = 40 ms, u0_skip_time = 0\n";

  private static final String LEAKY = "dv/dt = (I - v)/(10 ms)";

  private static final String ADEX = """
      parameters { gL = 30 nS, EL = -70.6 mV, VT = -50.4 mV, b { excitatory = 80.5 pA, inhibitory = 0 pA } }
      state { v = "EL + z*(VT - EL)", w = "(v - EL)*(1 nS)" }, threshold = "v > VT + 10 mV", reset = "v = EL; w += b"
      step = "dv/dt = (gL*(EL - v) + gL*(2 mV)*exp((v - VT)/(2 mV)) - w + I)/(281 pF); dw/dt = (4 nS*(v - EL) - w)/(144 ms)"
      scale { potential = "VT - EL", current = "gL*(VT - EL)" }
      """;

  private record Network(Experiment experiment, NetworkModel model) {
    /** Unless the equations replace them, the cell has a potential that begins at 0, and its threshold and reset. */
    static Network of(String equations, String parameters, double[]... ofNeurons) {
      Experiment experiment = BackendSpeed.generate(config(parameters), PluginLoader.ofAnySource(), 1);
      String cell = "\ncell_model { state.v = 0, threshold = \"v > 1\", reset = \"v = 0\"\n" + equations + " }";
      NeuronConstants constants = ConstantsFactory.of(config(parameters + cell), PluginLoader.ofAnySource());
      if (ofNeurons.length > 0) {
        EquationModel cells = new EquationModel(((EquationModel) constants.cell()).equations(), ofNeurons);
        constants = new NeuronConstants(constants.synapses(), cells, constants.refractorySteps(), constants.noise());
      }
      NetworkModel m = experiment.model();
      return new Network(
          experiment,
          new NetworkModel(m.time(), constants, m.numerics(), m.learning(), m.staticSynapses(), m.plasticSynapses(), m.population()));
    }

    private static ExperimentConfig config(String parameters) {
      return ConfigLoader.parse(NETWORK + parameters, Path.of("")).experiment();
    }

    /** Runs some trials, so that what one leaves behind would show in the next. */
    Outcome run(Backend backend, TrialKind... kinds) {
      LocalNetworkPart part = LocalNetworkPart.forTraining(backend, model, List.of(new NeuronRange(0, model.neurons())), null);
      double[] potentials = new double[model.neurons()];
      List<Integer> spikes = new ArrayList<>();
      for (int trial = 0; trial < kinds.length; trial++) {
        TrialInputs inputs =
            new RandomTrialInputs(experiment.config(), model.constants(), "test", trial + 1, experiment.tasks().getFirst());
        Arrays.stream(part.run(kinds[trial], inputs, _ -> new LastPotentials(potentials))).forEach(spikes::add);
      }
      return new Outcome(spikes, Arrays.stream(potentials).boxed().toList(), part.weightDigest(0));
    }
  }

  private record Outcome(List<Integer> spikeCounts, List<Double> lastPotentials, long weightDigest) {}

  private static final class LastPotentials implements TrialObserver.RangeObserver {
    private final double[] potentials;

    LastPotentials(double[] potentials) {
      this.potentials = potentials;
    }

    @Override
    public boolean observes(int step) {
      return false;
    }

    @Override
    public void ended(RangeView view) {
      view.copyPotentials(potentials);
    }
  }

  private static Outcome requireSame(Network network, TrialKind... kinds) {
    Outcome expected = network.run(Backend.processors(), kinds);
    assertThat(network.run(new TestBackend(), kinds)).isEqualTo(expected);
    return expected;
  }

  @ParameterizedTest
  @ValueSource(strings = {"float32", "float64"})
  void shouldTrainAndTestAdaptingCellsWithTheBitsOfProcessors(String precision) {
    Network network = Network.of(ADEX, "Ncells = 40, sig = 0.3, FloatPrecision = " + precision);
    assertThat(requireSame(network, TrialKind.TRAINING, TrialKind.TEST).spikeCounts()).anyMatch(count -> count > 1);
  }

  /**
   * In order: an upswing to infinity, a large reset, a discrete map, a cell without a reset, a reset that misses the threshold, a variable
   * that is held, one that decays until it is negligible, a singularity in the first step, and steps that leap over an equilibrium.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {"step = \"dv/dt = (I - v + exp(100*(v - 0.5)))/(10 ms)\", threshold = \"v > 50\"",
        "step = \"dv/dt = (I - v)/(2 ms)\", reset = \"v = -1e6\"", "state.x = 0.3, step = \"x = 3.9*x*(1 - x); v = I*x\"",
        "state.x = 0.3, step = \"x = 3.9*x*(1 - x); v = I*x\", reset = []",
        "state.w = 0, step = \"dv/dt = I/(90 ms); dw/dt = (I - w)/(5 ms)\", threshold = \"w > 1\"",
        "state.n = 0, step = \"v = I + n; n += not_refractory\", threshold = \"n >= 5 and v > 0\", reset = \"n = 0\"",
        "state.a = 1, step = \"da/dt = -a/(0.7 ms); v = a + 0*I\", threshold = \"v > 0.5\", reset = []",
        "step = \"dv/dt = (I - v + 0.1*v/(1 - exp(-v)))/(10 ms)\"",
        "state.w = -7.5, step = \"" + LEAKY + "; dw/dt = min(max(v - w, -1), 1)/(0.3 ms); v += 0.001*w^3*dt/(90 ms)\""})
  void shouldSimulateCellsWithTheBitsOfProcessors(String equations) {
    for (String precision : PRECISIONS) {
      Outcome outcome = requireSame(Network.of(equations, "FloatPrecision = " + precision), TrialKind.TEST);
      assertThat(outcome.spikeCounts()).as(precision).anyMatch(count -> count > 0);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"step = \"dv/dt = (I - 3 + v)/(0.05 ms)\" | v runs towards minus infinity",
        "step = \"dv/dt = (I + v)/(2 ms)\", reset = [] | v runs towards plus infinity",
        "state.w = 1, step = \"" + LEAKY + "; dw/dt = w/(0.5 ms)\" | w runs towards plus infinity",
        "state.w = 0, step = \"" + LEAKY + "\", reset = \"v = 0; w = log(v)\" | w runs towards minus infinity",
        "state.w = 0, step = \"" + LEAKY + "; w = sqrt(0.9 - v)\", reset = \"v = 0; w = 0\" | w is NaN",
        "step = \"" + LEAKY + "\", threshold = \"sqrt(v - 1) > 0\" | a side of the threshold is NaN",
        "step = \"dv/dt = (I - v)/(0.2 ms)\" | the time constant of v in neuron 1 is 0.2 ms",
        "state.w = -7.5, step = \"" + LEAKY + "; dw/dt = (v - w)/(1 + abs(v - w))/(0.1 ms)\" | the time constant of w",
        "step = \"dv/dt = (0.9 - v + 0*I)/(0.3 ms)\" | the time constant of v in neuron 1 is 0.3 ms"})
  void shouldRefuseCellsWithTheMessageOfProcessors(String equations, String cause) {
    for (String precision : PRECISIONS) {
      Network network = Network.of(equations, "FloatPrecision = " + precision);
      Throwable expected = catchThrowable(() -> network.run(Backend.processors(), TrialKind.TEST));
      assertThat(expected).isInstanceOf(ConfigException.class).hasMessageContaining(cause);
      assertThatThrownBy(() -> network.run(new TestBackend(), TrialKind.TEST)).hasMessage(expected.getMessage());
    }
  }

  /** Numbers of all sizes, numbers near 1, and the limits of the cases of exp and log. */
  private static double[] arguments() {
    SplittableRandom random = new SplittableRandom(1);
    DoubleStream edges = DoubleStream.of(
        0, 0.5, 1, 1.5, 2, 2.5, 1e-9, 1 + 1e-7, 2 - 1e-7, 0.3465, 0.3466, 1.0397, 1.0398, 87.5, 88.5, 104, 708.5, 709.78, 709.79, 745.1,
        745.2, 1e-40, 1e-310, 3e38, Double.POSITIVE_INFINITY).flatMap(x -> DoubleStream.of(x, -x));
    DoubleStream drawn = IntStream.range(0, 462).mapToDouble(
        i -> i % 3 == 0 ? random.nextDouble(-90, 90) : Math.scalb(random.nextDouble(-1, 2), i % 3 == 1 ? 1 : random.nextInt(-120, 120)));
    return DoubleStream.concat(edges, drawn).toArray();
  }

  /** The potential shows the function, times a power of two that keeps it within its limits. Arguments outside of the domain become 1. */
  @ParameterizedTest
  @EnumSource(names = {"EXP", "LOG", "SQRT", "ABS", "ROUND", "FLOOR", "CEIL"})
  void shouldComputeFunctionsWithTheBitsOfProcessors(Operation function) {
    double[] x = Arrays.stream(arguments()).map(value -> Double.isNaN(function.apply(value, 0)) ? 1 : value).toArray();
    String equations = "parameters { a { excitatory = 1, inhibitory = 2 }, b { excitatory = 1, inhibitory = 2 } }, threshold = \"v > 99\"\n"
        + "step = \"v = max(-9, min(9, %s(a)*b)) + 0*I\"".formatted(function.name().toLowerCase(Locale.ROOT));
    for (String precision : PRECISIONS) {
      int most = precision.equals("float32") ? Float.MAX_EXPONENT - 1 : Double.MAX_EXPONENT - 1;
      double[] scales =
          Arrays.stream(x).map(value -> Math.scalb(1.0, Math.clamp(-Math.getExponent(function.apply(value, 0)), -most, most))).toArray();
      String parameters = "Ncells = %d, stim_on = 1 ms, stim_off = 1 ms, train_duration = 2 ms, learn_every = 1 ms, FloatPrecision = %s";
      Network network = Network.of(equations, parameters.formatted(x.length, precision), x, scales);
      assertThat(Set.copyOf(requireSame(network, TrialKind.TEST).lastPotentials())).hasSizeGreaterThan(100);
    }
  }
}
