package io.entrain.cell;

import static io.entrain.cell.CellDriver.filled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.entrain.config.CellEquations.Assignment;
import io.entrain.config.ConfigException;
import io.entrain.config.EquationCellConfig;
import io.entrain.config.Formula;
import io.entrain.config.Operation;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.synapse.DoubleNeuronArrays;
import io.entrain.engine.synapse.DoubleSynapticCurrents;
import io.entrain.engine.synapse.NeuronBlock;
import io.entrain.network.NeuronRange;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EquationCellsTest {
  private static final int NEURONS = 2500;

  private static NeuronConstants constants(String model, double[]... parameters) {
    EquationCellConfig cell = (EquationCellConfig) ConfigLoader.parse("seed = 1, cell_model { " + model + " }", Path.of("")).experiment()
        .dynamics().cell();
    return constants(new EquationModel(cell.equations(), parameters));
  }

  private static NeuronConstants constants(CellModel model) {
    return CellDriver.constants(model, 3, filled(NEURONS, 150));
  }

  /** The spikes, as step and neuron, and the last potentials. */
  private record Trial(List<List<Integer>> spikes, double[] potentials) {}

  /** Simulates the second of two trials, so that what the first one leaves behind would show. The input of neuron i is i / 50. */
  private static Trial simulate(NeuronConstants constants, NeuronRange range, int steps) {
    DoubleCells cells = DoubleCells.of(constants, range);
    DoubleSynapticCurrents currents = new DoubleSynapticCurrents(constants.synapses(), range, false);
    double[] input = new DoubleNeuronArrays(range).of(neuron -> neuron / 50.01);
    double[] values = new double[range.size()];
    Arrays.setAll(values, i -> constants.cell().initialPotential(range.from() + i, 0.5));
    int[] fired = new int[range.paddedSize()];
    List<List<Integer>> spikes = new ArrayList<>();
    for (int trial = 0; trial < 2; trial++) {
      spikes.clear();
      cells.begin(values);
      for (int step = 1; step <= steps; step++) {
        int count = 0;
        for (NeuronBlock block : NeuronBlock.of(range)) {
          count = cells.advance(currents, block, input, step, fired, count);
        }
        cells.reset(step, fired, count);
        for (int q = 0; q < count; q++) {
          spikes.add(List.of(step, range.from() + fired[q]));
        }
      }
    }
    Arrays.setAll(values, i -> cells.potentials()[DoubleNeuronArrays.BEGIN + i]);
    return new Trial(spikes, values);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "0 | 1 | state.v = z, step = \"dv/dt = (I - v)/(10 ms)\", threshold = \"v > 1\", reset = \"v = 0\"",
        "0 | 1 | state.v = z, step = \"gap = I - v; v += gap*dt/(10 ms)\", threshold = \"1 < v and v > -5 or v > 9\", reset = \"v *= 0\"",
        "-70 | 20 | state.v = \"-70 mV + z*20 mV\", step = \"dv/dt = (10 nS*(-70 mV - v) + I)/(0.1 nF)\", threshold = \"v > -50 mV\", "
            + "reset = \"v = -70 mV\", scale { potential = 20 mV, current = 0.2 nA }"
      })
  void shouldFireLikeTheBuiltInLeakyCell(double rest, double scale, String model) {
    NeuronRange range = new NeuronRange(0, NEURONS);
    Trial expected = simulate(constants(new LifModel(0, filled(NEURONS, 1), filled(NEURONS, 0.1))), range, 40);
    Trial actual = simulate(constants(model), range, 40);
    assertThat(expected.spikes()).hasSizeGreaterThan(4 * NEURONS);
    assertThat(actual.spikes()).isEqualTo(expected.spikes());
    assertThat(actual.potentials())
        .containsExactly(Arrays.stream(expected.potentials()).map(v -> rest / scale + v).toArray(), within(1e-9 / scale));
  }

  @Test
  void shouldGiveANeuronTheSameBitsInAnyRange() {
    NeuronConstants constants = constants(
        """
        parameters.jump { distribution = uniform, min = 0, max = 1 }, state { v = z, w = "jump*v" }, threshold = "v > 1"
        step = "dv/dt = (I - v - w + exp(v - 1))/(10 ms); dw/dt = -w/(20 ms)", reset = "v = 0; w += jump"
        """, new Random(1).doubles(NEURONS).toArray());
    Trial whole = simulate(constants, new NeuronRange(0, NEURONS), 30);
    Trial part = simulate(constants, new NeuronRange(1008, 2100), 30);
    assertThat(part.potentials()).isEqualTo(Arrays.copyOfRange(whole.potentials(), 1008, 2100));
    assertThat(part.spikes()).isNotEmpty()
        .isEqualTo(whole.spikes().stream().filter(spike -> spike.getLast() >= 1008 && spike.getLast() < 2100).toList());
    NeuronRange all = new NeuronRange(0, NEURONS);
    assertThat(CellDriver.requireSameBits(FloatCells.of(constants, all), FloatCells.of(constants, all), constants, true)).isPositive();
  }

  /** The cell fires when it has counted to five, and is then refractory for two steps. */
  @ParameterizedTest
  @CsvSource({"n += 1, n >= 5, 10", "n += not_refractory, n >= 5, 12", "n += 1, n > 5, 12", "n += 1, n > 0, 4"})
  void shouldHoldOnlyThePotentialInTheRefractoryPeriod(String counting, String threshold, int secondSpike) {
    String model =
        "state { v = 0, n = 0 }, step = [\"v = I\", \"%s\"], threshold = \"%s\", reset = \"n = 0\"".formatted(counting, threshold);
    assertThat(simulate(constants(model), new NeuronRange(0, 1), 15).spikes().get(1).getFirst()).isEqualTo(secondSpike);
  }

  @ParameterizedTest
  @ValueSource(strings = {"v = sqrt(1 - I)", "w = log(1 - I); v = w"})
  void shouldRefuseAStateThatIsNotANumber(String step) {
    NeuronConstants constants = constants("state { v = 0, w = 0 }, threshold = \"v > 9\", reset = [], step = \"" + step + "\"");
    assertThatThrownBy(() -> simulate(constants, new NeuronRange(48, 64), 1)).isInstanceOf(ConfigException.class)
        .hasMessageStartingWith("cell_model: the state of neuron 52 is not a number");
  }

  private static Formula formula(SplittableRandom random, int depth) {
    if (depth == 0 || random.nextInt(6) == 0) {
      return random.nextInt(4) == 0 ? new Formula.Constant(random.nextInt(-2, 3) / 2.0 - 0.25) : new Formula.Variable(random.nextInt(3));
    }
    Operation operation = List.of(Operation.values()).get(random.nextInt(Operation.values().length));
    return formula(random, depth - 1).with(operation, formula(random, depth - 1));
  }

  /** The result replaces a variable that the formula reads, so an instruction that wrote to it too early would show. */
  @Test
  void shouldComputeRandomFormulasAsWritten() {
    SplittableRandom random = new SplittableRandom(1);
    int finite = 0;
    for (int trial = 0; trial < 2000; trial++) {
      Formula formula = formula(random, 4);
      double[] values = random.doubles(3, 0.1, 2).toArray();
      DoubleEquationKernel kernel = new DoubleEquationKernel(values.length, 1);
      Arrays.setAll(kernel.variables, variable -> new double[] {values[variable]});
      DoubleEquationKernel.run(kernel.translate(List.of(new Assignment(0, formula))), 1);
      assertThat((Double) kernel.variables[0][0]).as("%s", formula).isEqualByComparingTo(formula.value(values));
      finite += Double.isFinite(kernel.variables[0][0]) ? 1 : 0;
    }
    assertThat(finite).isGreaterThan(1000);
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 0, 1, 2, 3, 4, 8, 9})
  void shouldComputeWholePowers(int exponent) {
    Formula power = new Formula.Variable(0).with(Operation.ADD, Formula.Constant.ONE).with(Operation.POWER, new Formula.Constant(exponent));
    FloatEquationKernel kernel = new FloatEquationKernel(1, 1);
    kernel.variables[0][0] = -4;
    FloatEquationKernel.run(kernel.translate(List.of(new Assignment(0, power.with(Operation.ADD, power)))), 1);
    assertThat(kernel.variables[0][0]).isEqualTo((float) (2 * StrictMath.pow(-3, exponent)));
  }

  @Test
  void shouldComputeTheExponentialFunctionToTwoUnitsInTheLastPlace() {
    float[] arguments = new float[100_000];
    Random random = new Random(1);
    for (int i = 0; i < arguments.length; i++) {
      arguments[i] = random.nextFloat(-87, 88) / (i % 2 == 0 ? 1 : 50);
    }
    float[] results = new float[arguments.length];
    ExponentialKernel.exp(arguments, new float[arguments.length], results, arguments.length);
    double largestError = 0;
    for (int i = 0; i < arguments.length; i++) {
      largestError = Math.max(largestError, Math.abs(results[i] - StrictMath.exp(arguments[i])) / Math.ulp(results[i]));
    }
    assertThat(largestError).isLessThan(2);
    float[] extremes = {Float.NEGATIVE_INFINITY, -100, 0, 100, Float.POSITIVE_INFINITY, Float.NaN};
    ExponentialKernel.exp(extremes, new float[extremes.length], extremes, extremes.length);
    assertThat(extremes).containsExactly(0, 0, 1, Float.POSITIVE_INFINITY, Float.POSITIVE_INFINITY, Float.NaN);
  }
}
