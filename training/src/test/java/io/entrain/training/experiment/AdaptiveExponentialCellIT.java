package io.entrain.training.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.cell.DoubleCells;
import io.entrain.cell.FloatCells;
import io.entrain.cell.NeuronConstants;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.synapse.DoubleNeuronArrays;
import io.entrain.engine.synapse.DoubleSynapticCurrents;
import io.entrain.engine.synapse.FloatNeuronArrays;
import io.entrain.engine.synapse.FloatSynapticCurrents;
import io.entrain.engine.synapse.NeuronBlock;
import io.entrain.network.NeuronRange;
import io.entrain.training.plugin.PluginLoader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the cell of {@code examples/adex} with the same published cell in Brian2, which computes in volts and amperes. */
@Tag("slow")
class AdaptiveExponentialCellIT {
  private static final Path EXAMPLE = Path.of("../examples/adex");
  private static final int NEURONS = 32;
  private static final NeuronRange RANGE = new NeuronRange(0, NEURONS);
  private static final NeuronBlock BLOCK = NeuronBlock.of(RANGE)[0];
  private static final int STEPS = 10_000;

  /** The current that is 1 in the network: gL (VT - EL). */
  private static final double SCALE_PA = 606;

  /** Argument: the refractory steps. Prints a line with the steps of the spikes of each neuron. Brian2 counts the step of a spike, too. */
  private static final String BRIAN2 =
      """
      import sys
      from brian2 import *
      prefs.codegen.target = "numpy"
      C, gL, EL, VT, DeltaT, tau_w, a, b = 281*pF, 30*nS, -70.6*mV, -50.4*mV, 2*mV, 144*ms, 4*nS, 0.0805*nA
      cells = NeuronGroup(32, '''
          dv/dt = (gL*(EL - v) + gL*DeltaT*exp((v - VT)/DeltaT) + I - w)/C : volt (unless refractory)
          dw/dt = (a*(v - EL) - w)/tau_w : amp
          I = (700 + 60*i + 400*(i % 2)*sin(t/(20*ms)))*pA : amp
          ''', threshold="v > VT + 5*DeltaT", reset="v = EL; w += b", refractory=(int(sys.argv[1]) + 1)*0.1*ms, method="euler")
      cells.v = EL
      spikes = SpikeMonitor(cells)
      run(1*second)
      for times in spikes.spike_trains().values():
          print(*(round(time/(0.1*ms)) + 1 for time in times))
      """;

  /** Constant for even neurons, and oscillating for odd ones. */
  private static IntToDoubleFunction input(int step) {
    return neuron -> (700 + 60 * neuron + 400 * (neuron % 2) * StrictMath.sin((step - 1) / 200.0)) / SCALE_PA;
  }

  /** Simulates a step, and returns the number of neurons in {@code fired}. */
  private interface Step {
    int run(int step, int[] fired);
  }

  private static Step inSinglePrecision(NeuronConstants constants, double[] rest) {
    FloatCells cells = FloatCells.of(constants, RANGE);
    FloatSynapticCurrents currents = new FloatSynapticCurrents(constants.synapses(), RANGE, false);
    cells.begin(rest);
    return (step, fired) -> {
      int count = cells.advance(currents, BLOCK, new FloatNeuronArrays(RANGE).of(input(step)), step, fired, 0);
      cells.reset(step, fired, count);
      return count;
    };
  }

  private static Step inDoublePrecision(NeuronConstants constants, double[] rest) {
    DoubleCells cells = DoubleCells.of(constants, RANGE);
    DoubleSynapticCurrents currents = new DoubleSynapticCurrents(constants.synapses(), RANGE, false);
    cells.begin(rest);
    return (step, fired) -> {
      int count = cells.advance(currents, BLOCK, new DoubleNeuronArrays(RANGE).of(input(step)), step, fired, 0);
      cells.reset(step, fired, count);
      return count;
    };
  }

  private static List<int[]> spikeSteps(Step simulation) {
    List<IntStream.Builder> trains = Stream.generate(IntStream::builder).limit(NEURONS).toList();
    int[] fired = new int[NEURONS];
    for (int step = 1; step <= STEPS; step++) {
      int count = simulation.run(step, fired);
      for (int q = 0; q < count; q++) {
        trains.get(fired[q]).add(step);
      }
    }
    return trains.stream().map(train -> train.build().toArray()).toList();
  }

  private static List<int[]> inBrian2(int refractorySteps) throws IOException, InterruptedException {
    Process process = new ProcessBuilder("/usr/bin/python3", "-Wignore", "-c", BRIAN2, String.valueOf(refractorySteps))
        .redirectError(ProcessBuilder.Redirect.INHERIT).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as("a Python with brian2; .ci/install installs it on Debian").isZero();
    return output.lines().map(line -> Arrays.stream(line.split(" ")).mapToInt(Integer::parseInt).toArray()).toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 20})
  void shouldFireWithinOneStepOfBrian2(int refractorySteps) throws IOException, InterruptedException {
    String text = Files.readString(EXAMPLE.resolve(ConfigLoader.FILE_NAME)) + "\nseed = 1, refrac = \"" + refractorySteps + "*dt\"";
    NeuronConstants constants = ConstantsFactory.of(ConfigLoader.parse(text, EXAMPLE).experiment(), PluginLoader.ofAnySource());
    double[] rest = IntStream.range(0, NEURONS).mapToDouble(neuron -> constants.cell().initialPotential(neuron, 0)).toArray();
    List<int[]> expected = inBrian2(refractorySteps);
    assertThat(expected).hasSize(NEURONS);
    assertThat(expected.stream().mapToInt(train -> train.length).sum()).isGreaterThan(1000);
    List<int[]> single = spikeSteps(inSinglePrecision(constants, rest));
    List<int[]> exact = spikeSteps(inDoublePrecision(constants, rest));
    for (int neuron = 0; neuron < NEURONS; neuron++) {
      assertThat(exact.get(neuron)).as("neuron %d in double precision", neuron).isEqualTo(expected.get(neuron));
      assertThat(single.get(neuron)).as("neuron %d in single precision", neuron).hasSameSizeAs(expected.get(neuron));
      for (int spike = 0; spike < expected.get(neuron).length; spike++) {
        assertThat(single.get(neuron)[spike]).as("spike %d of neuron %d", spike, neuron).isCloseTo(expected.get(neuron)[spike], within(1));
      }
    }
  }
}
