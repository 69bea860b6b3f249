package io.entrain.job.convert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.within;

import io.entrain.ConvertOptions;
import io.entrain.Entrain;
import io.entrain.engine.linalg.Vectors;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.job.Warning;
import io.entrain.recordings.SignalKind;
import io.entrain.recordings.SignalLayout;
import io.entrain.recordings.SignalLayout.Reading;
import io.entrain.recordings.TrialSignals;
import io.entrain.recordings.conversion.Readings;
import io.entrain.recordings.signal.SignalOffer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntToDoubleFunction;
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

  private final ConvertOptions options = ConvertOptions.defaults().align("cue").window(0, WINDOW_S);
  private List<String> notes = List.of();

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
    return convertFrom(
        write("spikes.csv", "unit,time", random.doubles(900, 0, TRIALS).sorted().mapToObj(s -> random.nextInt(3) + "," + s)), signals);
  }

  private TrialSignals convertFrom(Path recording, Object... signals) throws IOException {
    options.trials(
        write(
            "trials.csv", "trial,start_time,stop_time,cue,lick,contrast,side",
            ofTrials(i -> "%d,%d,%s,%s,%s,%s,%s".formatted(i + 1, i, i + 0.99, i + CUE_S, i + CUE_S + clickS(i), level(i), side(i)))));
    return read(recording, signals);
  }

  private TrialSignals read(Path recording, Object... signals) {
    options.signals(Stream.of(signals).map(Object::toString).toArray(String[]::new));
    var converted = Entrain.convert(recording, folder.resolve("converted.h5"), options);
    notes = converted.warnings().stream().map(Warning::message).filter(text -> text.contains("signals")).toList();
    try (Hdf5File file = Hdf5File.open(converted.file())) {
      return TrialSignals.read(file);
    }
  }

  private static double level(int trial) {
    return 0.5 + 0.125 * (trial % 3);
  }

  private static String side(int trial) {
    return trial % 2 == 0 ? "left" : "right";
  }

  /** An NWB file with spikes that are late by some time, and with further content. */
  private Path nwb(double lateS, Consumer<Hdf5Writer> content) {
    Hdf5Writer writer = new Hdf5Writer(FileHeader.current(""));
    writer.doubles("units/spike_times", new SplittableRandom(1).doubles(300, lateS, TRIALS + lateS).sorted().toArray())
        .ints("units/spike_times_index", new int[] {300}).ints("units/id", new int[1]);
    content.accept(writer);
    writer.write(folder.resolve("session.nwb"));
    return folder.resolve("session.nwb");
  }

  private static Hdf5Writer series(Hdf5Writer file, String group, double[] timesS, double[] values) {
    return file.doubles(group + "/data", values).doubles(group + "/timestamps", timesS);
  }

  /** Each trial has an edge 0.1 s after its cue, and another one 0.2 s later. */
  private static double edgeS(int edge) {
    return Math.floorDiv(edge, 2) + CUE_S + 0.1 + 0.2 * (edge % 2);
  }

  private static void assertIsABox(TrialSignals signals, IntToDoubleFunction height) {
    for (int trial = 0; trial < TRIALS; trial++) {
      float[] expected = new float[signals.layout().steps()];
      Arrays.fill(expected, SignalLayout.step(0.1), SignalLayout.step(0.3), (float) height.applyAsDouble(trial));
      assertThat(signals.values().get(trial)).isEqualTo(expected);
    }
  }

  /** The values of the option that a question offers. */
  private List<String> answers(Object... signals) {
    return Readings.in(catchThrowable(() -> convert(signals))).orElseThrow().possible().stream()
        .map(reading -> reading.options().get("--signal-kind")).toList();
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

  @Test
  void shouldGiveAStepTheMeanOfItsSamples() throws IOException {
    TrialSignals signals = convert(arrays(file -> file.doubles("x", Vectors.of(1000 * TRIALS, i -> i % 1000 == 600 ? 5 : 0))) + "@1ms");
    float[] expected = new float[signals.layout().steps()];
    expected[SignalLayout.step(0.1)] = 1;
    assertThat(signals.values()).allSatisfy(values -> assertThat(values).isEqualTo(expected));
  }

  @Test
  void shouldBridgeLostSamplesAndNameTheirCodes() throws IOException {
    assertIsTheTime(convert(write("hand.csv", "time,x", ofTimes(s -> s + "," + (s % 0.25 < 0.03 ? "" : s)))));
    assertThat(notes).isEmpty();
    convert(write("hand.csv", "time,x", ofTimes(s -> s + "," + (s % 0.25 == 0 ? 1023 : s))));
    assertThat(notes).singleElement().asString().contains("jumps to 1023 in 48 rows of the channel x");
  }

  @Test
  void shouldAskWhatRareRowsAreAndReadEachAnswer() throws IOException {
    Path beam = write("beam.csv", "time,on", IntStream.range(-1, 2 * TRIALS).mapToObj(edge -> edgeS(edge) + "," + (edge + 1) % 2));
    Path tones = write("tones.csv", "time,level", ofTrials(i -> (i + CUE_S) + "," + level(i)));
    assertThat(answers(beam, tones)).containsExactly("beam=smooth", "beam=held", "beam=events");
    options.signalKind("beam=held");
    assertIsABox(convert(beam), _ -> 1);
    assertThat(answers(beam, tones)).contains("beam=held,tones=held", "beam=held,tones=events");
    options.signalKind("beam=held,tones=events");
    TrialSignals both = convert(beam, tones);
    assertThat(both.layout().reading(1)).isEqualTo(new Reading(SignalKind.EVENTS, 0.75));
    assertThat(both.values().get(1)[2 * SignalLayout.step(0) + 1]).isEqualTo(0.625f);
  }

  @Test
  void shouldOfferToHoldAWheelThatRests() throws IOException {
    Path wheel = write("wheel.csv", "time,x", ofTimes(s -> s % 1 < 0.7 ? s + "," + s : "").filter(row -> !row.isEmpty()));
    assertThatThrownBy(() -> convert(wheel)).hasMessageContainingAll("wheel=held", "it has a gap").hasMessageNotContaining("clock");
    options.signalKind("wheel=held");
    assertThat(convert(wheel).values().get(2)[SignalLayout.step(0.39)]).isEqualTo(2.69f);
  }

  @Test
  void shouldNotAskAboutRegularOrSmoothSamples() throws IOException {
    SplittableRandom random = new SplittableRandom(3);
    assertIsTheTime(convert(write("slow.csv", "time,x", IntStream.rangeClosed(0, 8 * TRIALS).mapToObj(i -> i / 8.0 + "," + i / 8.0))));
    assertThat(convert(write("hand.csv", "time,x", random.doubles(3000, 0, TRIALS).mapToObj(s -> s + "," + s))).layout().reading(0).kind())
        .isEqualTo(SignalKind.SMOOTH);
    assertThat(convert(write("noise.csv", "time,x", ofTimes(s -> s + "," + random.nextDouble(2 * Math.PI)))).layout().reading(0).kind())
        .isEqualTo(SignalKind.SMOOTH);
  }

  @Test
  void shouldReadTheKindsThatNwbStates() throws IOException {
    double[] edgesS = Vectors.of(2 * TRIALS, SignalConversionTest::edgeS);
    double[] clicksS = Vectors.of(TRIALS, i -> i + CUE_S + clickS(i));
    Path file = nwb(0, writer -> {
      series(writer, "a/light", edgesS, Vectors.of(2 * TRIALS, i -> 1 - 2 * (i % 2)))
          .attribute("a/light", "neurodata_type", "IntervalSeries");
      series(writer, "a/beam", Vectors.of(2 * TRIALS + 1, i -> edgeS(i - 1)), Vectors.of(2 * TRIALS + 1, i -> 3 * (i % 2)))
          .attribute("a/beam/data", "continuity", "step");
      series(writer, "a/drops", Vectors.of(TRIALS, i -> clicksS[(i + 5) % TRIALS]), Vectors.of(TRIALS, _ -> 2))
          .attribute("a/drops/data", "continuity", "instantaneous");
      series(writer, "a/licks", clicksS, Vectors.of(TRIALS, _ -> 1));
      writer.doubles("intervals/laser/start_time", Vectors.of(TRIALS, i -> edgeS(2 * i)))
          .doubles("intervals/laser/stop_time", Vectors.of(TRIALS, i -> edgeS(2 * i + 1)))
          .doubles("intervals/laser/power", Vectors.of(TRIALS, SignalConversionTest::level));
    });
    assertIsABox(convertFrom(file, "light"), _ -> 1);
    assertIsABox(convertFrom(file, "beam"), _ -> 3);
    assertIsABox(convertFrom(file, "laser"), SignalConversionTest::level);
    assertIsABox(convertFrom(file, "laser/start_time,stop_time"), _ -> 1);
    assertIsOneClick(convertFrom(file, "licks"));
    assertThat(convertFrom(file, "drops").values().getFirst()[SignalLayout.step(clickS(0))]).isEqualTo(2);
    assertThat(SignalOffer.in(file, Set.of())).extracting(offer -> offer.part() + " " + offer.kind().map(SignalKind::word).orElse("?"))
        .containsExactlyInAnyOrder("a/light intervals", "a/beam held", "a/drops events", "a/licks ?", "intervals/laser intervals");
  }

  @Test
  void shouldReadIntervalsFromTablesAndArrays() throws IOException {
    assertIsABox(convert(write("light.csv", "start_time,stop_time", ofTrials(i -> edgeS(2 * i) + "," + edgeS(2 * i + 1)))), _ -> 1);
    assertIsABox(
        convert(write("light.csv", "time,duration_ms,mw", ofTrials(i -> edgeS(2 * i) + ",200," + level(i)))), SignalConversionTest::level);
    assertIsABox(convert(arrays(file -> file.doubles("x", Vectors.of(2 * TRIALS, SignalConversionTest::edgeS), TRIALS, 2))), _ -> 1);
  }

  @Test
  void shouldTakeAnAngleTheShortWay() throws IOException {
    DoubleFunction<String> row = s -> s + "," + (360 + 20 * Math.sin(20 * s)) % 360;
    assertThat(answers(write("head.csv", "time,heading", ofTimes(row)))).containsExactly("head=smooth", "head=degrees");
    for (float[] values : convert(write("head.csv", "time,heading_deg", ofTimes(row))).values()) {
      assertThat(Vectors.of(values.length, i -> Math.abs(values[i] - 180))).satisfies(each -> {
        assertThat(Arrays.stream(each).min().orElseThrow()).isGreaterThan(159);
        assertThat(Arrays.stream(each).max().orElseThrow()).isLessThanOrEqualTo(180);
      });
    }
  }

  @Test
  void shouldMoveASignalWithTheClockOfItsFile() throws IOException {
    Consumer<Hdf5Writer> hand = writer -> series(writer, "a/hand", Vectors.of(TIMES_S.length, i -> TIMES_S[i] + 1.7), TIMES_S);
    options.clockOffset(-1.7);
    Path file = nwb(1.7, hand);
    assertIsTheTime(convertFrom(file, "hand"));
    assertIsTheTime(convertFrom(file, file + ":hand"));
    assertIsTheTime(convertFrom(file, write("hand.csv", "time,x", ofTimes(s -> s + "," + s))));
  }

  @Test
  void shouldKeepASignalOnTheClockOfTheTrialsInItsFile() {
    options.clockOffset(-1.7);
    Path file = nwb(
        1.7, writer -> series(writer, "a/hand", TIMES_S, TIMES_S).doubles("intervals/trials/start_time", Vectors.of(TRIALS, i -> i))
            .doubles("intervals/trials/cue", Vectors.of(TRIALS, i -> i + CUE_S)));
    assertIsTheTime(read(file, "hand"));
  }

  @Test
  void shouldAskWhetherAColumnHasTimesOrValues() throws IOException {
    assertThat(answers("contrast")).containsExactly("contrast=events", "contrast=held");
    options.signalKind("contrast=held");
    TrialSignals signals = convert("contrast", "side");
    assertThat(signals.layout().signals().getLast().channels()).containsExactly("left", "right");
    assertThat(Arrays.copyOf(signals.values().get(1), 3)).containsExactly(0.625f, 0, 1);
  }

  @Test
  void shouldTakeMeasuredTimesForEventsIfEachTrialHasItsOwnClock() throws IOException {
    options.trials(
        write(
            "trials.csv", "trial,start_time,stop_time,cue,water,loudness",
            ofTrials(i -> "%d,0,1,%s,%s,%s".formatted(i + 1, CUE_S, CUE_S + clickS(i), level(i)))));
    SplittableRandom random = new SplittableRandom(1);
    Path spikes = write("spikes.csv", "unit,trial,time", random.doubles(900).mapToObj(s -> "1," + (random.nextInt(TRIALS) + 1) + "," + s));
    assertIsOneClick(read(spikes, "water"));
    assertThatThrownBy(() -> read(spikes, "loudness")).hasMessageContaining("loudness=held");
  }

  @Test
  void shouldTakeNeitherACounterNorTheTimesForAChannel() throws IOException {
    assertIsTheTime(convert(write("hand.csv", "frame,time,x", ofTimes(s -> Math.round(100 * s) + "," + s + "," + s))));
    assertThat(notes).singleElement().asString().contains("frame only counts the rows");
    Path matrix = arrays(file -> file.doubles("x", Vectors.of(2 * TIMES_S.length, i -> TIMES_S[i / 2]), TIMES_S.length, 2));
    assertIsTheTime(convert(matrix));
    assertIsTheTime(convert(matrix + "@10ms"));
  }

  @Test
  void shouldAccountForEachColumnAndRowOfEvents() throws IOException {
    assertRefused(write("a.csv", "time,side,remarks", ofTrials(i -> (i + 0.6) + ",left," + (i == 0 ? "ok" : ""))), "remarks has texts");
    Path tones = write("tones.csv", "time,side,level", ofTrials(i -> (i == 5 ? "" : i + CUE_S) + "," + side(i) + "," + level(i)));
    assertRefused(tones, "side, level", "signal_kind");
    options.signalKind("tones=events");
    assertThat(convert(tones).values().get(1)[2 * SignalLayout.step(0) + 1]).isEqualTo(0.625f);
    assertThat(notes).singleElement().asString().contains("1 of 12 rows have no time");
  }

  @Test
  void shouldRefuseContradictionsAndWrongKinds() throws IOException {
    assertRefused(arrays(file -> series(file, "x", TIMES_S, TIMES_S)) + ":x@20ms", "0.01 s apart");
    assertRefused(arrays(file -> series(file, "x", Vectors.of(1200, i -> TIMES_S[i] - 1), TIMES_S)) + ":x@10ms", "begin at -1 s");
    Path drops = write("drops.csv", "time,size", ofTrials(i -> (i + 0.6) + "," + (i - 1)));
    Map.of("drops=events", "the size -1", "drops=steps", "smooth, held", "drop=held", "must name one of", "drops=held", "Add a row")
        .forEach((kind, message) -> {
          options.signalKind(kind);
          assertRefused(drops, message);
        });
  }

  @Test
  void shouldNotHideAReadingOfTheRecordingBehindARefusedSignal() {
    SplittableRandom random = new SplittableRandom(1);
    Path file = arrays(
        writer -> writer.doubles("Q", Vectors.of(3600, _ -> random.nextInt(10) == 0 ? 1 : 0), 1200, 3)
            .doubles("angle", new double[2400], 1200, 2));
    options.dataset("Q").sourceBin(0.01).axes("time,unit");
    assertThatThrownBy(() -> convertFrom(file, "angle")).hasMessageContaining("--values counts gives");
  }

  @Test
  void shouldAccountForEachArrayOfAWholeFile() throws IOException {
    assertIsTheTime(convert(arrays(file -> file.doubles("t", TIMES_S).doubles("speed", TIMES_S))));
    assertThat(convert(arrays(file -> file.doubles("t", TIMES_S).doubles("d", TIMES_S).doubles("y", TIMES_S))).layout().width())
        .isEqualTo(2);
    Files.delete(folder.resolve("converted.h5"));
    assertRefused(arrays(file -> file.doubles("t", TIMES_S).doubles("speed", new double[7])), "do not make one signal", "speed");
  }

  @Test
  void shouldFollowTheSamplingRateOfAFile() throws IOException {
    double[] rate = {100};
    Path file = arrays(writer -> writer.doubles("x", Vectors.of(TIMES_S.length, i -> TIMES_S[i] + 0.005)).doubles("sampling_rate", rate));
    assertRefused(file + ":x@20ms", "says 100 Hz", "@10ms");
    assertRefused(file, "says 100 Hz", "@10ms");
    assertIsTheTime(convert(file + "@10ms"));
    assertIsTheTime(
        convert(arrays(writer -> writer.doubles("t", Vectors.of(TIMES_S.length, i -> i)).doubles("x", TIMES_S).doubles("fs", rate))));
  }

  @Test
  void shouldLoseNothingThatPynappleHasSaved() throws IOException {
    Function<String, Path> intervals = metadata -> arrays(
        file -> file.doubles("start", Vectors.of(TRIALS, i -> edgeS(2 * i))).doubles("end", Vectors.of(TRIALS, i -> edgeS(2 * i + 1)))
            .texts("type", List.of("IntervalSet")).texts("_metadata", List.of(metadata)));
    assertRefused(intervals.apply("{\"power\": {}}"), "metadata", "FILE:start,end");
    assertIsABox(convert(intervals.apply("{\"power\": {}}") + ":start,end"), _ -> 1);
    assertIsABox(convert(intervals.apply("{}")), _ -> 1);
    Path group = arrays(
        file -> file.doubles("t", Vectors.of(TRIALS, i -> i + CUE_S)).doubles("d", Vectors.of(TRIALS, SignalConversionTest::level))
            .doubles("index", Vectors.of(TRIALS, i -> i % 2)).ints("keys", new int[] {0, 1}).texts("type", List.of("TsGroup")));
    assertThat(convert(group).values().get(1)[2 * SignalLayout.step(0) + 1]).isEqualTo(0.625f);
  }

  @Test
  void shouldUseTheTagsAndTheFactorsOfChannelsOfNwb() throws IOException {
    Path file = nwb(0, writer -> {
      series(writer, "a/lfp", TIMES_S, Vectors.of(TIMES_S.length, i -> TIMES_S[i] / 2))
          .doubles("a/lfp/channel_conversion", new double[] {2});
      writer.doubles("intervals/epochs/start_time", Vectors.of(TRIALS, i -> edgeS(2 * i)))
          .doubles("intervals/epochs/stop_time", Vectors.of(TRIALS, i -> edgeS(2 * i + 1)))
          .texts("intervals/epochs/tags", ofTrials(SignalConversionTest::side).toList())
          .ints("intervals/epochs/tags_index", IntStream.rangeClosed(1, TRIALS).toArray())
          .ints("intervals/epochs/timeseries_index", new int[TRIALS]);
    });
    assertIsTheTime(convertFrom(file, "lfp"));
    TrialSignals epochs = convertFrom(file, "epochs");
    assertThat(epochs.layout().signals().getFirst().channels()).containsExactly("left", "right");
    assertThat(epochs.values().get(1)[2 * SignalLayout.step(0.2) + 1]).isEqualTo(1);
    assertThat(Entrain.convert(file, folder.resolve("converted.h5"), options).warnings()).extracting(Warning::message)
        .noneMatch(text -> text.contains("the trials are /intervals"));
  }

  @Test
  void shouldRefuseListsOfTimesInACell() throws IOException {
    Path file = nwb(0, _ -> {});
    for (String cell : List.of("[1.5 2.]", "[np.float64(1.5)]", "c(1, 2)", "1.5;2.5")) {
      options.trials(write("trials.csv", "start_time,cue,licks", ofTrials(i -> i + "," + (i + CUE_S) + ",\"" + cell + "\"")));
      assertThatThrownBy(() -> read(file, "licks")).hasMessageContainingAll("lists of numbers", "a row for each event");
    }
  }

  @Test
  void shouldTakeNeitherADurationNorAnIdForTheSizeOfAnInterval() throws IOException {
    IntFunction<String> bounds = i -> edgeS(2 * i) + "," + edgeS(2 * i + 1) + ",";
    assertRefused(write("light.csv", "start_time,stop_time,duration", ofTrials(i -> bounds.apply(i) + 7)), "different ends");
    assertRefused(write("light.csv", "start_time,stop_time,stim_id", ofTrials(i -> bounds.apply(i) + i % 3)), "seems to name kinds");
    assertIsABox(convert(write("light.csv", "start_time,stop_time,duration", ofTrials(i -> bounds.apply(i) + 0.2))), _ -> 1);
    assertIsABox(convert(write("light.csv", "start_time,stop_time,id", ofTrials(i -> bounds.apply(i) + (100 + 3 * i)))), _ -> 1);
  }

  @Test
  void shouldReadIntervalsWithoutALengthAsEvents() throws IOException {
    assertRefused(write("a.csv", "onset,duration,type", ofTrials(i -> (i + 0.6) + "," + 0.1 * (i % 2) + "," + side(i))), "last no time");
    assertIsOneClick(convert(write("a.csv", "onset,duration", ofTrials(i -> (i + CUE_S + clickS(i)) + ",0"))));
    assertIsOneClick(convert(write("a.csv", "onset,duration", ofTrials(i -> (i + CUE_S + clickS(i)) + ",n/a"))));
  }

  @Test
  void shouldRefuseAnAngleBesideOtherChannelsUnlessItNeverWraps() throws IOException {
    DoubleFunction<String> row = s -> s + "," + 200 * s % 360 + "," + s;
    assertRefused(write("head.csv", "time,heading,x", ofTimes(row)), "heading wraps around", "two signals");
    Path head = write("head.csv", "time,heading_deg,x", ofTimes(row));
    assertRefused(head, "heading_deg is an angle", "two signals");
    options.signalKind("head=degrees");
    assertRefused(head, "two signals");
    options.signalKind("b=smooth");
    assertThat(convert("a=" + head + ":heading_deg", "b=" + head + ":x").layout().reading(0).kind()).isEqualTo(SignalKind.DEGREES);
    assertThat(convert("b=" + write("eye.csv", "time,gaze_deg,x", ofTimes(s -> s + "," + s + "," + s))).layout().width()).isEqualTo(2);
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
    assertRefused(write("light.csv", "start_time,stop_time", ofTrials(i -> (i == 3 ? "" : i) + "," + (i + 0.7))), "no start_time");
  }

  @Test
  void shouldNameTheColumnsIfASignalIsNotFound() {
    assertRefused("licks", "neither a file nor a column", "lick");
  }
}
