package io.entrain.recordings.session.format;

import static io.entrain.recordings.session.format.KnownFiles.assertRates;
import static io.entrain.recordings.session.format.KnownFiles.convert;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.attributes.AttributeTable;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.recordings.SmoothingKernel;
import io.entrain.recordings.conversion.Conversion;
import io.entrain.recordings.conversion.ConversionSettings;
import io.entrain.recordings.conversion.RecordingSource;
import io.entrain.recordings.session.BinnedRecording;
import io.entrain.recordings.session.Note;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.Silence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Activity and events must be on one clock, however the files keep their times. */
class ClockTest {
  private final KnownRates complete = KnownRates.complete(1);
  private KnownFiles files;

  @BeforeEach
  void useFolder(@TempDir Path folder) {
    files = new KnownFiles(folder);
  }

  /** The beginnings of bins of 10 ms from 3 s on, with an offset. */
  private static double[] bins(double offsetS) {
    return IntStream.range(300, 12_500).mapToDouble(bin -> bin / 100.0 + offsetS).toArray();
  }

  private Hdf5Writer counts(String name) {
    return new Hdf5Writer(FileHeader.current("")).doubles(name, complete.counts(bins(0), 0.01), bins(0).length, KnownRates.UNITS);
  }

  private void assertTrueRates(RecordingSource source) {
    assertRates(convert(source), complete.ratesHz(_ -> true));
  }

  @Test
  void shouldReadTheStartAndRateOfATimeSeries() {
    Hdf5Writer writer = counts("spike_counts/data").doubles("spike_counts/starting_time", new double[] {3})
        .attribute("spike_counts/starting_time", "rate", 100.0);

    assertTrueRates(files.read(files.write(writer, "series.h5")));
  }

  @Test
  void shouldTellTheCentresOfBinsFromTheirEdges() {
    assertTrueRates(files.read(files.write(counts("counts").doubles("t", bins(0.005)), "centres.h5")));
    double[] edges = DoubleStream.concat(Arrays.stream(bins(0)), DoubleStream.of(125)).toArray();
    assertTrueRates(files.read(files.write(counts("counts").doubles("bin_edges", edges), "edges.h5")));
  }

  @Test
  void shouldAskForTheUnitOfATimeAxisInMilliseconds() {
    Path file = files.write(counts("counts").doubles("time", Arrays.stream(bins(0)).map(time -> 1000 * time).toArray()), "ms.h5");

    assertThatThrownBy(() -> files.read(file)).hasMessageContaining("the bins would be 10.00 s long")
        .hasMessageContaining("--time-unit ms");
    assertTrueRates(files.read(file, files.trials(KnownRates.trials()), KnownRates.options(0.001, 1, 0)));
  }

  @Test
  void shouldAskForTheUnitOfATimeAxisWithStepsOfOne() {
    Path file =
        files.write(counts("counts").doubles("time", Arrays.stream(bins(0)).map(time -> Math.rint(100 * time)).toArray()), "one.h5");

    assertThat(KnownFiles.answers(() -> files.read(file))).contains("--time-unit s", "--time-unit ms --event-time-unit s");
  }

  @Test
  void shouldRefuseALengthOfBinsThatContradictsTheTimeAxis() {
    Path file = files.write(counts("counts").doubles("time", bins(0)), "counts.h5");

    assertThatThrownBy(() -> KnownFiles.readAlone(file, ReadingOptions.DEFAULT.withBin(0.02).withAxes("time,unit")))
        .hasMessageContaining("/time has steps of 0.01 s");
  }

  @Test
  void shouldReadNamedAxesAndBeginWhereTheirTimeDoes() {
    double[] counts = IntStream.range(0, 3 * 2 * 4).mapToDouble(i -> i % 4).toArray();
    Hdf5Writer writer = new Hdf5Writer(FileHeader.current("")).doubles("counts", counts, 3, 2, 4)
        .attribute("counts", "_Netcdf4Coordinates", new int[] {0, 1, 2}).texts("side", List.of("left", "right"))
        .attribute("side", "_Netcdf4Coordinates", new int[] {1}).doubles("neuron", new double[] {7, 8, 9}).doubles("trial", new double[2])
        .attribute("trial", "NAME", "This is a netCDF dimension but not a netCDF variable.")
        .doubles("time", new double[] {-0.2, -0.1, 0, 0.1});
    List<String> axes = List.of("neuron", "trial", "time");
    axes.forEach(axis -> writer.attribute(axis, "CLASS", "DIMENSION_SCALE").attribute(axis, "_Netcdf4Dimid", axes.indexOf(axis)));
    ConversionSettings bySide = new ConversionSettings(
        Trials.START, Optional.empty(), 0.1, SmoothingKernel.NONE, Optional.empty(), Optional.empty(), List.of("side"), 1);

    Conversion conversion = convert(KnownFiles.readAlone(files.write(writer, "counts.nc"), ReadingOptions.DEFAULT), bySide);

    assertThat(conversion.result().timing().startS()).isEqualTo(-0.2);
    assertThat(conversion.result().tasks()).containsExactly("side=left", "side=right");
    assertThat(conversion.result().neurons().numbers("id")).containsExactly(7, 8, 9);
    assertRates(conversion, new double[] {0, 0, 0, 10, 10, 10, 20, 20, 20, 30, 30, 30});
  }

  @Test
  void shouldCountATimeAxisAroundAnEventFromThatEvent() {
    double[] starts = Arrays.stream(KnownRates.ofTrials(KnownRates::cueS))
        .flatMap(cue -> IntStream.range(-3, 10).mapToDouble(bin -> cue + bin / 10.0)).toArray();
    Hdf5Writer writer =
        new Hdf5Writer(FileHeader.current("")).doubles("counts", complete.counts(starts, 0.1), KnownRates.TRIALS, 13, KnownRates.UNITS)
            .doubles("time", IntStream.range(-3, 10).mapToDouble(bin -> bin / 10.0).toArray());

    assertTrueRates(files.read(files.write(writer, "aligned.h5")));
  }

  @Test
  void shouldReadFramesThatJitter() throws IOException {
    Random random = new Random(1);
    Stream<String> rows = IntStream.range(0, 60).mapToObj(frame -> Math.rint(500 * frame + random.nextDouble(-40, 40)) / 10_000 + ",1,0");
    Path file = Files.write(files.folder().resolve("frames.csv"), Stream.concat(Stream.of("time,C0,C1"), rows).toList());

    BinnedRecording recording = (BinnedRecording) KnownFiles.readAlone(file, ReadingOptions.DEFAULT).recording();

    assertThat(List.of(recording.bins(), recording.binWidthS(), recording.segments().startS().length)).containsExactly(60, 0.05, 1);
  }

  @Test
  void shouldPreferSpikeTimesThatWereAlignedToTheEvents() throws IOException {
    Path phy = SessionFiles.phy(complete.session(0.15), new UsualNames(1), files.folder());
    double[] aligned = complete.session(0).spikes().stream().mapToDouble(spike -> spike[0] / RandomSession.HZ).toArray();
    Files.write(phy.resolve("spike_times_sec_adj.npy"), SessionFiles.npy(aligned));

    RecordingSource source = files.read(phy);

    assertTrueRates(source);
    assertThat(Note.texts(source.notes())).anyMatch(note -> note.contains("spike_times_sec_adj.npy, which were aligned"));
  }

  @Test
  void shouldUndoAnOverflowOfSamples() throws IOException {
    double aheadS = 107_300;
    Path phy = SessionFiles.phy(complete.session(aheadS), new UsualNames(1), files.folder());
    Files.write(
        phy.resolve("spike_times.npy"),
        SessionFiles.npy(complete.session(aheadS).spikes().stream().mapToLong(spike -> (int) spike[0]).toArray()));

    assertTrueRates(files.read(phy, files.trials(KnownRates.trials()), KnownRates.options(1, 1, -aheadS)));
  }

  @Test
  void shouldShowBothRangesIfEventsAreSamplesAndThenReadThem() throws IOException {
    Path spikes = files.npz(complete, time -> time, Map.of());
    Path trials = files.trials(
        AttributeTable.ofRows(KnownRates.TRIALS).with("start_sample", KnownRates.ofTrials(trial -> 30_000 * KnownRates.startS(trial)))
            .with("cue", KnownRates.ofTrials(trial -> Math.rint(30_000 * KnownRates.cueS(trial)))));

    assertThatThrownBy(() -> convert(files.read(spikes, trials, ReadingOptions.DEFAULT)))
        .hasMessageContainingAll("cue goes from 165000.00 s to", "the activity from 0.0", "--event-time-unit", "--clock-offset");
    assertTrueRates(files.read(spikes, trials, KnownRates.options(1, 1.0 / 30_000, 0)));
  }

  @Test
  void shouldReadDurationsOfPandas() throws IOException {
    String[] cues = Arrays.stream(KnownRates.ofTrials(KnownRates::cueS))
        .mapToObj(cue -> String.format(Locale.ROOT, "0 days 00:%02d:%09.6f", (int) cue / 60, cue % 60)).toArray(String[]::new);

    assertTrueRates(
        files.read(
            files.npz(complete, time -> time, Map.of()), files.trials(KnownRates.trials().with("cue", cues)), ReadingOptions.DEFAULT));
  }

  @Test
  void shouldTakeAPlainListOfTimesAsTrials() throws IOException {
    Path list = Files
        .write(files.folder().resolve("cues.txt"), Arrays.stream(KnownRates.ofTrials(KnownRates::cueS)).mapToObj(String::valueOf).toList());
    RecordingSource source = files.read(files.npz(complete, time -> time, Map.of()), list, ReadingOptions.DEFAULT);

    assertRates(convert(source, KnownRates.settings(Trials.START, 1, Silence.UNSTATED)), complete.ratesHz(_ -> true));
  }
}
