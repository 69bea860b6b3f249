package io.entrain.recordings.session.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.attributes.AttributeCsv;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.recordings.conversion.Conversion;
import io.entrain.recordings.conversion.RecordingSource;
import io.entrain.recordings.session.reading.Silence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Writes a random session with gaps and an offset of the clock in each format. All must give its true rates. */
class SameRatesTest {
  private static final int SESSIONS = Integer.getInteger("entrain.sessions", 3);

  @TempDir
  Path directory;

  /** How a session is written, with a clock that is ahead by some seconds. */
  private interface Writer {
    Path write(KnownRates truth, double aheadS, UsualNames names, Path folder) throws IOException;
  }

  /** Most formats cannot say when units were observed, so that only the spikes tell. */
  enum Format {
    CSV((truth, ahead, names, folder) -> SessionFiles.csv(truth.session(ahead), names, folder)),
    LINES((truth, ahead, names, folder) -> SessionFiles.lines(truth.session(ahead), names, folder)),
    COLUMNS(SameRatesTest::columns),
    PHY((truth, ahead, names, folder) -> SessionFiles.phy(truth.session(ahead), names, folder)),
    ALF((truth, ahead, names, folder) -> SessionFiles.alf(truth.session(ahead), names, folder)),
    SPIKE_INTERFACE((truth, ahead, names, folder) -> SessionFiles.sorting(truth.session(ahead), names, folder)),
    NPZ((truth, ahead, names, folder) -> SessionFiles.npz(truth.session(ahead), names, folder)),
    HDF5((truth, ahead, names, folder) -> SessionFiles.hdf5(truth.session(ahead), names, folder.resolve("session.h5"))),
    JULIA((truth, ahead, names, folder) -> SessionFiles.hdf5(truth.session(ahead), names, folder.resolve("session.jld2"))),
    MATLAB((truth, ahead, names, folder) -> SessionFiles.matlab(truth.session(ahead), names, folder)),
    NWB((truth, ahead, names, folder) -> SessionFiles.nwb(truth.session(ahead), names, folder)),
    NWB_WITH_INTERVALS(SameRatesTest::nwbWithIntervals),
    BINNED(SameRatesTest::binned);

    @SuppressWarnings("ImmutableEnumChecker") // the writers have no state
    private final Writer writer;

    Format(Writer writer) {
      this.writer = writer;
    }
  }

  @ParameterizedTest
  @EnumSource
  void shouldGiveTheTrueRates(Format format) throws IOException {
    Path trials = directory.resolve("trials.csv");
    AttributeCsv.write(trials, KnownRates.trials());
    for (int seed = 1; seed <= SESSIONS; seed++) {
      KnownRates truth = KnownRates.withGaps(seed);
      double aheadS = new Random(seed).nextInt(100_000) / 100.0;
      Path source = format.writer.write(truth, aheadS, new UsualNames(seed), Files.createDirectory(directory.resolve("session" + seed)));

      Conversion conversion =
          RecordingSource.read(source, Optional.of(trials), KnownRates.options(1, 1, -aheadS), false, ProgressListener.NONE)
              .convert(
                  "test", KnownRates.settings("cue", 1, format == Format.NWB_WITH_INTERVALS ? Silence.KEEP : Silence.DROP_GAPS),
                  ProgressListener.NONE);

      assertThat(KnownRates.ratesHz(conversion)).as("seed %d", seed).containsExactly(truth.ratesHz(_ -> true), within(1e-4));
    }
  }

  /** A column for each unit, headed by its number. */
  private static Path columns(KnownRates truth, double aheadS, UsualNames names, Path folder) throws IOException {
    double[][] times = IntStream.range(0, KnownRates.UNITS).mapToObj(truth.session(aheadS)::times).toArray(double[][]::new);
    String padding = names.either("", "NaN", "0");
    Stream<String> rows = IntStream.range(0, Arrays.stream(times).mapToInt(own -> own.length).max().orElseThrow())
        .mapToObj(
            row -> Arrays.stream(times).map(own -> row < own.length ? Double.toString(own[row]) : padding)
                .collect(Collectors.joining(",")));
    return Files.write(folder.resolve("columns.csv"), Stream.concat(Stream.of("0,1,2,3,4,5"), rows).toList());
  }

  private static Path nwbWithIntervals(KnownRates truth, double aheadS, UsualNames names, Path folder) {
    double[] intervals = Arrays.stream(truth.gaps())
        .flatMapToDouble(gap -> DoubleStream.of(0, KnownRates.startS(gap[0]), KnownRates.startS(gap[1]), 1000)).map(time -> time + aheadS)
        .toArray();
    Path file = folder.resolve(names.of("session.nwb"));
    ObservedTimeTest.nwb(truth.session(aheadS)).doubles("units/obs_intervals", intervals, 2 * KnownRates.UNITS, 2)
        .ints("units/obs_intervals_index", IntStream.rangeClosed(1, KnownRates.UNITS).map(unit -> 2 * unit).toArray()).write(file);
    return file;
  }

  /** Counts in the trials only, with the time of each bin. */
  private static Path binned(KnownRates truth, double aheadS, UsualNames names, Path folder) {
    double[] starts = Arrays.stream(KnownRates.ofTrials(KnownRates::startS))
        .flatMap(start -> IntStream.range(0, 200).mapToDouble(bin -> start + bin / 100.0)).toArray();
    new Hdf5Writer(FileHeader.current("")).doubles("spike_counts", truth.counts(starts, 0.01), starts.length, KnownRates.UNITS)
        .doubles(names.either("time", "t", "timestamps"), Arrays.stream(starts).map(time -> time + aheadS).toArray())
        .write(folder.resolve("binned.h5"));
    return folder.resolve("binned.h5");
  }
}
