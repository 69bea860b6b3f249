package io.entrain.recordings.session.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.files.DataFileException;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.recordings.session.BinnedRecording;
import io.entrain.recordings.session.Note;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.SpikeRecording;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.Identifiers;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.ReadingOptions.Values;
import io.entrain.recordings.session.reading.TrialOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads forms of recordings that {@code make_forms.py} wrote in the layouts of other programs. */
class RecordingFormsTest {
  private static final Path FOLDER = Path.of("src/test/resources/recordings/forms");
  private static final ReadingOptions BINS = ReadingOptions.DEFAULT.withBin(0.1);

  private final ReadingLog log = new ReadingLog();

  @TempDir
  private Path temporary;

  private Recording read(String name, ReadingOptions options) {
    Path path = FOLDER.resolve(name);
    return RecordingFormat.of(path).open(path, options, log);
  }

  private SpikeRecording spikes(String name) {
    return (SpikeRecording) read(name, ReadingOptions.DEFAULT);
  }

  private static List<Double> times(SpikeRecording recording, int unit) {
    return Arrays.stream(recording.times(), recording.offsets()[unit], recording.offsets()[unit + 1]).boxed().toList();
  }

  private static String column(AttributeTable table, String column) {
    List<String> cells = new ArrayList<>();
    for (int row = 0; row < table.rows(); row++) {
      cells.add(table.text(column, row));
    }
    return String.join(",", cells);
  }

  /** The spikes of a unit on the clock of each trial, such as {@code 0.5|1.5,2.5|}. */
  private static String spikesOfTrials(SpikeRecording recording, int unit) {
    double[] starts = recording.trials().event(Trials.START);
    double[] stops = recording.trials().event(Trials.STOP);
    List<String> trials = new ArrayList<>();
    for (int trial = 0; trial < starts.length; trial++) {
      double start = starts[trial];
      double stop = stops[trial];
      trials.add(
          String.join(
              ",", times(recording, unit).stream().filter(time -> time >= start && time < stop)
                  .map(time -> AttributeTable.cell(Math.rint((time - start) * 1e6) / 1e6)).toList()));
    }
    return String.join("|", trials);
  }

  @ParameterizedTest
  @ValueSource(strings = {"vectors.h5", "padded.mat", "texts.mat", "struct-array.mat", "peak-channel.nwb", "location.nwb", "sorting"})
  void shouldReadTheSpikesOfEachUnit(String source) {
    SpikeRecording recording = spikes(source);
    assertThat(times(recording, 0)).containsExactly(0.5, 1.5, 7.5);
    assertThat(times(recording, 1)).containsExactly(2.5, 8.0);
    assertThat(times(recording, 2)).isEmpty();
    assertThat(times(recording, 3)).containsExactly(3.0, 4.0, 12.0, 13.0);
  }

  @Test
  void shouldJoinAttributesToTheUnitsThatTheyName() {
    SpikeRecording recording = spikes("ids.npz");
    assertThat(column(recording.units(), "id")).isEqualTo("1,3,7,9");
    assertThat(column(recording.units(), "area")).isEqualTo("one,three,seven,nine");
    assertThat(times(recording, 0)).containsExactly(2.5, 8.0);
    assertThat(times(recording, 1)).containsExactly(0.5, 1.5, 7.5);
    assertThat(times(recording, 3)).isEmpty();
  }

  @Test
  void shouldRefuseAttributesOfUnknownUnits() {
    assertThatThrownBy(() -> spikes("counts-differ.npz")).isInstanceOf(ConfigException.class).hasMessageContaining("3 units")
        .hasMessageContaining("5");
  }

  @ParameterizedTest
  @ValueSource(strings = {"units-by-trials.mat", "trials-by-units.mat"})
  void shouldReadTheSpikesOfEachUnitInEachTrial(String source) {
    SpikeRecording recording = spikes(source);
    assertThat(column(recording.trials().table(), "start_time")).isEqualTo("0,5,10");
    assertThat(spikesOfTrials(recording, 0)).isEqualTo("0.1,0.2|1.1|2.1");
    assertThat(spikesOfTrials(recording, 1)).isEqualTo("0.3||2.2");
  }

  @Test
  void shouldReadTheTrialsOfFieldTrip() {
    SpikeRecording recording = spikes("fieldtrip.mat");
    assertThat(column(recording.units(), "id")).isEqualTo("u1,u2");
    assertThat(column(recording.trials().table(), "trialinfo_1")).isEqualTo("7,8,7");
    assertThat(spikesOfTrials(recording, 0)).as("from -1 s").isEqualTo("0.5|2.5|3.5");
    assertThat(spikesOfTrials(recording, 1)).as("from -1 s").isEqualTo("3.5||4");
  }

  @Test
  void shouldReadTheTrialOfEachSpike() {
    SpikeRecording recording = spikes("trial-of-spike.npz");
    assertThat(recording.trials().count()).isEqualTo(3);
    assertThat(spikesOfTrials(recording, 0)).isEqualTo("0.5||0.25");
  }

  @Test
  void shouldReadTheTrialOfEachLine() throws IOException {
    Path file = temporary.resolve("spikes.csv");
    Files.writeString(file, "unit,trial,spike_time,area\na,1,0.5,ALM\nb,1,1,M1\na,2,0.25,ALM\na,2,0.75,ALM\n");
    SpikeRecording recording = (SpikeRecording) RecordingFormat.of(file).open(file, ReadingOptions.DEFAULT, log);
    assertThat(spikesOfTrials(recording, 0)).isEqualTo("0.5|0.25,0.75");
    assertThat(column(recording.units(), "area")).isEqualTo("ALM,M1");
  }

  @Test
  void shouldKeepOneClockIfTrialsFollowEachOther() throws IOException {
    Path file = temporary.resolve("spikes.csv");
    Files.writeString(file, "unit,trial,spike_time\na,1,0.5\na,2,5.25\na,3,10.5\n");
    SpikeRecording recording = (SpikeRecording) RecordingFormat.of(file).open(file, ReadingOptions.DEFAULT, log);
    assertThat(recording.trials().count()).isZero();
    assertThat(times(recording, 0)).containsExactly(0.5, 5.25, 10.5);
  }

  @Test
  void shouldGiveTrialsWithClocksOfTheirOwnTheTimesOfAnotherTable() {
    AttributeTable table = AttributeTable.ofRows(3).with("trial", new double[] {3, 1, 2}).with("start_time", new double[] {200, 0, 100})
        .with("stop_time", new double[] {201, 1, 101}).with("cue", new double[] {200.5, 0.25, 100.75});
    SpikeRecording recording = spikes("trial-of-spike.npz").with(new Trials(table));
    assertThat(column(recording.trials().table(), "trial")).isEqualTo("1,2,3");
    assertThat(spikesOfTrials(recording, 0)).isEqualTo("0.5||0.25");
    double[] cues = recording.trials().event("cue");
    double[] starts = recording.trials().event("start_time");
    assertThat(cues[1] - starts[1]).isEqualTo(0.75);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';', value = {
        "texts.mat; side; l,,r", "texts.mat; score; 1,,3", "struct-array.mat; side; l,,r", "struct-array.mat; letters; ax,by,cz",
        "columns.h5; correct; 1,0,1", "columns.h5; position_x; 0,0,0", "truth.jld2; correct; 1,0,1", "objects.npz; start_time; 0,5,10"
      })
  void shouldReadTheColumnsOfTrials(String source, String column, String cells) {
    assertThat(column(spikes(source).trials().table(), column)).isEqualTo(cells);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';', value = {
        "columns.h5; trials/lick_times is not used; 7 values for 3 trials",
        "objects.npz; trial_side is not used; astype(str)", "struct-array.mat; trials/cue is not used; cellstr",
        "texts.mat; trial_duration is not used; 1 values for 3 trials"
      })
  void shouldSayWhyAColumnIsNotUsed(String source, String column, String reason) {
    assertThat(spikes(source).trials().count()).isEqualTo(3);
    assertThat(Note.texts(log.notes())).anySatisfy(note -> assertThat(note).contains(column).contains(reason));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';', value = {
        "texts.mat; ALM,,M1,V1", "struct-array.mat; ALM,,M1,V1", "peak-channel.nwb; V1,CA3,M1,ALM", "location.nwb; CA1,V1,M1,ALM",
        "sorting; ALM,M1,V1,CA1", "vectors.h5; ALM,M1,V1,CA1"
      })
  void shouldFindTheAreaOfEachUnit(String source, String areas) {
    assertThat(column(spikes(source).units(), "area")).isEqualTo(areas);
  }

  @Test
  void shouldReadTheNewestRevisionOfEachFile() {
    for (String folder : List.of("alf", "alf/probe00", "alf/probe00/pykilosort/#2024-05-06#")) {
      SpikeRecording recording = spikes(folder);
      assertThat(recording.firstS()).as(folder).isEqualTo(1.5);
      assertThat(column(recording.trials().table(), "start_time")).as(folder).isEqualTo("0.25,5.25,10.25");
      assertThat(column(recording.units(), "depths")).as(folder).isEqualTo("120");
    }
  }

  @Test
  void shouldPreferTheTablesOfPhyToTheirSummary() {
    assertThat(column(spikes("phy").units(), "quality")).isEqualTo("good,good,noise,mua");
  }

  @Test
  void shouldTakeFractionsInPhyAsSeconds() {
    assertThat(spikes("phy-seconds").times()).containsExactly(0.5, 1.25);
    assertThat(Note.texts(log.notes())).singleElement().asString().contains("taken as seconds");
  }

  @Test
  void shouldNameWhatIsMissingInAFolderOfPhy() throws IOException {
    Files.createFile(temporary.resolve("spike_times.npy"));
    Files.writeString(temporary.resolve("params.py"), "sample_rate = 30000.");
    assertThatThrownBy(() -> RecordingFormat.of(temporary).open(temporary, ReadingOptions.DEFAULT, log))
        .hasMessageContaining("has no spike_clusters.npy");
  }

  @Test
  void shouldNotTakeATableOfPandasAsActivity() {
    Path file = temporary.resolve("frame.h5");
    new Hdf5Writer(FileHeader.current("")).doubles("df/block0_values", new double[6], 3, 2).write(file);
    assertThatThrownBy(() -> RecordingFormat.of(file).open(file, BINS, log)).hasMessageContaining("to_csv");
  }

  @Test
  void shouldTakeTheOnlyIntervalsAsTrials() {
    assertThat(column(spikes("location.nwb").trials().table(), "start_time")).isEqualTo("0,5,10");
    assertThat(Note.texts(log.notes())).anySatisfy(note -> assertThat(note).contains("/intervals/stimuli"));
  }

  @Test
  void shouldListIntervalsIfThereAreSeveral() {
    assertThat(spikes("observed.nwb").trials().count()).isZero();
    assertThat(Note.texts(log.notes()))
        .anySatisfy(note -> assertThat(note).contains("--trials").contains("/intervals/epochs, /intervals/stimuli"));
  }

  @Test
  void shouldKnowWhenUnitsWereObserved() {
    SpikeRecording recording = spikes("observed.nwb");
    assertThat(recording.observed().contains(0, 0, 15)).isTrue();
    assertThat(recording.observed().contains(1, 5, 10)).isTrue();
    assertThat(recording.observed().contains(1, 4, 6)).isFalse();
    assertThat(recording.observed().contains(2, 5, 10)).isFalse();
    assertThat(recording.observed().contains(3, 11, 12)).isTrue();
    assertThat(recording.observed().contains(3, 4, 11)).isFalse();
  }

  @Test
  void shouldNameTheVersionOfOldFiles() {
    assertThatThrownBy(() -> spikes("version1.nwb")).isInstanceOf(DataFileException.class).hasMessageContaining("version 1")
        .hasMessageContaining("CSV");
  }

  @Test
  void shouldMakeATrialOfEachSegment() {
    SpikeRecording recording = spikes("segments.npz");
    assertThat(column(recording.units(), "id")).isEqualTo("a,b");
    assertThat(times(recording, 0).getFirst() - recording.trials().event(Trials.START)[0]).isCloseTo(0.2, within(1e-9));
    assertThat(recording.spikes(1)).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({"raster.h5, 'time,unit', 5, 4", "rates.mat, 'trial,time,unit', 3, 4", "python2.npy, 'time,unit', 4, 3"})
  void shouldFindBinnedActivity(String source, String axes, int bins, int units) {
    BinnedRecording recording = (BinnedRecording) read(source, BINS.withAxes(axes).withValues(Values.RATES));
    assertThat(recording.bins()).isEqualTo(bins);
    assertThat(recording.units().rows()).isEqualTo(units);
  }

  @Test
  void shouldReadTruthValuesAsSpikes() {
    BinnedRecording recording = (BinnedRecording) read("raster.h5", BINS.withAxes("time,unit"));
    assertThat(recording.counts()).startsWith(1, 0, 0, 0, 0, 1, 0, 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"suite2p", "caiman.hdf5"})
  void shouldScaleDeconvolvedTracesToAMeanRate(String source) {
    ReadingOptions options =
        new ReadingOptions(
            Optional.empty(), 1, Optional.of(0.1), Optional.empty(), Optional.of(2.0),
            Optional.empty(), Optional.empty(), TrialOptions.NONE, Optional.empty(), Identifiers.NONE);
    BinnedRecording recording = (BinnedRecording) read(source, options);
    double[] counts = new double[10];
    recording.count(0, 0, 0, 0.1, counts);
    assertThat(counts).containsExactly(0, 1.5, 0, 0, 0.5, 0, 0, 0, 0, 0);
    assertThat(Note.texts(log.notes())).anySatisfy(note -> assertThat(note).contains("scaled to a mean of 2 Hz"));
  }

  @Test
  void shouldAskForTheMeanRateOfDeconvolvedTraces() {
    assertThatThrownBy(() -> read("suite2p", BINS)).isInstanceOf(ConfigException.class).hasMessageContaining("--mean-rate");
  }
}
