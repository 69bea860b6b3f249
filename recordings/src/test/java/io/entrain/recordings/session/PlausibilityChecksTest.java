package io.entrain.recordings.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.attributes.AttributeTable;
import io.entrain.recordings.session.reading.Misreading;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PlausibilityChecksTest {
  private static SpikeRecording recording(double unit, Trials trials) {
    double[] times = IntStream.range(0, 500).mapToDouble(i -> unit == 1 ? 0.5 + i * 0.21 : Math.rint((0.5 + i * 0.21) * unit)).toArray();
    return new SpikeRecording(AttributeTable.ofRows(1), trials, times, new int[] {0, times.length});
  }

  @Test
  void shouldRecogniseMilliseconds() {
    assertThat(Misreading.of(recording(1000, Trials.none()), false, Misreading.Assumed.NOTHING).orElseThrow().text())
        .contains("read as seconds", "--time-unit", "--sampling-rate");
  }

  @Test
  void shouldRecogniseSamples() {
    assertThat(Misreading.of(recording(30_000, Trials.none()), false, Misreading.Assumed.NOTHING).orElseThrow().text())
        .contains("--sampling-rate");
  }

  @Test
  void shouldNameFindings() {
    AttributeTable trials =
        AttributeTable.ofRows(4).with(Trials.START, new double[] {1, 2, 5, 900}).with(Trials.STOP, new double[] {3, 4, 4.5, 901});
    double[] times = {-1, 2, 2, 50};
    SpikeRecording recording = new SpikeRecording(AttributeTable.ofRows(2), new Trials(trials), times, new int[] {0, 4, 4});
    assertThat(PlausibilityChecks.of(recording)).extracting(PlausibilityChecks.Finding::check)
        .containsExactly(
            "negative-times", "duplicate-times", "silent-units", "overlapping-trials", "reversed-trials",
            "trials-without-spikes");
  }

  @Test
  void shouldFindSimilarLabelsWithoutTakingLettersOfOtherScriptsForPunctuation() {
    AttributeTable trials = AttributeTable.ofRows(2).with(Trials.START, new double[] {1, 3}).with(Trials.STOP, new double[] {2, 4})
        .with("band", new String[] {"\u03B1", "\u03B2"}).with("side", new String[] {"left", "Left."});
    assertThat(PlausibilityChecks.of(recording(1, new Trials(trials)))).extracting(PlausibilityChecks.Finding::text)
        .containsExactly("side has 'left' and 'Left.', which count as different");
  }

  @Test
  void shouldNotTakeRoundingForAnOverlap() {
    AttributeTable trials =
        AttributeTable.ofRows(2).with(Trials.START, new double[] {1, 3.3}).with(Trials.STOP, new double[] {1.1 + 2.2, 5});
    assertThat(PlausibilityChecks.of(recording(1, new Trials(trials)))).isEmpty();
  }

  @Test
  void shouldFindNothingInAGoodRecording() {
    double[] starts = {1, 3, 5};
    AttributeTable trials = AttributeTable.ofRows(3).with(Trials.START, starts)
        .with(Trials.STOP, Arrays.stream(starts).map(start -> start + 1).toArray());
    assertThat(PlausibilityChecks.of(recording(1, new Trials(trials)))).isEmpty();
    assertThat(Misreading.of(recording(1, Trials.none()), false, Misreading.Assumed.NOTHING)).isEmpty();
  }

  @Test
  void shouldNoteUnitsThatHaveTheSameId() {
    AttributeTable units = AttributeTable.ofRows(3).withConstant("id", "1");
    assertThat(PlausibilityChecks.of(new SpikeRecording(units, Trials.none(), new double[] {1, 2, 3}, new int[] {0, 1, 2, 3})))
        .singleElement().asString().startsWith("duplicate-ids: 2 units");
  }
}
