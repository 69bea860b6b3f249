package io.entrain.recordings;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.attributes.AttributeTable;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.ConvertedRecording.Timing;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TrialEventsTest {
  private static final AttributeTable TRIALS =
      AttributeTable.ofRows(2)
          .with("task", new double[] {1, 2})
          .with("start_time", new double[] {10, 20})
          .with("tone_time", new double[] {11, 21})
          .with("go_cue_times", new double[] {12, 22.5})
          .with("Song_onset__ms_", new double[] {13, 23});

  private static RecordedTrials describe(String alignment) {
    String provenance = "{\"settings\": {\"align\": \"" + alignment + "\", \"smooth\": \"gauss:50.0ms\"}}";
    return TrialEvents.describe(
        Path.of("session.h5"),
        new Session(AttributeTable.ofRows(1), TRIALS, List.of("side=left", "side=right"), new Timing(-0.5, 0.02, 200), provenance));
  }

  @Test
  void shouldNameEventsAndConditionsInWords() {
    RecordedTrials trials = describe("tone_time");
    assertThat(trials.event()).isEqualTo("tone");
    assertThat(trials.events()).containsOnlyKeys("tone", "go cue", "Song onset");
    assertThat(trials.conditions()).containsExactly("side = left", "side = right");
    assertThat(describe("start_time").event()).isEqualTo("start of trial");
  }

  @Test
  void shouldNotTakeTheColumnWithTheFoldsForAnEvent() {
    String provenance = "{\"settings\": {\"align\": \"tone_time\", \"folds\": \"column go_cue_times\"}}";
    Session session = new Session(AttributeTable.ofRows(1), TRIALS, List.of("left", "right"), new Timing(-0.5, 0.02, 200), provenance);
    assertThat(TrialEvents.describe(Path.of("session.h5"), session).events()).containsOnlyKeys("tone", "Song onset");
  }

  @Test
  void shouldStateTimesFromTheBeginningOfTheTargets() {
    RecordedTrials trials = describe("tone_time");
    assertThat(trials.startMs()).isEqualTo(-500);
    assertThat(trials.events().get("go cue")).containsExactly(1500, 2000);
  }

  @Test
  void shouldLeaveOutWhatWasRecordedAfterTheEndOfTheTrials() {
    assertThat(describe("tone_time").endsMs()).isEmpty();
    AttributeTable trials = TRIALS.with("stop_time", new double[] {11.54, 30});
    RecordedTrials known = TrialEvents.describe(
        Path.of("session.h5"),
        new Session(
            AttributeTable.ofRows(1), trials, List.of("side=left", "side=right"), new Timing(-0.5, 0.02, 200),
            "{\"settings\": {\"align\": \"tone_time\"}}"));
    double[] recorded = {1, 2, 3};
    assertThat(known.untilEnd(0, recorded, 520)).containsExactly(1, 2, Double.NaN);
    assertThat(known.untilEnd(1, recorded, 520)).containsExactly(1, 2, 3);
  }

  @Test
  void shouldKnowHowTheRatesWereSmoothed() {
    assertThat(describe("tone_time").smoothing()).isEqualTo(new SmoothingKernel(SmoothingKernel.Shape.GAUSS, 0.05));
    assertThat(SmoothingKernel.parse("none")).isEqualTo(SmoothingKernel.NONE);
  }

  /** Twelve trials on clocks that begin at 0, with a cue after 0.5 s and a column with the values 1 and 2. */
  private static List<String> events(String column, String settings) {
    AttributeTable trials = AttributeTable.ofRows(12)
        .with("task", IntStream.range(0, 12).mapToDouble(trial -> trial % 2 + 1).toArray())
        .with("start_time", new double[12])
        .with("cue", DoubleStream.generate(() -> 0.5).limit(12).toArray())
        .with(column, IntStream.range(0, 12).mapToDouble(trial -> trial % 2 + 1).toArray());
    String provenance = "{\"settings\": {\"align\": \"start_time\"" + settings + "}}";
    Session session = new Session(AttributeTable.ofRows(1), trials, List.of("a", "b"), new Timing(0, 0.02, 200), provenance);
    return TrialEvents.of(Path.of("session.h5"), session).stream().map(TrialEvents.Event::column).toList();
  }

  @Test
  void shouldTellEventsFromConditionsByTheirNames() {
    assertThat(events("choice", "")).containsExactly("start_time", "cue");
    assertThat(events("stimulusType", "")).containsExactly("start_time", "cue");
    assertThat(events("go_time", "")).containsExactly("start_time", "cue", "go_time");
    assertThat(events("choice_time", ", \"by\": \"choice_time\"")).containsExactly("start_time", "cue", "choice_time");
  }

  @Test
  void shouldTakeAColumnInDoubtForAnEventUnlessItDividesTheTrials() {
    assertThat(events("go", ", \"by\": \"side\"")).containsExactly("start_time", "cue", "go");
    assertThat(events("go", ", \"by\": \"side,go\"")).containsExactly("start_time", "cue");
  }

  /** Converted trials are in this order, too. */
  @Test
  void shouldGiveTheTimesOfSingleTrialsTaskByTask() {
    AttributeTable trials = AttributeTable.ofRows(5)
        .with("task", new double[] {2, 1, Double.NaN, 2, 1})
        .with("start_time", new double[] {10, 20, 30, 40, 50})
        .with("go", new double[] {10.1, 20.2, 30.3, 40.4, 50.5});
    Session session =
        new Session(
            AttributeTable.ofRows(1), trials, List.of("a", "b"), new Timing(0, 0.02, 200), "{\"settings\": {\"align\": \"start_time\"}}");
    List<Long> times = new ArrayList<>();
    TrialEvents.of(Path.of("session.h5"), session, candidate -> {
      if (candidate.column().equals("go")) {
        Arrays.stream(candidate.timesMs()).mapToObj(Math::round).forEach(times::add);
      }
      return true;
    });
    assertThat(times).containsExactly(200L, 500L, 100L, 400L);
  }

  @Test
  void shouldKeepTheEventsThatWereChosen() {
    assertThat(events("choice", ", \"events\": \"choice\"")).containsExactly("choice");
  }
}
