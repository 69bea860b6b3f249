package io.entrain.cell;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.engine.synapse.DoubleSynapticCurrents;
import io.entrain.engine.synapse.NeuronBlock;
import io.entrain.network.NeuronRange;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScalarCellsTest {
  /** Leaky integrate-and-fire neurons as a user would write them. */
  private record Lif(double[] threshold) implements ScalarCellModel {
    @Override
    public double initialPotential(int neuron, double z) {
      return z * threshold[neuron];
    }

    @Override
    public Cell cell(int neuron) {
      return new Cell() {
        @Override
        public void begin() {}

        @Override
        public double advance(double potential, double input) {
          return Math.fma(0.1 * 0.1, input - potential, potential);
        }

        @Override
        public boolean fires(double potential) {
          return potential > threshold[neuron];
        }

        @Override
        public double reset(double potential) {
          return 0;
        }
      };
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 16, 37})
  void shouldGiveTheSameBitsAsTheBuiltInModelInDoublePrecision(int neurons) {
    double[] threshold = new Random(neurons).doubles(neurons, 0.8, 0.9).toArray();
    double[] rate = CellDriver.filled(neurons, 0.1);
    NeuronConstants builtIn = CellDriver.constants(new LifModel(0, threshold, rate), 3, CellDriver.filled(neurons, 100));
    NeuronConstants scalar = new NeuronConstants(builtIn.synapses(), new Lif(threshold), builtIn.refractorySteps(), builtIn.noise());
    NeuronRange all = new NeuronRange(0, neurons);
    DoubleCells[] cells = {DoubleCells.of(builtIn, all), DoubleCells.of(scalar, all)};
    int[][] fired = new int[2][all.paddedSize()];
    int spikes = 0;
    for (DoubleCells both : cells) {
      both.begin(threshold);
    }
    for (int step = 1; step <= 500; step++) {
      for (int i = 0; i < 2; i++) {
        DoubleSynapticCurrents currents = new DoubleSynapticCurrents(builtIn.synapses(), all, false);
        int count = cells[i].advance(currents, new NeuronBlock(0, all.paddedSize()), currents.external, step, fired[i], 0);
        cells[i].reset(step, fired[i], count);
        spikes += count;
      }
      assertThat(cells[1].potentials()).isEqualTo(cells[0].potentials());
    }
    assertThat(spikes).isPositive();
  }
}
