package io.entrain.recordings.session.format;

import static io.entrain.recordings.session.format.KnownFiles.assertRates;
import static io.entrain.recordings.session.format.KnownFiles.convert;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.entrain.attributes.AttributeTable;
import io.entrain.files.DataFileException;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.recordings.SmoothingKernel;
import io.entrain.recordings.conversion.Conversion;
import io.entrain.recordings.conversion.ConversionSettings;
import io.entrain.recordings.conversion.RecordingSource;
import io.entrain.recordings.session.BinnedRecording;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.ReadingOptions.Values;
import io.entrain.recordings.session.reading.Silence;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import us.hebi.matlab.mat.format.Mat5;
import us.hebi.matlab.mat.types.Cell;
import us.hebi.matlab.mat.types.Matrix;
import us.hebi.matlab.mat.types.Struct;

/** Values must be taken for what they are, or the result must be refused with the option that settles it. */
class ValuesTest {
  private final KnownRates complete = KnownRates.complete(1);
  private KnownFiles files;

  @BeforeEach
  void useFolder(@TempDir Path folder) {
    files = new KnownFiles(folder);
  }

  private void assertTrueRates(Path source) {
    assertRates(convert(files.read(source)), complete.ratesHz(_ -> true));
  }

  /** Mean numbers of spikes in bins of 20 ms after the cue, times a factor. */
  private Path meanCounts(String name, double factor) throws IOException {
    double[] means = IntStream.range(0, 50 * KnownRates.UNITS).mapToDouble(
        i -> factor * Arrays.stream(KnownRates.ofTrials(KnownRates::cueS))
            .map(cue -> complete.count(i % KnownRates.UNITS, cue + Math.floorDiv(i, KnownRates.UNITS) * 0.02, 0.02)).average()
            .orElseThrow())
        .toArray();
    return files.npz(Map.of(name, SessionFiles.npy("<f8", "50, " + KnownRates.UNITS, SessionFiles.bytes(means))));
  }

  @Test
  void shouldTakeFractionsThatAreCalledCountsAsCounts() throws IOException {
    RecordingSource source =
        KnownFiles.readAlone(meanCounts("spike_counts", 1), ReadingOptions.DEFAULT.withBin(0.02).withAxes("time,unit"));

    assertRates(convert(source, KnownRates.settings(Trials.START, 1, Silence.UNSTATED)), complete.ratesHz(_ -> true));
  }

  @Test
  void shouldRefuseValuesWhoseNameGivesImpossibleRates() throws IOException {
    ReadingOptions options = ReadingOptions.DEFAULT.withBin(0.02).withAxes("time,unit");
    Path counts = meanCounts("rates", 1);
    assertThatThrownBy(() -> KnownFiles.readAlone(counts, options)).hasMessageContainingAll("low-rates", "it is 25.", "--values counts");
    assertRates(
        convert(
            KnownFiles.readAlone(counts, options.withValues(ReadingOptions.Values.COUNTS)),
            KnownRates.settings(Trials.START, 1, Silence.UNSTATED)),
        complete.ratesHz(_ -> true));

    Path rates = meanCounts("spike_counts", 10);
    assertThatThrownBy(() -> KnownFiles.readAlone(rates, options)).hasMessageContainingAll("high-rates", "--values");
  }

  @Test
  void shouldAskForBothUnitsIfSpikesByTrialAreInMillisecondsAndTrialsInSeconds() throws IOException {
    Cell spikes = Mat5.newCell(KnownRates.UNITS, KnownRates.TRIALS);
    for (int i = 0; i < spikes.getNumElements(); i++) {
      double start = KnownRates.startS(i / KnownRates.UNITS);
      spikes.set(
          i, SessionFiles.row(
              Arrays.stream(complete.times(i % KnownRates.UNITS)).map(time -> 1000 * (time - start))
                  .filter(time -> time >= 0 && time < 2000).toArray()));
    }
    Struct trials = Mat5.newStruct();
    KnownRates.trials().columns().forEach(column -> trials.set(column, SessionFiles.row(KnownRates.trials().numbers(column))));
    Path file = files.matlab(Map.of("spike_times", spikes, "trials", trials));

    assertThat(KnownFiles.answers(() -> KnownFiles.readAlone(file, ReadingOptions.DEFAULT))).contains("--time-unit ms --event-time-unit s");
    assertThatThrownBy(() -> KnownFiles.readAlone(file, ReadingOptions.DEFAULT.withUnit(0.001))).hasMessageContaining("would last 2.0 ms");
    assertRates(convert(KnownFiles.readAlone(file, KnownRates.options(0.001, 1, 0))), complete.ratesHz(_ -> true));
  }

  @ParameterizedTest
  @CsvSource({"0, false", "-1, false", "-1, true"})
  void shouldDropTrialsWhoseEventIsAPlaceholder(double placeholder, boolean relative) throws IOException {
    double[] cues =
        KnownRates.ofTrials(trial -> trial % 7 == 0 ? placeholder : KnownRates.cueS(trial) - (relative ? KnownRates.startS(trial) : 0));
    Path trials = files.trials(KnownRates.trials().with("cue", cues));

    Conversion conversion = convert(files.read(files.npz(complete, time -> time, Map.of()), trials, ReadingOptions.DEFAULT));

    assertRates(conversion, complete.ratesHz(trial -> trial % 7 != 0));
  }

  @Test
  void shouldKeepAFirstTrialThatBeginsAtZero() {
    Trials trials = new Trials(AttributeTable.ofRows(6).with(Trials.START, new double[] {0, 1, 2, 3, 4, 5}));

    assertThat(trials.withoutPlaceholders(Trials.START)).isEmpty();
  }

  @Test
  void shouldTakeTimesOnACoarseGridAsBins() throws IOException {
    Path rounded = files.npz(complete, time -> Math.floor(time * 20 + 1e-9) / 20, Map.of());
    ConversionSettings fine = new ConversionSettings(
        Trials.START, Optional.empty(), 0.01, SmoothingKernel.NONE, Optional.empty(), Optional.empty(), List.of(), 1);

    double[] ratesHz = KnownRates.ratesHz(convert(files.read(rounded), fine));

    double firstBinHz = Arrays.stream(KnownRates.ofTrials(KnownRates::startS)).map(start -> 20 * complete.count(0, start, 0.05)).average()
        .orElseThrow();
    IntStream.range(0, 5).forEach(bin -> assertThat(ratesHz[bin * KnownRates.UNITS]).isCloseTo(firstBinHz, within(1e-3)));
  }

  @Test
  void shouldReadAVariableForEachUnitAsPlexonNamesThem() throws IOException {
    assertTrueRates(
        files.matlab(
            IntStream.range(0, KnownRates.UNITS).boxed().collect(
                Collectors
                    .toMap(unit -> "SPK0" + (1 + unit / 2) + "ab".charAt(unit % 2), unit -> SessionFiles.row(complete.times(unit))))));
  }

  @Test
  void shouldReadAMatrixOfSpikeTimesThatIsPaddedWithZeros() throws IOException {
    Matrix padded = Mat5.newMatrix(4000, KnownRates.UNITS);
    for (int unit = 0; unit < KnownRates.UNITS; unit++) {
      double[] times = complete.times(unit);
      for (int spike = 0; spike < times.length; spike++) {
        padded.setDouble(spike, unit, times[spike]);
      }
    }

    assertTrueRates(files.matlab(Map.of("spike_times", padded)));
  }

  @Test
  void shouldReadASparseMatrix() throws IOException {
    Path file = Files.write(files.folder().resolve("sparse.mat"), sparse());

    ReadingOptions options = ReadingOptions.DEFAULT.withBin(0.1).withAxes("time,unit").withValues(Values.COUNTS);
    BinnedRecording recording = (BinnedRecording) KnownFiles.readAlone(file, options).recording();

    assertThat(recording.counts()).containsExactly(0, 1, 2, 0, 0, 3);
  }

  /** A file with the sparse matrix {@code x} of 3 rows and 2 columns. The library cannot create one. */
  private static byte[] sparse() {
    ByteBuffer bytes = ByteBuffer.allocate(264).order(ByteOrder.LITTLE_ENDIAN);
    bytes.put("%-116s".formatted("MATLAB 5.0 MAT-file").getBytes(StandardCharsets.US_ASCII)).putLong(0).putShort((short) 0x100)
        .putShort((short) 0x4D49);
    int[][] elements = {{14, 128}, {6, 8, 5, 3}, {5, 8, 3, 2}, {1, 1, 'x', 0}, {5, 12, 1, 0, 2, 0}, {5, 12, 0, 1, 3, 0}, {9, 24}};
    Arrays.stream(elements).flatMapToInt(Arrays::stream).forEach(bytes::putInt);
    return bytes.putDouble(2).putDouble(1).putDouble(3).array();
  }

  @Test
  void shouldReadTheSpikeTrainsOfNeoWithTheirUnit() throws IOException {
    Cell trains = Mat5.newCell(1, KnownRates.UNITS);
    for (int unit = 0; unit < KnownRates.UNITS; unit++) {
      Matrix times = SessionFiles.row(Arrays.stream(complete.times(unit)).map(time -> 1000 * time).toArray());
      trains.set(unit, Mat5.newStruct().set("times", times).set("times_units", Mat5.newString("ms")));
    }
    Cell segments = Mat5.newCell(1, 1).set(0, Mat5.newStruct().set("spiketrains", trains));

    assertTrueRates(files.matlab(Map.of("block", Mat5.newStruct().set("segments", segments))));
  }

  @Test
  void shouldTakeAColumnClusterWithRepeatedValuesForAClassOfUnits() throws IOException {
    Path file = files.npz(complete, time -> time, Map.of("unit_cluster", SessionFiles.npy(new long[] {0, 1, 0, 1, 0, 1})));

    assertThat(files.read(file).recording().units().numbers("cluster")).containsExactly(0, 1, 0, 1, 0, 1);
  }

  @Test
  void shouldReadTrialsWhoseColumnsAreRows() {
    Hdf5Writer writer = new Hdf5Writer(FileHeader.current("")).doubles("intervals/trials/start_time", new double[] {0, 5, 10}, 1, 3);

    assertThat(TrialFile.read(files.write(writer, "trials.nwb"), ReadingOptions.DEFAULT, new ReadingLog()).event(Trials.START))
        .containsExactly(0, 5, 10);
  }

  @Test
  void shouldNameFormatsThatAreNotRead() throws IOException {
    Path zarr = Files.createDirectories(files.folder().resolve("sorting.zarr/unit_ids")).getParent();
    Files.writeString(zarr.resolve(".zgroup"), "{}");
    assertThatThrownBy(() -> files.read(zarr)).hasMessageContainingAll("is a Zarr store", "spikeinterface");

    Path spikes = files.npz(complete, time -> time, Map.of());
    Map.of("ARROW1", "read_feather", "PAR1\u0015 cut off", "read_parquet", "PK\u0003\u0004 cut off", "read_excel").forEach(
        (content, function) -> assertThatThrownBy(
            () -> files.read(spikes, Files.writeString(files.folder().resolve("table"), content), ReadingOptions.DEFAULT))
            .isInstanceOf(DataFileException.class).hasMessageContaining("pandas." + function));
  }

  @Test
  void shouldSayThatAMissingColumnMayBeInPickledMetadata() throws IOException {
    Path spikes = Files.move(files.npz(complete, time -> time, Map.of()), files.folder().resolve("spikes.npz"));
    Path trials = files.npz(
        Map.of(
            "type", SessionFiles.npy(new String[] {"IntervalSet"}), "start", SessionFiles.npy(new double[] {5, 8}),
            "end", SessionFiles.npy(new double[] {7, 10}), "_metadata", SessionFiles.npy("|O", "", new byte[0])));

    assertThatThrownBy(() -> convert(files.read(spikes, trials, ReadingOptions.DEFAULT)))
        .hasMessageContainingAll("no such column", "pickles");
  }
}
