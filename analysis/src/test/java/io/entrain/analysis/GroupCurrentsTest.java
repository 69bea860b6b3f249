package io.entrain.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import java.util.List;
import org.junit.jupiter.api.Test;

class GroupCurrentsTest {
  private static final NeuronRange NEURONS = new NeuronRange(0, 3);

  /** Neuron 2 of group B receives from neuron 0 of group A (weight 2) and from the feed-forward neuron 3 (weight 5). */
  private static final SynapseTable PLASTIC =
      new SynapseTable(NEURONS, new int[] {0, 0, 0, 2}, new int[] {3, 0}, RealArray.copyOf(Precision.FLOAT64, new double[] {5, 2}, 2));

  /** Neuron 1 of group A has a synapse onto neuron 0 (weight -4). */
  private static final SynapseTable STATIC =
      new SynapseTable(NEURONS, new int[] {0, 0, 1, 1}, new int[] {0}, RealArray.copyOf(Precision.FLOAT64, new double[] {-4}, 1));

  @Test
  void shouldMultiplyWeightsByRatesAndTraces() {
    MeanActivity activity = new MeanActivity(new double[][] {{1, 10, 100, 1000}}, new double[][] {{2, 20, 200, 2000}});
    GroupCurrents currents = GroupCurrents.of(STATIC, PLASTIC, List.of(activity), 10, List.of("A", "B", "X"), new int[] {0, 0, 1, 2});
    double[][][] task = currents.currents()[0];
    assertThat(task[1][0]).containsExactly(2 * 2);
    assertThat(task[1][2]).containsExactly(5 * 2000);
    assertThat(task[0][0]).containsExactly(-4 * 10 / 2.0);
    assertThat(task[2][0][0]).isNaN();
  }
}
