package io.entrain.recordings.signal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.files.Json;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.recordings.ConvertedRecording.Timing;
import io.entrain.recordings.SignalKind;
import io.entrain.recordings.SignalLayout;
import io.entrain.recordings.SignalLayout.Reading;
import io.entrain.recordings.SignalLayout.Signal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NewSignalReaderTest {
  private static final Timing TIMING = new Timing(0, 0.02, 20);

  @TempDir
  Path folder;

  /** The values at 0.05, 0.1 and 0.35 s. The network has learned values from 0 to 350. */
  private float[] read(SignalKind kind, double largestSize, String table) throws IOException {
    SignalLayout layout = new SignalLayout(
        List.of(new Signal("s", kind == SignalKind.EVENTS, List.of("x"))), TIMING, Map.of("s", new Reading(kind, largestSize)));
    float[] learned = new float[layout.steps()];
    Arrays.fill(learned, 0, 10, 350);
    SignalLayout stored = Json.readExact(Json.exactText(layout), SignalLayout.class);
    float[] values = new NewSignalReader(stored, List.of(learned)).read(List.of("s=" + Files.writeString(folder.resolve("new.csv"), table)))
        .values().iterator().next();
    return new float[] {values[SignalLayout.step(0.05)], values[SignalLayout.step(0.1)], values[SignalLayout.step(0.35)]};
  }

  @Test
  void shouldReadTheSameRowsAsTheKindThatWasLearned() throws IOException {
    String table = "time,x\n0,2\n0.1,4\n";
    assertThat(read(SignalKind.HELD, 0, table)).containsExactly(2, 4, 4);
    assertThat(read(SignalKind.EVENTS, 5, table)).containsExactly(0, 4, 0);
    assertThatThrownBy(() -> read(SignalKind.SMOOTH, 0, table)).hasMessageContaining("does not cover");
  }

  @Test
  void shouldReadIntervalsInEachOfTheirForms() throws IOException {
    for (String table : List.of("start_time,stop_time\n0.1,0.3\n", "time,x\n0.1,1\n0.3,-1\n", "time,x\n0,0\n0.1,1\n0.3,0\n")) {
      assertThat(read(SignalKind.INTERVALS, 0, table)).containsExactly(0, 1, 0);
    }
    assertThat(read(SignalKind.INTERVALS, 0, "start_time,stop_time\n")).containsExactly(0, 0, 0);
    assertThat(read(SignalKind.HELD, 0, "start_time,stop_time,x\n0.1,0.3,7\n")).containsExactly(0, 7, 0);
  }

  @Test
  void shouldMoveAnAngleIntoTheLearnedTurn() throws IOException {
    assertThat(read(SignalKind.DEGREES, 0, "time,x\n0,-90\n0.4,-90\n")).containsExactly(270, 270, 270);
    assertThatThrownBy(() -> read(SignalKind.DEGREES, 0, "time,x_rad\n0,1\n0.4,1\n")).hasMessageContaining("has an angle in radians");
  }

  @Test
  void shouldRefuseWhatTheNetworkHasNotLearned() {
    assertThatThrownBy(() -> read(SignalKind.EVENTS, 5, "time\n0.1\n")).hasMessageContaining("needs a column of numbers");
    assertThatThrownBy(() -> read(SignalKind.EVENTS, 0, "time,x\n0.1,4\n")).hasMessageContaining("without sizes");
    assertThatThrownBy(() -> read(SignalKind.SMOOTH, 0, "time\n0.1\n")).hasMessageContaining("has learned a smooth series");
  }

  @Test
  void shouldRefuseEventsAndIntervalsOutsideTheTrial() throws IOException {
    assertThatThrownBy(() -> read(SignalKind.EVENTS, 0, "time\n5.1\n")).hasMessageContainingAll("only outside", "from 0 s to 0.4 s");
    assertThatThrownBy(() -> read(SignalKind.EVENTS, 0, "time\n0\n100\n")).hasMessageContainingAll("far outside", "_ms");
    assertThatThrownBy(() -> read(SignalKind.INTERVALS, 0, "start_time,stop_time\n5.1,5.2\n")).hasMessageContaining("only outside");
    assertThat(read(SignalKind.EVENTS, 0, "time_ms\n100\n1500\n")).containsExactly(0, 1, 0);
    assertThat(read(SignalKind.EVENTS, 0, "time\n")).containsExactly(0, 0, 0);
  }

  @Test
  void shouldSayThatANewSignalHasOneTrialAndOneClock() {
    assertThatThrownBy(() -> read(SignalKind.EVENTS, 0, "time_from_cue\n0.1\n")).hasMessageContaining("in a column called time");
    assertThatThrownBy(() -> read(SignalKind.EVENTS, 0, "trial,time\n1,0.1\n")).hasMessageContaining("remove the column");
  }

  @Test
  void shouldReadOnePairAsAnInterval() {
    new Hdf5Writer(FileHeader.current("")).doubles("d", new double[] {0.1, 0.2}, 1, 2).write(folder.resolve("new.h5"));
    SignalLayout layout =
        new SignalLayout(List.of(new Signal("s", false, List.of("s"))), TIMING, Map.of("s", new Reading(SignalKind.INTERVALS, 0)));
    float[] expected = new float[layout.steps()];
    Arrays.fill(expected, SignalLayout.step(0.1), SignalLayout.step(0.2), 1);
    assertThat(new NewSignalReader(layout, List.of()).read(List.of("s=" + folder.resolve("new.h5"))).get(0)).isEqualTo(expected);
  }

  @Test
  void shouldKnowTheKindsOfSignalsThatWereStoredWithoutThem() {
    String signals = Json.exactText(List.of(new Signal("hand", false, List.of("x")), new Signal("clicks", true, List.of("left"))));
    SignalLayout layout = Json.readExact("{\"signals\":" + signals + ",\"timing\":" + Json.exactText(TIMING) + "}", SignalLayout.class);
    assertThat(List.of(layout.reading(0), layout.reading(1)))
        .containsExactly(new Reading(SignalKind.SMOOTH, 0), new Reading(SignalKind.EVENTS, 0));
  }
}
