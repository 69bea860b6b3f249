package io.entrain.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.BoundsConfig;
import io.entrain.config.ConfigException;
import io.entrain.config.PopulationConfig;
import io.entrain.config.WeightSign;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListedWiringTest {
  private static final String FILE = "synapses.csv";

  /** Neurons 0 and 1 are excitatory, 2 and 3 inhibitory. */
  private static final PopulationConfig POPULATION = new PopulationConfig(4, 2);

  private static final double[] DEFAULTS = {0.1, 0.2, -0.3, -0.4};

  private static EdgeList edges(double[] weights, int... pairs) {
    int[] from = IntStream.range(0, pairs.length / 2).map(edge -> pairs[2 * edge]).toArray();
    int[] to = IntStream.range(0, pairs.length / 2).map(edge -> pairs[2 * edge + 1]).toArray();
    return new EdgeList(FILE, from, to, weights, IntStream.range(0, from.length).map(edge -> edge + 2).toArray());
  }

  private static String row(ListedWiring wiring, int neuron) {
    SynapseRow row = new SynapseRow();
    wiring.fill(neuron, row);
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < row.size(); i++) {
      text.append(row.partner(i)).append(':').append(row.weight(i)).append(' ');
    }
    return text.toString().strip();
  }

  @Test
  void shouldListPlasticSynapsesByPostsynapticNeuronInAscendingOrder() {
    ListedWiring wiring =
        ListedWiring.plastic(edges(new double[] {5, 6, 7}, 3, 1, 0, 1, 1, 0), POPULATION, BoundsConfig.NONE, new double[0]);
    assertThat(row(wiring, 0)).isEqualTo("1:7.0");
    assertThat(row(wiring, 1)).isEqualTo("0:6.0 3:5.0");
    assertThat(row(wiring, 2)).isEmpty();
  }

  @Test
  void shouldListStaticSynapsesByPresynapticNeuron() {
    ListedWiring wiring = ListedWiring.fixed(edges(new double[] {5, 6, 7}, 3, 1, 3, 0, 1, 0), POPULATION, new double[0]);
    assertThat(row(wiring, 3)).isEqualTo("0:6.0 1:5.0");
  }

  @Test
  void shouldTakeTheWeightOfThePopulationsIfNoneIsListed() {
    int[] pairs = {0, 1, 2, 1, 0, 3, 2, 3};
    ListedWiring plastic = ListedWiring.plastic(edges(null, pairs), POPULATION, BoundsConfig.NONE, DEFAULTS);
    assertThat(row(plastic, 1)).isEqualTo("0:0.1 2:-0.3");
    assertThat(row(plastic, 3)).isEqualTo("0:0.2 2:-0.4");
    ListedWiring fixed = ListedWiring.fixed(edges(null, pairs), POPULATION, DEFAULTS);
    assertThat(row(fixed, 0)).isEqualTo("1:0.1 3:0.2");
    assertThat(row(fixed, 2)).isEqualTo("1:-0.3 3:-0.4");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "4 | 0 | 1 | line 3 names neuron 5: must be 1 to 4, as in neurons.csv",
        "0 | -1 | 1 | line 3 names neuron 0: must be 1 to 4, as in neurons.csv",
        "2 | 2 | 1 | line 3 connects neuron 3 with itself: must connect two neurons",
        "0 | 1 | 1 | line 3 connects neuron 1 to neuron 2 again: is the synapse of line 2; add up their weights",
        "0 | 2 | NaN | line 3 has the weight NaN: must be a finite number",
        "0 | 2 | 1e39 | line 3 has the weight 1.0E39: must be between -1000000 and 1000000 ms",
        "0 | 2 | -1 | line 3 has the weight -1.0 from excitatory neuron 1: "
            + "must be from 0.0 to 2.0 ms (plastic_wiring.sign, weight_bound)",
      })
  void shouldNameTheLineOfAnImpossibleSynapse(int from, int to, double weight, String message) {
    BoundsConfig bounds = new BoundsConfig(WeightSign.DALE, 2, 1);
    assertThatThrownBy(() -> ListedWiring.plastic(edges(new double[] {1, weight}, 0, 1, from, to), POPULATION, bounds, DEFAULTS))
        .isInstanceOf(ConfigException.class).hasMessage(FILE + ": " + message);
  }
}
