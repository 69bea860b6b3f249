package io.entrain.training.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.attributes.AttributeTable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnitNamesTest {
  private static UnitNames names(String... ids) {
    return new UnitNames(AttributeTable.ofRows(ids.length).with("id", ids));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "silence 3,1 | silence 3,1 (units 9, 4)",
        "silence 2:3 from 5 ms | silence 2:3 (units 7, 9) from 5 ms",
        "drive 2: 0.3 | drive 2 (unit 7): 0.3",
        "silence 2% | silence 2%",
        "silence 2 < depth | silence 2 < depth",
        "silence 2:4 | silence 2:4"
      })
  void shouldAddIdsOnlyToListsOfRecordedNeurons(String text, String expected) {
    assertThat(names("4", "7", "9").perturbation(text)).isEqualTo(expected);
  }

  @Test
  void shouldAddNothingIfTheIdsAreTheNumbers() {
    assertThat(names("1", "2").perturbation("silence 2")).isEqualTo("silence 2");
    assertThat(names("1", "2").neuron(1)).isEqualTo("neuron 2");
    assertThat(names("1", "3").neuron(1)).isEqualTo("neuron 2 = unit 3");
  }

  @Test
  void shouldCountTheNeuronsAroundAnEmbeddedRecording() {
    String[] ids = {"", "29", "", "4"};
    UnitNames names = new UnitNames(AttributeTable.ofRows(4).with("id", ids).with("recorded_neuron", new String[] {"", "1", "", "2"}));
    assertThat(names.perturbation("drive 1:4: 0.3")).isEqualTo("drive 1:4 (units 29, 4 and 2 not recorded): 0.3");
    assertThat(names.perturbation("silence 1,3")).isEqualTo("silence 1,3 (not recorded)");
    assertThat(names.neuron(0)).isEqualTo("neuron 1");
  }
}
