package io.entrain.job.convert;

import static io.entrain.job.SyntheticSessions.TUNED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.entrain.ConversionResult;
import io.entrain.ConvertOptions;
import io.entrain.Entrain;
import io.entrain.comparison.SessionTrials;
import io.entrain.comparison.SpikeTrains;
import io.entrain.files.Directories;
import io.entrain.hdf5.Hdf5File;
import io.entrain.job.SyntheticSessions;
import io.entrain.job.Warning;
import io.entrain.recordings.ConvertedRecording;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Conversions of several sources: as sessions, and as the parts of one session. */
class PooledConversionTest {
  private final Path folder;
  private final Path target;
  private final SyntheticSessions data;

  PooledConversionTest(@TempDir Path folder) {
    this.folder = folder;
    target = folder.resolve("converted.h5");
    data = new SyntheticSessions(folder);
  }

  private static ConvertOptions bySide() {
    return ConvertOptions.defaults().by("side").folds(3);
  }

  /** The rate of a neuron over time. */
  private static double[] rates(ConversionResult result, String dataset, int task, int neuron) {
    try (Hdf5File file = Hdf5File.open(result.file())) {
      return Arrays.stream(file.array(float[][][].class, dataset, -1, -1, -1)[task]).mapToDouble(row -> row[neuron]).toArray();
    }
  }

  private static List<SessionTrials> sessions(ConversionResult result) {
    return SessionTrials.of(result.file(), ConvertedRecording.session(result.file()).orElseThrow());
  }

  private static String warnings(ConversionResult result) {
    return result.warnings().stream().map(Warning::message).collect(Collectors.joining("\n"));
  }

  @Test
  void shouldGiveEachUnitTheRatesFoldsAndSpikesOfItsOwnSession() {
    ConversionResult pooled =
        data.pooled(bySide(), data.session("a", 3, 14, TUNED, "0.5", "1"), data.session("b", 2, 20, TUNED, "1.0", "0.50"));
    ConversionResult alone = data.alone("b", bySide());
    assertThat(pooled.tasks()).containsExactly("side=0.5", "side=1");
    assertThat(pooled.neurons().groups("id").keySet()).containsExactly("a/0", "a/1", "a/2", "b/0", "b/1");
    assertThat(pooled.neurons().text("animal", 4)).isEqualTo("mouse-b");
    for (String dataset : List.of("rates", "fold2/rates", "fold2/held_out")) {
      assertThat(rates(pooled, dataset, 1, 4)).containsExactly(rates(alone, dataset, 1, 1));
    }
    assertThat(sessions(pooled).getLast().read()).usingRecursiveComparison().isEqualTo(sessions(alone).getFirst().read());
    assertThat(Directories.names(folder)).noneMatch(name -> name.startsWith("."));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldReadOnlyTheChosenFoldsOfASession(boolean binned) {
    String[] rows = {data.session("a", 2, 9, TUNED, "left"), data.session("b", 2, 9, TUNED, "left")};
    ConvertOptions options = bySide();
    if (binned) {
      List<String> counts = IntStream.range(0, 9 * 5 * 2)
          .mapToObj(i -> "%d,%s,%d,%d".formatted(i / 10 + 1, i / 2 % 5 / 10.0, i % 2, i * i % 7)).toList();
      List.of("a", "b").forEach(name -> data.table(name, "trial,time,unit,count", counts));
      options = options.bin(0.1);
    }
    SessionTrials session = sessions(data.pooled(options, rows)).getLast();
    SpikeTrains all = session.read();
    assertThat(all.binned()).isEqualTo(binned);
    assertThat(session.inFold(2).trials()).hasSize(3);
    assertThat(session.inFold(2)).usingRecursiveComparison().isEqualTo(all.inFold(2));
    assertThat(session.withoutFold(2)).usingRecursiveComparison().isEqualTo(all.withoutFold(2));
    assertThat(session.outline()).usingRecursiveComparison().ignoringFieldsMatchingRegexes("trials.*(timesMs|neurons|counts)")
        .isEqualTo(all);
    assertThat(session.outline().trials()).allMatch(trial -> trial.neurons().length == 0);
  }

  @Test
  void shouldWriteTheSameFileAgain() throws IOException {
    String[] rows = IntStream.range(0, 6).mapToObj(i -> data.session("s" + i, 2, 6, TUNED, "left")).toArray(String[]::new);
    byte[] first = Files.readAllBytes(data.pooled(bySide(), rows).file());
    assertThat(data.pooled(bySide(), rows).file()).hasBinaryContent(first);
  }

  @Test
  void shouldImputeAMissingConditionAndSaySo() {
    ConversionResult pooled =
        data.pooled(bySide(), data.session("a", 2, 12, TUNED, "left", "right"), data.session("b", 2, 9, TUNED, "right"));
    assertThat(warnings(pooled)).contains("missing-conditions: some sessions lack side=left (b)");
    assertThat(rates(pooled, "rates", 0, 3)).containsExactly(rates(data.alone("b", bySide()), "rates", 0, 1));
    assertThat(rates(pooled, "fold1/held_out", 0, 3)).containsOnly(Double.NaN);
    assertThat(sessions(pooled).getLast().read().trials()).hasSize(9).allMatch(trial -> trial.task() == 1);
  }

  @Test
  void shouldLeaveOutAnEmptySessionButRefuseOneThatLacksAColumn() {
    String[] rows = {data.session("a", 2, 9, TUNED, "left"), data.session("b", 3, 9, TUNED, "left")};
    ConversionResult pooled = data.pooled(bySide().keepUnits("animal == \"mouse-b\""), rows);
    assertThat(warnings(pooled)).containsPattern("left-out-session: no unit is left.*\\(session a\\)");
    assertThat(pooled.trials()).isEqualTo(9);
    assertThat(sessions(pooled).getFirst().read().neurons()).isEqualTo(3);
    assertThatThrownBy(() -> data.pooled(bySide().keepUnits("rate > 999"), rows)).hasMessageStartingWith("no session is left");
    data.table("b-trials", "start_time,stop_time,choice", SyntheticSessions.trials(9, "left"));
    assertThatThrownBy(() -> data.pooled(bySide(), rows)).hasMessageContainingAll("b.csv: session b: ", "no such column", "choice");
  }

  @Test
  void shouldEndTheDefaultWindowWithTheShortestTrialOfAllSessions() {
    String[] rows = {data.session("a", 2, 9, TUNED, "left"), data.session("b", 2, 9, TUNED, "left")};
    data.table("b-trials", "start_time,stop_time,side", List.of("1,1.3,left", "2,2.5,left", "3,3.5,left"));
    assertThat(rates(data.pooled(bySide(), rows), "rates", 0, 1))
        .containsExactly(rates(data.alone("a", bySide().window(0, 0.3)), "rates", 0, 1));
  }

  /** The units of the sessions alternate, and fire too little for their silence to show a gap. */
  @Test
  void shouldTakeTheSessionsOfOneFileFromItsColumns() {
    List<String> spikes = new ArrayList<>();
    List<String> trials = new ArrayList<>();
    for (int trial = 0; trial < 48; trial++) {
      int session = trial / 12;
      trials.add(trial + "," + (trial + 0.5) + ",left," + session + ".0");
      spikes.add(trial % 2 * 4 + session + "," + (trial + 0.1 + trial * 0.0037) + "," + session);
    }
    ConvertOptions options = bySide().trials(data.table("trials", "start_time,stop_time,side,session", trials));
    ConversionResult pooled = Entrain.convert(data.table("spikes", "unit,time,session", spikes), target, options);
    assertThat(pooled.neurons().numbers("rate")).containsOnly(1);
    assertThat(pooled.neurons().numbers("id")).containsExactly(0, 1, 2, 3, 4, 5, 6, 7);
    assertThat(sessions(pooled).get(1).part().neurons()).containsExactly(1, 5);
    assertThat(sessions(pooled).get(1).read().trials().get(1).neurons()).containsExactly(1);
    try (Hdf5File file = Hdf5File.open(target)) {
      assertThat(file.exists("spikes")).as("a second copy").isFalse();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "spike_time", "# sorted by hand"})
  void shouldJoinAFileForEachUnit(String header) {
    data.session("a", 3, 9, TUNED, "left");
    List<String> all = SyntheticSessions.spikes("a".hashCode(), 3, 9, TUNED, "left");
    List<Path> files = IntStream.range(0, 4)
        .mapToObj(
            unit -> data.table("cell" + unit, header, all.stream().filter(s -> s.startsWith(unit + ",")).map(s -> s.substring(2)).toList()))
        .toList();
    ConvertOptions options = bySide().trials(folder.resolve("a-trials.csv"));
    assertThatThrownBy(() -> Entrain.convert(files, target, options)).hasMessageContainingAll("simultaneous", "separate sessions");
    ConversionResult joined = Entrain.convert(files, target, options.simultaneous());
    assertThat(joined.neurons().groups("id").keySet()).containsExactly("cell0", "cell1", "cell2");
    assertThat(SpikeTrains.read(target)).usingRecursiveComparison().isEqualTo(SpikeTrains.read(data.alone("a", bySide()).file()));
  }

  @Test
  void shouldJoinProbesWhoseSpikesAreListedByTrial() {
    Path early = data.table("early", "unit,trial,time", List.of("1,1,0.111", "2,1,0.05", "1,2,0.011", "1,3,0.013"));
    Path late = data.table("late", "unit,trial,time", List.of("1,1,1.913", "1,2,0.517", "2,2,0.031", "1,3,0.219"));
    ConversionResult joined = Entrain.convert(List.of(early, late), target, ConvertOptions.defaults().simultaneous().window(0, 2));
    assertThat(joined.neurons().groups("id").keySet()).containsExactly("early-1", "early-2", "late-1", "late-2");
    SpikeTrains.Trial second = SpikeTrains.read(target).trials().get(1);
    assertThat(second.neurons()).containsExactly(0, 3, 2);
    assertThat(second.timesMs()).containsExactly(new double[] {11, 31, 517}, within(0.01));
  }

  @Test
  void shouldTakeRowsWithOneSessionAsSimultaneous() {
    Stream.of("a", "b", "c").forEach(name -> data.session(name, 2, 9, TUNED, "left"));
    List<String> rows = List.of("a.csv,a-trials.csv,day1,V1", "b.csv,,day1,LGN", "c.csv,c-trials.csv,day2,V1");
    ConversionResult pooled = Entrain.convertSessions(data.table("probes", "source,trials,session,area", rows), target, bySide());
    assertThat(sessions(pooled)).extracting(session -> session.read().neurons()).containsExactly(4, 2);
    assertThat(pooled.neurons().groups("area").get("LGN")).containsExactly(2, 3);
    assertThat(pooled.neurons().text("id", 3)).isEqualTo("day1/b-1");
  }

  @Test
  void shouldNeverReplaceARecording() throws IOException {
    Stream.of("a", "b").forEach(name -> data.session(name, 2, 9, TUNED, "left"));
    Path first = folder.resolve("a.csv");
    Path last = folder.resolve("b.csv");
    byte[] before = Files.readAllBytes(last);
    assertThatThrownBy(() -> Entrain.convert(first, last, ConvertOptions.defaults())).hasMessageContaining("is not replaced");
    assertThat(last).hasBinaryContent(before);
    assertThatThrownBy(() -> Entrain.convert(List.of(first, first), target, ConvertOptions.defaults())).hasMessageContaining("given twice");
  }
}
