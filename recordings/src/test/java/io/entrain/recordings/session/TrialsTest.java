package io.entrain.recordings.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.attributes.AttributeTable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrialsTest {
  @ParameterizedTest
  @CsvSource({
    "start_time, stop_time, 1", "StartTime, StopTime, 1", "t_start, t_end, 1", "onset_s, end_s, 1", "start_time_ms, stop_time_ms, 1000",
    "'start (ms)', 'end (ms)', 1000", "onset_us, duration_us, 1000000"
  })
  void shouldFindBeginningAndEndUnderTheirCommonNames(String start, String stop, double perSecond) {
    double end = stop.startsWith("duration") ? 2 : 2.3;
    AttributeTable table =
        AttributeTable.ofRows(1).with(start, new double[] {0.3 * perSecond}).with(stop, new double[] {end * perSecond});
    Trials trials = Trials.of(table, 1);
    assertThat(trials.event(Trials.START)).containsExactly(0.3);
    assertThat(trials.event(Trials.STOP)).containsExactly(2.3);
  }

  @Test
  void shouldReadTheUnitOfAnEventFromItsName() {
    AttributeTable table = AttributeTable.ofRows(1).with("cue_ms", new double[] {500}).with("lick", new double[] {0.75});
    assertThat(Trials.of(table, 1).event("cue_ms")).containsExactly(0.5);
    assertThat(Trials.of(table, 1).event("lick")).containsExactly(0.75);
  }

  @Test
  void shouldKeepTheUnitOfEventsInBinnedTrials() {
    AttributeTable table =
        AttributeTable.ofRows(2).with("start_time", new double[] {1000, 5000}).with("cue", new double[] {1500, 5250});
    BinnedRecording recording = BinnedRecording.ofTrials(AttributeTable.ofRows(1), 2, 0.5, 4, new float[8]);
    Trials trials = recording.with(Trials.of(table, 0.001)).trials();
    assertThat(trials.event("cue")).containsExactly(1.5, 5.25);
    assertThat(trials.event(Trials.STOP)).containsExactly(3, 7);
  }
}
