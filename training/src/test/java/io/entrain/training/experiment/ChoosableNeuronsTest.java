package io.entrain.training.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.config.PopulationConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Six neurons, the first four of them excitatory, and two feed-forward neurons. */
class ChoosableNeuronsTest {
  private static final AttributeTable AREAS = AttributeTable.ofRows(6).with("area", new String[] {"TH", "TH", "ALM", "ALM", "ALM", "TH"});

  private final ChoosableNeurons neurons = new ChoosableNeurons(AREAS, new PopulationConfig(6, 4, 2));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "area == 'TH' | {0, 1, 5}",
        "neuron <= 2 | {0, 1}",
        "not excitatory | {4, 5}",
        "excitatory and area == 'ALM' | {2, 3}",
        "feedforward | {6, 7}",
        "50% | {1, 3, 5}",
        "1,3:4 | {0, 2, 3}"
      },
      quoteCharacter = '"')
  void shouldChooseNeuronsByWhatIsKnown(String condition, String chosen) {
    assertThat(neurons.matching("--silence", condition)).hasToString(chosen);
  }

  @Test
  void shouldChooseSynapsesByBothNeurons() {
    ChoosableNeurons.SynapseCondition synapses = neurons.synapses("--cut", "from.area == 'TH' && to.area != 'TH'");
    assertThat(synapses.holds(5, 3)).isTrue();
    assertThat(synapses.holds(3, 5)).isFalse();
    assertThat(neurons.synapses("--cut", "from.area != 'ALM'").holds(7, 0)).isFalse();
    assertThat(neurons.synapses("--cut", "from.feedforward").holds(7, 0)).isTrue();
  }

  @Test
  void shouldNameTheColumnsThatExist() {
    assertThatThrownBy(() -> neurons.matching("--silence", "region == 'TH'")).isInstanceOf(ConfigException.class)
        .hasMessageStartingWith("--silence region == 'TH': ")
        .hasMessageContaining("columns are area, neuron, excitatory, feedforward");
  }

  @Test
  void shouldRefuseAConditionThatHoldsForNoNeuron() {
    assertThatThrownBy(() -> neurons.matching("--silence", "neuron > 6")).isInstanceOf(ConfigException.class)
        .hasMessage("--silence neuron > 6: selects no neuron");
  }
}
