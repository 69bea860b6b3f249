package io.entrain.training.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.attributes.AttributeTable;
import io.entrain.training.experiment.HiddenNeurons;
import io.entrain.training.experiment.NeuronAttributes;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RecordedUnitsTest {
  @Test
  void shouldLeaveOutHiddenNeurons() {
    RecordedUnits units = RecordedUnits.matchedIn(HiddenNeurons.appendTo(AttributeTable.ofRows(2), 3)).orElseThrow();
    assertThat(units.neurons()).containsExactly(0, 1);
    assertThat(IntStream.range(0, 7).filter(units::isHidden)).as("feed-forward neurons follow").containsExactly(2, 3, 4);
    assertThat(units.areEmbedded()).isFalse();
  }

  @Test
  void shouldListEmbeddedUnitsInTheOrderOfTheRecording() {
    AttributeTable neurons = NeuronAttributes.withRecorded(AttributeTable.ofRows(4), new int[] {1, -1, -1, 0});
    RecordedUnits units = RecordedUnits.matchedIn(neurons).orElseThrow();
    assertThat(units.neurons()).containsExactly(3, 0);
    assertThat(units.areEmbedded()).isTrue();
    assertThat(RecordedUnits.of(neurons).count()).isEqualTo(4);
  }
}
