package io.entrain.job.convert;

import static io.entrain.job.SyntheticSessions.TUNED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.ConversionResult;
import io.entrain.ConvertOptions;
import io.entrain.Entrain;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.job.SyntheticSessions;
import io.entrain.job.Warning;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.TrialEvents;
import io.entrain.recordings.conversion.RecordingIdentity;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sources that differ in their options, contradict each other, or are blocks or copies of each other. */
class SeveralSourcesIT {
  private static final int TRIALS = 12;

  private final Path folder;
  private final Path target;
  private final SyntheticSessions data;
  private final ConvertOptions options = ConvertOptions.defaults().by("side").window(0, 0.4).smooth("none");
  private final double[] ratesHz;

  SeveralSourcesIT(@TempDir Path folder) {
    this.folder = folder;
    target = folder.resolve("study.h5");
    data = new SyntheticSessions(folder);
    ratesHz =
        data.pooled(options, data.session("a", 3, TRIALS, TUNED, "left", "right"), data.session("b", 3, TRIALS, TUNED, "right", "left"))
            .neurons().numbers("rate");
  }

  private List<String> rows(String name) throws IOException {
    return Files.readAllLines(folder.resolve(name + ".csv")).stream().skip(1).toList();
  }

  private static double time(String spike) {
    return Double.parseDouble(spike.substring(2));
  }

  private ConversionResult pool(String header, String... rows) {
    return Entrain.convertSessions(data.table("sessions", header, List.of(rows)), target, options);
  }

  private static String warnings(ConversionResult result) {
    return result.warnings().stream().map(Warning::message).collect(Collectors.joining("\n"));
  }

  /** Saves a session as numbers of samples. {@code statedHz}: the rate that the file states; 0: none. */
  private void sample(String name, double hz, double statedHz) throws IOException {
    new Hdf5Writer(FileHeader.current("")).doubles("spike_times", rows(name).stream().mapToDouble(s -> Math.floor(hz * time(s))).toArray())
        .ints("spike_clusters", rows(name).stream().mapToInt(spike -> spike.charAt(0)).toArray())
        .doubles("sampling_rate", new double[] {statedHz}).write(folder.resolve(name + ".h5"));
  }

  @Test
  void shouldApplyACommonOptionOnlyWhereNothingElseIsStated() throws IOException {
    sample("a", 30_000, 30_000);
    sample("b", 25_000, 0);
    options.samplingRate(25_000);
    for (String first : List.of("a.h5", "a.csv")) {
      ConversionResult result = pool("source,trials", first + ",a-trials.csv", "b.h5,b-trials.csv");
      assertThat(result.neurons().numbers("rate")).containsExactly(ratesHz);
      assertThat(warnings(result)).contains("does not apply to " + first);
    }
  }

  @Test
  void shouldApplyACommonDatasetOnlyToTheSourcesThatHaveIt() throws IOException {
    sample("b", 30_000, 30_000);
    options.dataset("spike_times");
    ConversionResult result = pool("source,trials", "a.csv,a-trials.csv", "b.h5,b-trials.csv");
    assertThat(result.neurons().numbers("rate")).containsExactly(ratesHz);
    assertThat(warnings(result)).contains("does not apply to a.csv");
  }

  @Test
  void shouldLetAnOptionCorrectAllSourcesAndSaySo() throws IOException {
    sample("a", 25_000, 30_000);
    sample("b", 25_000, 30_000);
    options.samplingRate(25_000);
    ConversionResult result = pool("source,trials", "a.h5,a-trials.csv", "b.h5,b-trials.csv");
    assertThat(result.neurons().numbers("rate")).containsExactly(ratesHz);
    assertThat(warnings(result)).contains("overrides the file, which has 30000 Hz");
  }

  @Test
  void shouldFindTheEventsOfSessionsWithDifferentUnitsOfTime() throws IOException {
    Files.createDirectory(folder.resolve("ms"));
    data.table("ms/b", "unit,time", rows("b").stream().map(spike -> spike.substring(0, 2) + 1000 * time(spike)).toList());
    data.table("s", "start_time,go_time,side", IntStream.range(0, TRIALS).mapToObj(i -> i + "," + i + ".2,left").toList());
    data.table("ms/t", "start_time,go_time,side", IntStream.range(0, TRIALS).mapToObj(i -> i + "000," + i + "200,left").toList());
    ConversionResult result = pool("source,trials,Time unit,offset", "a.csv,s.csv,,0", "ms\\b.csv,ms\\t.csv,ms,1");
    assertThat(result.neurons().numbers("rate")).containsExactly(ratesHz);
    assertThat(warnings(result)).contains("only describe the units: offset.");
    assertThat(TrialEvents.of(target, session()).getLast().meanMs()).isBetween(199.9, 200.1);
    assertThatThrownBy(() -> pool("source,clock_offset", "a.csv,0", "b.csv,7"))
        .hasMessageContaining("row 2: clock_offset: '7' must be a time");
  }

  @Test
  void shouldRefuseAnimalsWithOneSessionNumberUntilBothColumnsNameIt() throws IOException {
    for (String name : List.of("a", "b")) {
      data.table(
          name + "-long", "unit,time,trial,side",
          rows(name).stream()
              .map(s -> "%s,%s,%d,%d".formatted(s.charAt(0), time(s) % 1, (int) time(s), ((int) time(s) + name.charAt(0)) % 2)).toList());
    }
    Supplier<ConversionResult> study = () -> pool("source,animal,session", "a-long.csv,m1,1", "b-long.csv,m2,1");
    assertThatThrownBy(study::get).hasMessageContainingAll("cannot be one session: in trial 1, side is", " animal,session");
    options.sessionId("animal", "session");
    assertThat(study.get().neurons().groups("session")).containsOnlyKeys("m1-1", "m2-1");
  }

  @Test
  void shouldJoinThePartsOfATableAsBlocks() throws IOException {
    List<String> all = rows("a");
    List<Path> parts =
        List.of(data.table("1", "unit,time", all.subList(0, 200)), data.table("2", "unit,time", all.subList(200, all.size())));
    assertThatThrownBy(() -> Entrain.convert(parts, target, ConvertOptions.defaults().simultaneous())).hasMessageContaining("blocks");
    options.blocks().trials(folder.resolve("a-trials.csv"));
    assertThat(Entrain.convert(parts, target, options).neurons().numbers("rate")).containsExactly(Arrays.copyOf(ratesHz, 3));
    assertThatThrownBy(() -> pool("source", "a.csv", "b.csv")).hasMessageContaining("each needs its own trials");
  }

  private Path joined(String suffix, String header) throws IOException {
    return data.table(
        "both" + suffix, header + ",run",
        Stream.concat(rows("a" + suffix).stream().map(row -> row + ",1"), rows("b" + suffix).stream().map(row -> row + ",2")).toList());
  }

  @Test
  void shouldAverageBlocksWithTheirOwnClocksInOneFileOrInSeveral() throws IOException {
    double[] meansHz = IntStream.range(0, 3).mapToDouble(unit -> (ratesHz[unit] + ratesHz[unit + 3]) / 2).toArray();
    options.trials(joined("-trials", "start_time,stop_time,side")).unitId("unit");
    ConversionResult inOne = Entrain.convert(joined("", "unit,time"), target, options);
    options.blocks();
    for (ConversionResult result : List.of(inOne, pool("source,trials", "a.csv,a-trials.csv", "b.csv,b-trials.csv"))) {
      assertThat(result.trials()).isEqualTo(2 * TRIALS);
      assertThat(result.neurons().numbers("rate")).containsExactly(meansHz, Offset.offset(0.002));
    }
  }

  @Test
  void shouldNotCutOneSessionAtTheTrialsOfAll() throws IOException {
    options.trials(joined("-trials", "start_time,stop_time,side")).by();
    Supplier<ConversionResult> first = () -> Entrain.convert(folder.resolve("a.csv"), target, options);
    assertThatThrownBy(first::get).hasMessageContainingAll("overlap in time", "takes one session");
    options.keepTrials("run == '1'");
    assertThat(first.get().trials()).isEqualTo(TRIALS);
    List<String> twice = Collections.nCopies(2, rows("a-trials")).stream().flatMap(List::stream).toList();
    options.trials(data.table("twice", "start_time,stop_time,side", twice)).keepTrials("start_time >= 0");
    assertThatThrownBy(first::get).hasMessageContaining("begin anew at 0 s");
    options.sessionId("none");
    assertThatThrownBy(first::get).hasMessageContaining("one trial is listed twice");
  }

  @Test
  void shouldListTheTrialsOfAnUnknownSession() {
    List<String> trials = new ArrayList<>(
        Stream.of("a", "b").flatMap(
            session -> SyntheticSessions.trials(TRIALS, "left", "right").stream().map(trial -> trial + "," + session)).toList());
    trials.set(14, trials.get(14) + "b");
    options.trials(data.table("all", "start_time,stop_time,side,session", trials));
    assertThat(Entrain.convert(List.of(folder.resolve("a.csv"), folder.resolve("b.csv")), target, options).warnings())
        .anyMatch(
            each -> each.message().contains("1 of the 24 rows in the table of trials are dropped")
                && each.message().contains("'bb': rows 15"));
  }

  @Test
  void shouldRefuseAMisspeltDatasetIfAnotherRowNamesAnArray() {
    for (int seed = 0; seed < 2; seed++) {
      new Hdf5Writer(FileHeader.current("")).array("counts", new KnownBins(seed).counts).array("good", new KnownBins(seed + 2).counts)
          .write(folder.resolve(seed + ".h5"));
    }
    ConvertOptions binned = ConvertOptions.defaults().sourceBin(KnownBins.BIN_S).axes("trial,time,unit").values("counts");
    Path misspelt = data.table("sessions", "source,dataset", List.of("0.h5,good", "1.h5,godo"));
    assertThatThrownBy(() -> Entrain.convertSessions(misspelt, target, binned)).hasMessageContaining("no array godo");
    Path studies = data.table("sessions", "source,dataset", List.of("0.h5,first study", "1.h5,second study"));
    assertThat(Entrain.convertSessions(studies, target, binned).neurons().rows()).isEqualTo(2 * KnownBins.UNITS);
  }

  @Test
  void shouldApplyTheKindOfValuesOnlyToTheSourcesWithBins() throws IOException {
    SplittableRandom random = new SplittableRandom(1);
    Path spikes = data.table("spikes", "unit,time,amplitude", rows("a").stream().map(row -> row + "," + random.nextDouble()).toList());
    Path bins =
        data.table("bins", "unit,time,y", IntStream.range(0, 480).mapToObj(i -> i % 2 + "," + (i - i % 2) / 40.0 + "," + i % 3).toList());
    Path table = data.table("sessions", "source,trials", List.of(spikes + ",a-trials.csv", bins + ",a-trials.csv"));
    assertThat(Entrain.convertSessions(table, target, options.values("counts")).neurons().rows()).isEqualTo(5);
  }

  @Test
  void shouldLeaveOutACopyInAnotherFormat() throws IOException {
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(folder.resolve("copy.csv.gz")))) {
      Files.copy(folder.resolve("a.csv"), out);
    }
    ConversionResult result = pool("source,trials", "a.csv,a-trials.csv", "copy.csv.gz,a-trials.csv");
    assertThat(result.neurons().rows()).isEqualTo(3);
    assertThat(warnings(result)).contains("it is a copy of session a").doesNotContain("simultaneous");
    assertThatThrownBy(() -> pool("source,session", "a.csv,1", "copy.csv.gz,1")).hasMessageContaining("is a copy of a");
  }

  @Test
  void shouldMatchSpellingsInFiltersButAskAboutOtherLabels() {
    Supplier<ConversionResult> study = () -> pool("source,trials,session", "a.csv,a-trials.csv,3.1", "b.csv,b-trials.csv,3.10");
    data.session("b", 3, TRIALS, TUNED, "Right", "left");
    options.keepTrials("side != 'right'");
    assertThat(study.get().tasks()).containsExactly("side=left");
    assertThat(study.get().neurons().matching("", "session == '3.10'")).containsExactly(false, false, false, true, true, true);
    data.session("b", 3, TRIALS, TUNED, "R", "L");
    assertThatThrownBy(study::get).hasMessageContainingAll("no condition in common", "3.10 has 'side=L', 'side=R'");
    options.imputeConditions();
    assertThat(study.get().tasks()).hasSize(3);
  }

  @Test
  void shouldRefuseASessionWithoutTrialsAndSpikesWithoutAUnit() throws IOException {
    options.by();
    assertThatThrownBy(() -> pool("source,trials", "a.csv,a-trials.csv", "b.csv,")).hasMessageStartingWith("session b: has no trials");
    data.table("a", "unit,time", rows("a").stream().map(row -> row.replaceFirst("^2", "")).toList());
    assertThatThrownBy(() -> data.alone("a", options)).hasMessageContainingAll("some spikes have no unit", "id != ''");
    assertThat(data.alone("a", options.keepUnits("id != ''")).neurons().rows()).isEqualTo(2);
  }

  private ConvertedRecording.Session session() {
    return ConvertedRecording.session(target).orElseThrow();
  }

  /** {@code earlier}: whether the learned recording is one of release 0.6.0, which lacks the checksums. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldKnowARecordingWhateverItsSmoothing(boolean earlier) {
    ConvertedRecording.Session first = session();
    ConvertedRecording.Session learned = new ConvertedRecording.Session(
        first.neurons(), first.trials(), first.tasks(), first.timing(),
        first.provenance().replace("_checksum", earlier ? "" : "_checksum"));
    Predicate<String> isSameWith = animal -> {
      data.pooled(options, "a.csv,a-trials.csv,mouse-a", "b.csv,b-trials.csv," + animal);
      return RecordingIdentity.areSame(learned, session());
    };
    options.smooth("30ms");
    assertThat(isSameWith).accepts("mouse-b").rejects("mouse-c");
    assertThat(RecordingIdentity.differenceOfTables(learned, session())).contains("the animal of neuron 4 is 'mouse-c', and was 'mouse-b'");
    options.clockOffset(0.08);
    assertThat(isSameWith).rejects("mouse-b");
  }
}
