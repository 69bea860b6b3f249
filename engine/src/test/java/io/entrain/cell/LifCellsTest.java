package io.entrain.cell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.engine.synapse.DoubleNeuronArrays;
import io.entrain.engine.synapse.DoubleSynapticCurrents;
import io.entrain.engine.synapse.FloatNeuronArrays;
import io.entrain.engine.synapse.FloatSynapticCurrents;
import io.entrain.engine.synapse.FloatVoltageNoise;
import io.entrain.engine.synapse.NeuronBlock;
import io.entrain.engine.synapse.SynapseConstants;
import io.entrain.network.NeuronRange;
import io.entrain.random.NormalTable;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LifCellsTest {
  private static FloatCells cells(NeuronConstants constants, FloatLifKernel kernel) {
    return new FloatLifCells((LifModel) constants.cell(), constants, new NeuronRange(0, constants.neurons()), kernel);
  }

  @ParameterizedTest
  @CsvSource({"1, false", "7, true", "16, false", "58, true", "207, false", "207, true"})
  void shouldGiveTheSameBitsAsTheScalarKernel(int neurons, boolean noisy) {
    double[] tauPlas = new double[neurons];
    Arrays.setAll(tauPlas, i -> 100 + i);
    LifModel model = new LifModel(-0.1, CellDriver.filled(neurons, 0.9), CellDriver.filled(neurons, 0.1));
    NeuronConstants constants = CellDriver.constants(model, 4, tauPlas);
    int spikes =
        CellDriver
            .requireSameBits(cells(constants, new FloatScalarLifKernel()), cells(constants, new FloatVectorLifKernel()), constants, noisy);
    assertThat(spikes).isPositive();
  }

  @ParameterizedTest
  @CsvSource({"1, false", "7, true", "16, false", "58, false", "207, false"})
  void shouldGiveTheSameBitsAsTheScalarKernelIfAllNeuronsHaveTheSameConstants(int neurons, boolean noisy) {
    LifModel model = new LifModel(0, CellDriver.filled(neurons, 0.9), CellDriver.filled(neurons, 0.1));
    NeuronConstants constants = CellDriver.constants(model, 3, CellDriver.filled(neurons, 150));
    int spikes =
        CellDriver
            .requireSameBits(cells(constants, new FloatScalarLifKernel()), cells(constants, new FloatVectorLifKernel()), constants, noisy);
    assertThat(spikes).isPositive();
  }

  @ParameterizedTest
  @CsvSource({"7, false", "207, false", "58, true"})
  void shouldAddNoiseWithinTheStepAsInAPassOfItsOwn(int neurons, boolean balanced) {
    LifModel model = new LifModel(0, CellDriver.filled(neurons, 0.9), CellDriver.filled(neurons, 0.1));
    NeuronConstants constants = CellDriver.constants(model, 3, CellDriver.filled(neurons, 150));
    NeuronRange range = new NeuronRange(0, neurons);
    FloatVoltageNoise noise = new FloatVoltageNoise(new FloatNeuronArrays(range).of(i -> 0.3 - 0.6 * (i % 2)), NormalTable.floatNumbers());

    List<float[]> potentials = Stream.of(new FloatScalarLifKernel(), new FloatVectorLifKernel()).map(kernel -> {
      FloatCells cells = cells(constants, kernel);
      FloatSynapticCurrents currents = new FloatSynapticCurrents(constants.synapses(), range, false);
      currents.balanced = balanced;
      cells.begin(CellDriver.filled(neurons, 0.5));
      int[] fired = new int[currents.size];
      for (int step = 1; step <= 20; step++) {
        Arrays.fill(currents.inP[currents.slot(step)], step);
        int count = 0;
        for (NeuronBlock block : NeuronBlock.withinGroups(range, 48)) {
          noise.first = 37 * step + block.from();
          count = cells.advance(noise, currents, block, currents.external, step, fired, count);
        }
        cells.reset(step, fired, count);
      }
      return cells.potentials();
    }).toList();

    assertThat(potentials.getLast()).isEqualTo(potentials.getFirst());
    assertThat(potentials.getFirst()[FloatNeuronArrays.BEGIN]).isNotEqualTo(potentials.getFirst()[FloatNeuronArrays.BEGIN + 1]);
  }

  /** One neuron with tau_mem = 10 ms, a refractory period of two steps, and no inputs except the external one. */
  private static final class OneNeuron {
    private final SynapseConstants synapses;
    private final DoubleSynapticCurrents currents;
    private final DoubleCells cells;
    private final int[] fired = new int[16];

    OneNeuron(double threshold, double external, double v0) {
      NeuronRange range = new NeuronRange(0, 1);
      synapses = new SynapseConstants(0.1, 1, 3, 4, new double[] {100}, new double[] {external});
      currents = new DoubleSynapticCurrents(synapses, range, false);
      LifModel model = new LifModel(0, new double[] {threshold}, new double[] {0.1});
      cells = DoubleCells.of(new NeuronConstants(synapses, model, 2, Optional.empty()), range);
      cells.begin(new double[] {v0});
    }

    boolean fires(int step) {
      int count = cells.advance(currents, new NeuronBlock(0, NeuronRange.LANES), currents.external, step, fired, 0);
      cells.reset(step, fired, count);
      return count == 1;
    }

    double potential() {
      return cells.potentials()[DoubleNeuronArrays.BEGIN];
    }
  }

  @Test
  void shouldRelaxToTheExternalInputExponentially() {
    OneNeuron neuron = new OneNeuron(2, 0.8, 0.2);
    for (int step = 1; step <= 100; step++) {
      assertThat(neuron.fires(step)).isFalse();
      assertThat(neuron.potential()).isCloseTo(0.8 + (0.2 - 0.8) * Math.pow(1 - 0.1 * 0.1, step), within(1e-13));
    }
  }

  @Test
  void shouldBeSilentDuringTheRefractoryPeriod() {
    OneNeuron neuron = new OneNeuron(1, 50, 0.9);
    StringBuilder spikes = new StringBuilder();
    for (int step = 1; step <= 12; step++) {
      spikes.append(neuron.fires(step) ? '|' : '.');
    }
    assertThat(spikes).hasToString("|....|....|.");
  }
}
