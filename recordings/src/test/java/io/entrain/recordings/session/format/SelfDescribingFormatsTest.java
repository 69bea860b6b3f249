package io.entrain.recordings.session.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.recordings.session.BinnedRecording;
import io.entrain.recordings.session.Note;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.Identifiers;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.TrialOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads files in the layouts of NeuroConv, the International Brain Laboratory and suite2p. */
class SelfDescribingFormatsTest {
  private static final int[] ALL_ELECTRODES = {0, 1, 2, 3, 3, 2, 1, 0};

  private final ReadingLog log = new ReadingLog();

  @TempDir
  private Path folder;

  private Recording read(Path source, ReadingOptions options) {
    return RecordingFormat.of(source).open(source, options, log);
  }

  /** Two units with equally many electrodes, of which the rows 0 and 1 lie in TH, and 2 and 3 in CA1. */
  private static Hdf5Writer nwb(int... electrodes) {
    return new Hdf5Writer(FileHeader.current("")).doubles("units/spike_times", new double[] {0.5, 1.5})
        .ints("units/spike_times_index", new int[] {1, 2})
        .ints("units/electrodes", electrodes).ints("units/electrodes_index", new int[] {electrodes.length / 2, electrodes.length})
        .ints(NwbElectrodes.TABLE.substring(1) + "id", new int[] {3, 2, 1, 0})
        .texts(NwbElectrodes.TABLE.substring(1) + "location", List.of("TH", "TH", "CA1", "CA1"));
  }

  private List<String> areas(Hdf5Writer nwb) {
    nwb.write(folder.resolve("session.nwb"));
    return read(folder.resolve("session.nwb"), ReadingOptions.DEFAULT).units().texts("area");
  }

  @ParameterizedTest
  @CsvSource({"peak_channel_id, 0, 3", "max_electrode, 3, 0", "max_channel, 3, 0"})
  void shouldPlaceAUnitWithElectrodesInSeveralAreasAtItsPeakChannel(String column, int first, int second) {
    assertThat(areas(nwb(ALL_ELECTRODES).ints("units/" + column, new int[] {first, second}))).containsExactly("CA1", "TH");
  }

  @Test
  void shouldFindThePeakChannelInTheWaveformsOfTheListedElectrodes() {
    double[] waveforms = {5, 0, 0, 0, 5, 1, -9, 0, 0, 1, Double.NaN, 2, 0, 0, Double.NaN, -2};
    assertThat(areas(nwb(ALL_ELECTRODES).doubles("units/waveform_mean", waveforms, 2, 2, 4))).containsExactly("CA1", "TH");
  }

  @Test
  void shouldLeaveTheAreaUnknownWithoutAPeakChannel() {
    assertThat(areas(nwb(0, 2, 3, 2))).containsExactly("", "CA1");
    assertThat(Note.texts(log.notes())).anyMatch(note -> note.startsWith("1 of 2 units have no area"));
  }

  @Test
  void shouldKeepTheAreaOfATetrode() {
    assertThat(areas(nwb(0, 1, 2, 3).ints("units/max_channel", new int[] {3, 0}))).containsExactly("TH", "CA1");
  }

  /** A sorting with two spikes, the first of which has this time. */
  private Path sorting(String name, String times, double firstS) throws IOException {
    Path probe = Files.createDirectories(folder.resolve(name));
    Files.write(probe.resolve("spikes." + times + ".npy"), SessionFiles.npy(new double[] {firstS, 14}));
    Files.write(probe.resolve("spikes.clusters.npy"), SessionFiles.npy(new long[2]));
    return probe;
  }

  private void intervals(String attribute) throws IOException {
    Files.write(
        folder.resolve("_ibl_trials." + attribute + ".npy"),
        SessionFiles.npy("<f8", "2, 2", SessionFiles.bytes(new double[] {1, 3, 4, 6})));
  }

  @Test
  void shouldPreferTheCommonClockInATableToThatOfBpod() throws IOException {
    intervals("intervals_bpod");
    Files.writeString(folder.resolve("_ibl_trials.table.csv"), "intervals_0,intervals_1\n10,12\n13,15\n");
    Trials trials = read(sorting("probe00", "times", 11), ReadingOptions.DEFAULT).trials();
    assertThat(trials.event(Trials.START)).containsExactly(10, 13);
    assertThat(trials.event(Trials.STOP)).containsExactly(12, 15);
  }

  @Test
  void shouldKeepOnlyTheEventsIfTheIntervalsAreOnAnotherClock() throws IOException {
    intervals("intervals_bpod");
    Files.write(folder.resolve("_ibl_trials.goCue_times.npy"), SessionFiles.npy(new double[] {10.5, 13.5}));
    assertThat(read(sorting("probe00", "times", 11), ReadingOptions.DEFAULT).trials().table().columns()).containsExactly("goCue_times");
    assertThat(Note.texts(log.notes())).anyMatch(note -> note.contains("--dataset trials.intervals_bpod"));
  }

  @ParameterizedTest
  @CsvSource({"times, intervals_bpod, trials.intervals_bpod", "times_ephysClock, intervals, spikes.times_ephysClock",
    "times_ephysClock, intervals_bpod, spikes.times_ephysClock"})
  void shouldCombineDifferentClocksOnlyIfTheUserSaysSo(String times, String intervals, String dataset) throws IOException {
    intervals(intervals);
    Path probe = sorting("probe00", times, 2);
    assertThatThrownBy(() -> read(probe, ReadingOptions.DEFAULT)).hasMessageContaining("different clocks")
        .hasMessageContaining("--dataset " + dataset);
    assertThat(read(probe, ReadingOptions.DEFAULT.withDataset(dataset)).trials().event(Trials.STOP)).containsExactly(3, 6);
  }

  @Test
  void shouldCombineSpikesAndTrialsThatShareAnotherClock() throws IOException {
    intervals("intervals_ephysClock");
    assertThat(read(sorting("probe00", "times_ephysClock", 2), ReadingOptions.DEFAULT).trials().event(Trials.START)).containsExactly(1, 4);
  }

  @Test
  void shouldReadASortingThatHasANewerOneInASubfolder() throws IOException {
    Path newer = sorting("probe00/pykilosort", "times", 2);
    assertThat(read(sorting("probe00", "times", 1), ReadingOptions.DEFAULT).firstS()).isEqualTo(1);
    assertThat(Note.texts(log.notes())).anyMatch(note -> note.contains(newer.toString()));
    assertThatThrownBy(() -> read(folder, ReadingOptions.DEFAULT)).hasMessageContaining("give the folder of one");
  }

  /** A folder of suite2p 1, whose settings are a pickle with a frame rate of 7.5 Hz. */
  private Path plane(String name, int cells) throws IOException {
    Path plane = Files.createDirectory(folder.resolve(name));
    double[] traces = new double[cells * 20];
    for (int cell = 0; cell < cells; cell++) {
      traces[cell * 20 + cell] = 1.5;
    }
    Files.write(plane.resolve("spks.npy"), SessionFiles.npy("<f8", cells + ", 20", SessionFiles.bytes(traces)));
    Files.write(plane.resolve("settings.npy"), Base64.getDecoder().decode("gASVEgAAAAAAAAB9lIwCZnOUR0AeAAAAAAAAcy4="));
    return plane;
  }

  @Test
  void shouldReadTheCombinedPlanesWithTheFrameRateOfTheirSettings() throws IOException {
    List<Path> planes = List.of(plane("combined", 5), plane("plane0", 2), plane("plane1", 3));
    ReadingOptions options =
        new ReadingOptions(
            Optional.empty(), 1, Optional.empty(), Optional.empty(), Optional.of(2.0),
            Optional.empty(), Optional.empty(), TrialOptions.NONE, Optional.empty(), Identifiers.NONE);
    BinnedRecording recording = (BinnedRecording) read(folder, options);
    assertThat(recording.units().rows()).isEqualTo(5);
    assertThat(recording.binWidthS()).isEqualTo(1 / 7.5);
    assertThatThrownBy(() -> Suite2pFormat.requireEachPlaneOnce(planes)).hasMessageContaining("repeats the cells of plane0");
  }
}
