package io.entrain.job.convert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.entrain.ConvertOptions;
import io.entrain.Entrain;
import io.entrain.engine.linalg.Vectors;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.recordings.SignalLayout;
import io.entrain.recordings.TrialSignals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.DoubleFunction;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A signal is the same in every form in which people save it, or it is refused. The time series is the time itself. */
class SignalConversionTest {
  private static final int TRIALS = 12;
  private static final double CUE_S = 0.5;
  private static final double WINDOW_S = 0.4;
  private static final int BINS = 20;
  private static final double[] TIMES_S = Vectors.of(100 * TRIALS, i -> i / 100.0);

  @TempDir
  Path folder;

  private static double clickS(int trial) {
    return 0.0125 + 0.02 * trial;
  }

  private Path write(String name, String header, Stream<String> rows) throws IOException {
    return Files.writeString(folder.resolve(name), rows.collect(Collectors.joining("\n", header + "\n", "\n")));
  }

  private static Stream<String> ofTrials(IntFunction<String> row) {
    return IntStream.range(0, TRIALS).mapToObj(row);
  }

  private static Stream<String> ofTimes(DoubleFunction<String> row) {
    return Arrays.stream(TIMES_S).mapToObj(row);
  }

  private Path arrays(Consumer<Hdf5Writer> content) {
    Hdf5Writer writer = new Hdf5Writer(FileHeader.current(""));
    content.accept(writer);
    writer.write(folder.resolve("arrays.h5"));
    return folder.resolve("arrays.h5");
  }

  private TrialSignals convert(Object... signals) throws IOException {
    SplittableRandom random = new SplittableRandom(1);
    Path spikes = write("spikes.csv", "unit,time", random.doubles(900, 0, TRIALS).sorted().mapToObj(s -> random.nextInt(3) + "," + s));
    Path trials = write(
        "trials.csv", "trial,start_time,stop_time,cue,lick",
        ofTrials(i -> "%d,%d,%s,%s,%s".formatted(i + 1, i, i + 0.99, i + CUE_S, i + CUE_S + clickS(i))));
    ConvertOptions options = ConvertOptions.defaults().trials(trials).align("cue").window(0, WINDOW_S)
        .signals(Stream.of(signals).map(Object::toString).toArray(String[]::new));
    try (Hdf5File file = Hdf5File.open(Entrain.convert(spikes, folder.resolve("converted.h5"), options).file())) {
      return TrialSignals.read(file);
    }
  }

  /** Arrays of trials end with the window, so the first and the last bin are left out. */
  private static void assertIsTheTime(TrialSignals signals) {
    assertThat(signals.values()).hasSize(TRIALS);
    for (int trial = 0; trial < TRIALS; trial++) {
      for (int step = SignalLayout.step(0.02); step < SignalLayout.step(WINDOW_S - 0.02); step++) {
        assertThat((double) signals.values().get(trial)[step]).isCloseTo(trial + CUE_S + SignalLayout.timeS(step), within(1e-5));
      }
    }
  }

  private static void assertIsOneClick(TrialSignals signals) {
    for (int trial = 0; trial < TRIALS; trial++) {
      float[] expected = new float[signals.layout().steps()];
      expected[SignalLayout.step(clickS(trial))] = 1;
      assertThat(signals.values().get(trial)).isEqualTo(expected);
    }
  }

  @Test
  void shouldReadATimeSeriesFromTablesOnAnyStatedClock() throws IOException {
    assertIsTheTime(convert(write("hand.csv", "time,x", ofTimes(s -> s + "," + s))));
    assertIsTheTime(convert(write("hand.csv", "x,time_ms", ofTimes(s -> s + "," + 1000 * s).toList().reversed().stream())));
    assertIsTheTime(convert(write("hand.csv", "time,x,comment", ofTimes(s -> s + "," + s + ",fine")) + ":x"));
    assertIsTheTime(convert(write("hand.csv", "trial,time_from_cue,x", ofTimes(s -> ((int) s + 1) + "," + (s % 1 - CUE_S) + "," + s))));
  }

  @Test
  void shouldReadATimeSeriesFromArrays() throws IOException {
    assertIsTheTime(convert(arrays(file -> file.doubles("t", TIMES_S).doubles("d", TIMES_S))));
    assertIsTheTime(convert(arrays(file -> file.doubles("x", Vectors.of(TIMES_S.length, i -> TIMES_S[i] + 0.005))) + ":x@10ms"));
    double[] bins = Vectors.of(TRIALS * BINS, i -> Math.floorDiv(i, BINS) + CUE_S + (i % BINS + 0.5) * WINDOW_S / BINS);
    assertIsTheTime(convert(arrays(file -> file.doubles("x", bins, TRIALS, BINS)) + "@20ms"));
  }

  @Test
  void shouldReadBothKindsOfTimeSeriesOfNwb() throws IOException {
    String group = "processing/behavior/hand";
    assertIsTheTime(convert(arrays(file -> file.doubles(group + "/data", TIMES_S).doubles(group + "/timestamps", TIMES_S)) + ":hand"));
    Path regular = arrays(
        file -> file.doubles(group + "/data", Arrays.copyOfRange(TIMES_S, 10, TIMES_S.length))
            .doubles(group + "/starting_time", new double[] {0.1}).attribute(group + "/starting_time", "rate", 100.0));
    assertIsTheTime(convert(regular + ":" + group));
  }

  @Test
  void shouldReadEventsFromAColumnATableOrAVector() throws IOException {
    assertIsOneClick(convert("lick"));
    assertIsOneClick(convert(write("clicks.csv", "time,side,remark", ofTrials(i -> (i + CUE_S + clickS(i)) + ",left,"))));
    assertIsOneClick(convert(write("clicks.csv", "trial,time_from_cue", ofTrials(i -> (i + 1) + "," + clickS(i)))));
    assertIsOneClick(convert(arrays(file -> file.doubles("t", Vectors.of(TRIALS, i -> i + CUE_S + clickS(i))))));
  }

  private void assertRefused(Object signal, String... parts) {
    assertThatThrownBy(() -> convert(signal)).hasMessageContainingAll(parts);
    assertThat(folder.resolve("converted.h5")).doesNotExist();
  }

  @Test
  void shouldRefuseGaps() throws IOException {
    assertRefused(write("hand.csv", "time,x", ofTimes(s -> s + "," + (s > 3.6 && s < 3.8 ? "" : s))), "1 of 12 windows", "trial 4", "gaps");
  }

  @Test
  void shouldRefuseAnotherClock() throws IOException {
    assertRefused(write("hand.csv", "time,x", ofTimes(s -> (s + 100) + "," + s)), "12 of 12 windows", "on the clock of cue");
    assertRefused(write("hand.csv", "time,x", ofTimes(s -> 1000 * s + "," + s)), "time_ms");
    assertRefused(write("clicks.csv", "time", ofTrials(i -> Double.toString(1000 * (i + CUE_S)))), "events in only 0 of 12");
  }

  @Test
  void shouldRefuseAWrongLength() {
    assertRefused(arrays(file -> file.doubles("x", new double[TRIALS * (BINS - 1)], TRIALS, BINS - 1)) + "@20ms", "(12 trials, 20 bins)");
    assertRefused(arrays(file -> file.doubles("x", Arrays.copyOf(TIMES_S, 1100))) + "@10ms", "1 of 12 windows", "trial 12");
  }

  @Test
  void shouldRefuseTrialsThatCountFromAnotherNumber() throws IOException {
    assertRefused(write("clicks.csv", "trial,time_from_cue", ofTrials(i -> i + ",0.1")), "which the recording lacks");
  }

  @Test
  void shouldRefuseDoubtfulCells() throws IOException {
    assertRefused(write("clicks.csv", "time,side", ofTrials(i -> (i + 0.6) + (i == 3 ? ",Left" : ",left"))), "in two ways");
    assertRefused(write("hand.csv", "time,x", ofTimes(s -> (s == 0 ? "" : s) + "," + s)), "a sample without a time");
  }

  @Test
  void shouldNameTheColumnsIfASignalIsNotFound() {
    assertRefused("licks", "neither a file nor a column", "lick");
  }
}
