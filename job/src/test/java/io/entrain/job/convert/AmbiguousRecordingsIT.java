package io.entrain.job.convert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.entrain.ConversionResult;
import io.entrain.ConvertOptions;
import io.entrain.Entrain;
import io.entrain.attributes.AttributeTable;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.job.SyntheticSessions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Recordings as laboratories store them, which must give the right units and rates, or a refusal that names the remedy. */
class AmbiguousRecordingsIT {
  private static final int TRIALS = 60;

  /** Six units that fire at 15 Hz. */
  private static final List<String> SPIKES = SyntheticSessions.spikes(1, 6, TRIALS, (_, _, _) -> 15, "left");

  private final Path folder;
  private final SyntheticSessions data;
  private final ConvertOptions options;

  AmbiguousRecordingsIT(@TempDir Path folder) {
    this.folder = folder;
    data = new SyntheticSessions(folder);
    options = ConvertOptions.defaults().trials(data.table("trials", "start_time,stop_time,side", SyntheticSessions.trials(TRIALS, "left")));
  }

  private static int unit(String spike) {
    return spike.charAt(0) - '0';
  }

  private static double time(String spike) {
    return Double.parseDouble(spike.substring(2));
  }

  private Path spikes(String header, UnaryOperator<String> row) {
    return data.table("spikes", header, SPIKES.stream().map(row).toList());
  }

  private ConversionResult convert(Path source) {
    return Entrain.convert(source, folder.resolve("converted.h5"), options);
  }

  /** Asserts that a column raises a question, and that the six units stay if the user says so. */
  private void assertAsksBeforeKeepingSixUnits(Path source, String otherReading) {
    assertThatThrownBy(() -> convert(source)).hasMessageContainingAll("--unit-id unit gives 6 units", otherReading);
    options.unitId("unit");
    assertSixUnits(source);
    options.unitId();
  }

  private AttributeTable assertSixUnits(Path source) {
    AttributeTable units = convert(source).neurons();
    assertThat(units.numbers("rate")).containsExactly(new double[] {15, 15, 15, 15, 15, 15}, within(2.5));
    return units;
  }

  @ParameterizedTest
  @ValueSource(strings = {"probe", "Tetrode", "shank_id"})
  void shouldTellApartTheUnitsThatAreNumberedInEachGroup(String group) {
    AttributeTable units = assertSixUnits(spikes(group + ",cluster_id,spike_time", s -> unit(s) / 2 + "," + unit(s) % 2 + "," + time(s)));
    assertThat(units.text("id", 5)).isEqualTo("2-1");
    assertThat(units.numbers(group)).containsExactly(0, 0, 1, 1, 2, 2);
  }

  @Test
  void shouldDoTheSameWithArrays() {
    Path file = folder.resolve("spikes.h5");
    new Hdf5Writer(FileHeader.current("")).doubles("spike_times", SPIKES.stream().mapToDouble(AmbiguousRecordingsIT::time).toArray())
        .ints("spike_clusters", SPIKES.stream().mapToInt(spike -> unit(spike) % 2).toArray())
        .ints("spike_tetrodes", SPIKES.stream().mapToInt(spike -> unit(spike) / 2).toArray()).write(file);
    assertSixUnits(file);
  }

  @Test
  void shouldListTheReadingsIfUnitsMayBeNumberedOnEachChannel() {
    Path file = spikes("Channel,Unit,Timestamp", spike -> unit(spike) / 2 + "," + unit(spike) % 2 + "," + time(spike));
    assertThatThrownBy(() -> convert(file)).hasMessageContainingAll(" Channel,Unit gives 6 units", " Unit gives 2 units");
    options.unitId("channel", "unit");
    assertSixUnits(file);
    options.unitId("wire", "unit");
    assertThatThrownBy(() -> convert(file)).hasMessageContaining("wire: must be a column with a value for each spike; these are Channel");
  }

  @Test
  void shouldAskAboutAPeakChannelThatVariesAlongAProbe() {
    SplittableRandom random = new SplittableRandom(1);
    assertAsksBeforeKeepingSixUnits(
        spikes("channel,unit,time", spike -> unit(spike) + random.nextInt(3) + "," + spike), " channel,unit gives 18 units");
  }

  @Test
  void shouldAskAboutAPeakChannelThatVariesWithinATetrode() {
    SplittableRandom random = new SplittableRandom(1);
    assertAsksBeforeKeepingSixUnits(
        spikes("channel,unit,time", spike -> random.nextInt(4) + "," + unit(spike) + "," + Math.floor(1000 * time(spike)) * 0.00101),
        " channel,unit gives 24 units");
  }

  @Test
  void shouldTellApartTheUnitsOfSessionsWithTheirOwnClocks() {
    List<String> trials = Stream.of("a", "b").flatMap(session -> SyntheticSessions.trials(TRIALS, session).stream()).toList();
    options.trials(data.table("trials", "start_time,stop_time,session", trials));
    AttributeTable units = assertSixUnits(spikes("Session,unit,time", s -> (unit(s) < 3 ? "a," : "b,") + unit(s) % 3 + "," + time(s)));
    assertThat(units.groups("session").get("b")).containsExactly(3, 4, 5);
  }

  @Test
  void shouldAskWhetherUnitsAreTrackedAcrossSessions() {
    Path tracked = spikes("session,unit,time", spike -> (time(spike) < 30 ? "a," : "b,") + spike);
    assertAsksBeforeKeepingSixUnits(tracked, " session,unit --drop-silence gives 12 units");
    Path both = spikes("session,channel,unit,time", s -> (time(s) < 30 ? "a," : "b,") + unit(s) / 2 + "," + unit(s) % 2 + "," + time(s));
    assertThatThrownBy(() -> convert(both))
        .hasMessageContainingAll(" session,channel,unit --drop-silence gives 12 units", " channel,unit gives 6 units");
  }

  @Test
  void shouldAskWhetherUnitsAreTheSameAfterADrug() {
    List<String> spikes = SyntheticSessions.spikes(1, 6, TRIALS, (_, _, _) -> 40, "left").stream()
        .filter(spike -> Math.floorMod(spike.hashCode(), 6) <= (time(spike) < 30 ? unit(spike) : 5 - unit(spike)))
        .map(spike -> (time(spike) < 30 ? "baseline," : "muscimol,") + spike).toList();
    Path file = data.table("spikes", "epoch,unit,time", spikes);

    assertThatThrownBy(() -> convert(file)).hasMessageContainingAll(" unit gives 6 units", " epoch,unit --drop-silence gives 12 units");
    options.unitId("unit");
    assertThat(convert(file).neurons().rows()).isEqualTo(6);
  }

  @Test
  void shouldAskAboutRandomLabelsOfSpikes() {
    SplittableRandom random = new SplittableRandom(1);
    Path file = spikes("shape,unit,time", spike -> (random.nextBoolean() ? "narrow," : "wide,") + spike);
    assertAsksBeforeKeepingSixUnits(file, " shape,unit gives 12 units");
  }

  @Test
  void shouldAskIfEachUnitHasItsOwnSharesOfTheValuesOfAColumn() {
    List<String> spikes = SPIKES.stream().filter(spike -> unit(spike) % 2 == 0 || spike.hashCode() % 3 == 0)
        .sorted(Comparator.comparingDouble(AmbiguousRecordingsIT::time))
        .map(spike -> (unit(spike) < 3 ? "left," : "right,") + unit(spike) % 3 + "," + time(spike)).toList();
    assertThatThrownBy(() -> convert(data.table("spikes", "array,unit,time", spikes))).hasMessageContaining(" array,unit gives 6 units");
  }

  @Test
  void shouldNotAskAboutColumnsWhoseMeaningIsStated() {
    SplittableRandom random = new SplittableRandom(1);
    options.trials(data.table("trials", "start_time,stop_time,side", SyntheticSessions.trials(TRIALS, "left", "right")));
    UnaryOperator<String> side = spike -> (int) time(spike) % 2 == 0 ? "left," : "right,";

    assertSixUnits(spikes("amplitude,xy,unit,time", spike -> random.nextInt(3) + "," + random.nextDouble() + "," + spike));
    assertSixUnits(spikes("side,unit,time", spike -> side.apply(spike) + spike));
    assertSixUnits(spikes("trial,hand,unit,time", spike -> (int) time(spike) + "," + side.apply(spike) + spike));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 5})
  void shouldCountSpikesOnceThatAreListedTwice(int everyNth) {
    double[] expectedHz = assertSixUnits(spikes("unit,time", spike -> spike)).numbers("rate");
    Stream<String> again = IntStream.range(0, SPIKES.size()).filter(i -> i % everyNth == 0).mapToObj(SPIKES::get);

    ConversionResult result = convert(data.table("spikes", "unit,time", Stream.concat(SPIKES.stream(), again).toList()));

    assertThat(result.neurons().numbers("rate")).containsExactly(expectedHz);
    assertThat(result.warnings()).anyMatch(each -> each.message().startsWith("repeated-spikes"));
  }

  @ParameterizedTest
  @CsvSource({"1000, 1", "20, 1", "20, 2"})
  void shouldKeepSpikesWhoseRoundedTimesAreEqual(double stepsPerSecond, int copies) {
    double[] expectedHz = assertSixUnits(spikes("unit,time", spike -> spike)).numbers("rate");
    List<String> rounded = SPIKES.stream().map(spike -> unit(spike) + "," + Math.floor(time(spike) * stepsPerSecond) / stepsPerSecond)
        .flatMap(spike -> Collections.nCopies(copies, spike).stream()).toList();

    assertThat(convert(data.table("spikes", "unit,time", rounded)).neurons().numbers("rate")).containsExactly(expectedHz);
  }

  @Test
  void shouldLeaveOutClustersThatAreLabelledAsNoiseUnlessTheFilterNamesTheirLabels() {
    Path file = spikes("quality,unit,time", spike -> (unit(spike) < 2 ? "noise," : "good,") + spike);

    assertThat(convert(file).neurons().texts("id")).containsExactly("2", "3", "4", "5");
    options.keepUnits("rate > 1");
    assertThat(convert(file).neurons().rows()).isEqualTo(4);
    options.keepUnits("quality != ''");
    assertSixUnits(file);
  }

  @Test
  void shouldOfferMicroseconds() {
    Path file = spikes("cell,timestamp", spike -> unit(spike) + "," + (5_000_000_000L + Math.round(1e6 * time(spike))));
    options.trials(
        data.table("trials", "start_time,stop_time", IntStream.range(5000, 5060).mapToObj(s -> s + "000000," + s + "500000").toList()));
    assertThatThrownBy(() -> convert(file)).hasMessageContaining(" us gives 6 units, 60 trials, 0.5 s, 15.1 Hz");
    options.timeUnit("us");
    assertSixUnits(file);
  }

  @Test
  void shouldTakeAnEmptyCellAsAValueIfTheConditionsExcludeEachOther() {
    List<String> trials = SyntheticSessions.trials(TRIALS, "0,", "1,", ",0", ",1", ",");
    options.trials(data.table("trials", "start_time,stop_time,left,right", trials)).by("left", "right");
    assertThat(convert(spikes("unit,time", spike -> spike)).tasks())
        .containsExactly("left=0, right=NaN", "left=1, right=NaN", "left=NaN, right=0", "left=NaN, right=1");
  }

  @Test
  void shouldFindTheAxesWithWhichTheActivityCoversTheTrials() {
    float[][] counts = new float[6][TRIALS * 250];
    SPIKES.forEach(spike -> counts[unit(spike)][(int) (250 * time(spike))]++);
    Path file = folder.resolve("counts.h5");
    new Hdf5Writer(FileHeader.current("")).array("spk", counts).doubles("bin_size", new double[] {0.004}).write(file);
    assertThatThrownBy(() -> convert(file)).hasMessageContaining("bin_size = 0.004");
    options.sourceBin(0.004).values("counts");
    assertSixUnits(file);
  }

  @Test
  void shouldJoinARasterOfEachUnit() {
    float[][][] rasters = new float[6][TRIALS][100];
    SPIKES.forEach(spike -> rasters[unit(spike)][(int) time(spike)][(int) (time(spike) % 1 * 100)]++);
    List<Path> files = IntStream.range(0, 6).mapToObj(unit -> folder.resolve("cell" + unit + ".h5")).toList();
    IntStream.range(0, 6).forEach(unit -> new Hdf5Writer(FileHeader.current("")).array("raster", rasters[unit]).write(files.get(unit)));
    assertThatThrownBy(() -> convert(folder)).hasMessageContainingAll("/*.h5", "simultaneous").hasMessageNotContaining("cell5");
    double[] expectedHz = assertSixUnits(spikes("unit,time", spike -> spike)).numbers("rate");
    options.simultaneous().axes("trial,time").sourceBin(0.01).window(0, 0.5);
    assertThat(Entrain.convert(files, folder.resolve("converted.h5"), options).neurons().numbers("rate")).containsExactly(expectedHz);
  }

  @Test
  void shouldReadTheBeginningsAndEndsOfManipulations() {
    Path file = folder.resolve("stim.h5");
    new Hdf5Writer(FileHeader.current("")).doubles("stim/timestamps", IntStream.range(0, 120).mapToDouble(i -> i / 2.0).toArray(), 60, 2)
        .ints("stim/eventID", IntStream.range(0, 60).map(i -> i % 2).toArray()).write(file);
    options.trials(file).by("eventID");
    assertSixUnits(spikes("unit,time", spike -> spike));
  }

  @Test
  void shouldNameARemedyForWhatItCannotConvert() throws IOException {
    Path file = spikes("unit,time", spike -> spike);
    assertThatThrownBy(() -> convert(folder)).hasMessageContainingAll("/*.csv", "simultaneous");
    assertThatThrownBy(() -> Entrain.convert(file, folder.resolve("converted.h5"), ConvertOptions.defaults().folds(5)))
        .hasMessageContaining("list segments of equal length");
    Files.writeString(folder.resolve("s.res.1"), "100\n");
    assertThatThrownBy(() -> convert(folder)).hasMessageContainingAll("Klusters", "spike_time,unit");
  }

  @Test
  void shouldNotTakeTheResolutionOfSpikeTimesForSilence() {
    List<String> centred = IntStream.range(0, 2 * 1000 * TRIALS).mapToObj(i -> i % 51 + "," + (Math.floorDiv(i, 2) + 0.5) / 1000).toList();
    assertThat(convert(data.table("spikes", "unit,time", centred)).warnings()).noneMatch(each -> each.message().contains("no unit fires"));
  }

  /** No number occurs on most channels, and those of a number are neighbours. */
  @Test
  void shouldNotTakeTheChannelsOfFewKeptClustersForPeakChannels() {
    Path file = spikes("ch,unit,time", spike -> unit(spike) + "," + unit(spike) / 2 + "," + Math.floor(1000 * time(spike)) * 0.00101);
    assertThatThrownBy(() -> convert(file)).hasMessageContaining(" ch,unit gives 6 units");
  }

  @Test
  void shouldAskAboutAnyArrayThatDividesTheUnits() {
    Path file = folder.resolve("spikes.h5");
    new Hdf5Writer(FileHeader.current("")).doubles("spike_times", SPIKES.stream().mapToDouble(AmbiguousRecordingsIT::time).toArray())
        .ints("spike_clusters", SPIKES.stream().mapToInt(spike -> unit(spike) % 3).toArray())
        .texts("region", SPIKES.stream().map(spike -> unit(spike) < 3 ? "V1" : "V2").toList()).write(file);
    assertThatThrownBy(() -> convert(file)).hasMessageContaining(" region,spike_clusters gives 6 units");
    options.unitId("region", "spike_clusters");
    assertThat(assertSixUnits(file).text("area", 5)).isEqualTo("V2");
  }

  @Test
  void shouldOfferAColumnWithAnUnknownNameAsTheTrial() {
    Path file = spikes("sweep,unit,time", spike -> (int) time(spike) + "," + unit(spike) + "," + time(spike) % 1);
    assertThatThrownBy(() -> convert(file)).hasMessageContaining(" sweep gives 6 units, 60 trials");
    options.trialId("sweep");
    assertSixUnits(file);
  }

  @Test
  void shouldAskWhetherUnitsAreTheSameOnAnotherDay() {
    Path file = spikes("date,unit,time", spike -> unit(spike) / 3 + "," + unit(spike) % 3 + "," + (time(spike) + unit(spike) / 3 * 86_400));
    assertThatThrownBy(() -> convert(file)).hasMessageContainingAll(" date,unit gives 3 units", " unit gives 3 units");
  }

  @Test
  void shouldNotTakeATypingErrorForAnotherTrial() throws IOException {
    ConvertOptions bySide = ConvertOptions.defaults().by("side");
    for (Map.Entry<String, String> error : Map.of("3,Left", "differs between spikes with the same trial", "n/a,left", "'n/a'").entrySet()) {
      Path file = spikes("trial,side,unit,time", spike -> (int) time(spike) + ",left," + unit(spike) + "," + time(spike) % 1);
      Files.writeString(file, error.getKey() + ",1,0.1\n", StandardOpenOption.APPEND);
      assertThatThrownBy(() -> Entrain.convert(file, folder.resolve("converted.h5"), bySide)).hasMessageContaining(error.getValue());
    }
  }
}
