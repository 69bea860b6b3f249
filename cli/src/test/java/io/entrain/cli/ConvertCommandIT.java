package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cli.output.ExitCode;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.recordings.ConvertedRecording;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** From a recording to a trained network. */
class ConvertCommandIT {
  private static final Path RECORDINGS = Path.of("../recordings/src/test/resources/recordings");

  /** The filter that also keeps the cluster which is labelled as noise. */
  private static final String WITH_NOISE = "quality != ''";

  /** Rate, correlations and digest of weights of the first network in {@link #shouldTrainAndValidateTheSameNetworkFromEachFormat}. */
  private static final AtomicReference<String> RESULTS = new AtomicReference<>("");

  @TempDir
  Path temporary;

  private CommandRun convert(Object... options) {
    Object[] words = new Object[options.length + 6];
    System.arraycopy(
        new Object[] {"convert", RECORDINGS.resolve("session.nwb"), temporary.resolve("r.h5"), "--align", "go_cue", "--window=0s:0.8s"}, 0,
        words, 0, 6);
    System.arraycopy(options, 0, words, 6, options.length);
    return CommandRun.of(words);
  }

  @Test
  void shouldTrainANetworkOnARecording() throws IOException {
    CommandRun converted = convert("--by", "side", "--folds", 3, "--keep-units", WITH_NOISE);
    assertThat(converted.err()).isEmpty();
    assertThat(converted.out()).contains("NWB file", "units: 8 of 8 are used", "side=left", "40 rows of 20 ms, from 0 s to 0.8 s");
    Path data = temporary.resolve("data");
    CommandRun initialised =
        CommandRun.of("init", data, "--rates", temporary.resolve("r.h5"), "--fold", 2, "--hold-out-neurons", "id == 8");
    assertThat(initialised.err()).isEmpty();
    assertThat(initialised.out()).contains("entrain.conf for the recording", "7 of 8 neurons are trained");
    List<String> neurons = Files.readAllLines(data.resolve("neurons.csv"));
    assertThat(neurons).hasSize(9);
    assertThat(neurons.getFirst()).startsWith("neuron,").contains("area", "quality", "role");
    assertThat(neurons.get(4)).contains("ALM", "held out");
    assertThat(CommandRun.of("train", data, "-n", 2).code()).isZero();
    CommandRun tested = CommandRun.of("test", data, "-n", 2, "--format", "svg");
    assertThat(tested.err()).isEmpty();
    assertThat(tested.out()).containsPattern("in ALM: mean .* \\(4 neurons\\)").containsPattern("in VISp: mean .* \\(3 neurons\\)");
    assertThat(Files.readString(data.resolve("test-correlation.csv"))).contains(",ALM").contains(",VISp");
    assertThat(CommandRun.of("inspect", data.resolve("test.h5")).out()).contains("file of Entrain", "correlation_trial", "/neurons/area");
  }

  /** All files contain the same session, so the networks that learn it are the same. */
  @ParameterizedTest
  @CsvSource({
    "phy, go_cue",
    "kilosort4, go_cue",
    "spikes.csv, go_cue",
    "session.npz, go_cue",
    "session.h5, go_cue",
    "session.jld2, go_cue",
    "session-v6.mat, go_cue",
    "session-v7.mat, go_cue",
    "session-v73.mat, go_cue",
    "session.nwb, go_cue",
    "alf, goCue_times",
    "alf-2019, goCue_times"
  })
  void shouldTrainAndValidateTheSameNetworkFromEachFormat(String recording, String event) throws IOException {
    Path converted = temporary.resolve("r.h5");
    List<Object> command =
        new ArrayList<>(List.of("convert", RECORDINGS.resolve(recording), converted, "--align", event, "--window=0s:0.8s", "--by", "side"));
    command.addAll(List.of("--keep-units", WITH_NOISE));
    if (event.equals("go_cue")) {
      command.addAll(List.of("--trials", RECORDINGS.resolve("trials.csv")));
    }
    assertThat(CommandRun.of(command.toArray()).out()).contains("units: 8 of 8 are used", "trials: 24 of 24 are used");
    Path data = Files.createDirectory(temporary.resolve("data"));
    Files.writeString(data.resolve("entrain.conf"), "seed = 1, Ncells = 8, K = 0, L = 2, train_duration = 800 ms, learn_every = 20 ms");
    assertThat(CommandRun.of("init", data, "--rates", converted).err()).isEmpty();
    CommandRun trained = CommandRun.of("train", data, "-n", 2, "--validate-every", 2, "--validate-trials", 2);
    Matcher results = Pattern.compile("(?m)^ +2 +1 +[0-9.]+((?: +-?[0-9.]+){5} +[0-9a-f]{16})$").matcher(trained.out());
    assertThat(results.find()).as(trained.out() + trained.err()).isTrue();
    assertThat(RESULTS.updateAndGet(first -> first.isEmpty() ? results.group(1) : first)).isEqualTo(results.group(1));
  }

  /** The first conversion groups the trials otherwise, and stores them in another order. */
  @ParameterizedTest
  @ValueSource(strings = {"", "--values=counts --source-bin=10ms --axes=time,unit"})
  void shouldConvertAConvertedRecordingAsItsSource(String reading) throws IOException {
    SplittableRandom random = new SplittableRandom(1);
    Path source = temporary.resolve("source.h5");
    Hdf5Writer writer = new Hdf5Writer(FileHeader.current(""));
    if (reading.isEmpty()) {
      writer.doubles("spike_times", random.doubles(6000, 0, 100).sorted().toArray());
      writer.ints("spike_clusters", random.ints(6000, 0, 3).toArray());
    } else {
      writer.ints("counts", random.ints(30_000, 0, 9).map(number -> number / 8).toArray(), 10_000, 3);
    }
    writer.write(source);
    StringBuilder table = new StringBuilder("start_time,stop_time,cue,go,side,task\n");
    for (int start = 3; start < 96; start += 3) {
      table.append(
          "%d,%d,%d.5,%d.%d,%s,%s\n".formatted(
              start, start + 2, start, start + 1, random.nextInt(3), random.nextBoolean() ? "left" : "right", start % 2 == 0 ? "A" : "B"));
    }
    String fromSource = reading + " --trials=" + Files.writeString(temporary.resolve("trials.csv"), table);
    String anew = " --align=go --window=-0.2s:0.4s --by=task --smooth=none";
    Path first = converted(source, "first.h5", fromSource + " --align=cue --window=-0.2s:1.2s --by=side");

    try (Hdf5File again = Hdf5File.open(converted(first, "again.h5", anew));
        Hdf5File direct = Hdf5File.open(converted(source, "direct.h5", fromSource + anew))) {
      assertThat(again.texts("tasks")).containsExactly("task=A", "task=B");
      assertThat(again.floats("rates")).containsExactly(direct.floats("rates"));
      assertThat(again.texts("trial_attributes/side")).isEqualTo(direct.texts("trial_attributes/side"));
    }
    converted(first, "again.h5", anew + " --folds=2");
  }

  @Test
  void shouldNotTakeTheStimulatedTrialsOfAConvertedRecordingForUndisturbedOnes() throws IOException {
    Path example = temporary.resolve("example.h5");
    CommandRun.succeed("example", example);
    String light = "name,trials,units,from,to\nlight,light == 'on',area == 'A',100ms,400ms\n";
    String again = "--align=tone --window=0s:0.5s --by=side";
    try (Hdf5File dark = Hdf5File.open(converted(example, "dark.h5", again));
        Hdf5File all = Hdf5File
            .open(converted(example, "all.h5", again + " --stimulations=" + Files.writeString(temporary.resolve("light.csv"), light)))) {
      assertThat(dark.doubles("trials/start")).hasSize(150);
      assertThat(all.doubles("trials/start")).hasSize(190);
    }
  }

  private Path converted(Path source, String name, String options) {
    CommandRun.succeed(
        Stream.concat(Stream.of("convert", source, temporary.resolve(name)), Stream.of(options.strip().split(" (?=--)"))).toArray());
    return temporary.resolve(name);
  }

  @Test
  void shouldNotReplaceAnotherRecordingByAConvertedOne() throws IOException {
    assertThat(convert().code()).isZero();
    Path first = temporary.resolve("r.h5");
    Path second = Files.copy(first, temporary.resolve("day2.h5"));
    CommandRun pooled = CommandRun.of("convert", first, second);
    assertThat(pooled.code()).isEqualTo(2);
    assertThat(pooled.err()).contains("r.h5: is converted already");
    assertThat(second).hasSameBinaryContentAs(first);
  }

  @Test
  void shouldKeepTheOptionsBeforeARepeatedList() {
    assertThat(convert("--by", "side", "--keep-units", "id < 5", "--by", "correct", "--dry-run").out())
        .contains("side=left", "correct=", "not id < 5", "from 0 s to 0.8 s");
  }

  @Test
  void shouldWriteNothingInADryRun() {
    CommandRun run = convert("--dry-run", "--keep-units", "quality == 'good' && rate > 1");
    assertThat(run.out()).contains("units: 6 of 8 are used", "2 dropped, not quality == 'good' && rate > 1: 7, 20", "nothing was written");
    assertThat(temporary.resolve("r.h5")).doesNotExist();
  }

  @Test
  void shouldTakeTrialsFromATableOfAnotherFile() {
    CommandRun run = CommandRun.of(
        "convert", RECORDINGS.resolve("spikes.csv"), temporary.resolve("r.h5"), "--window=0s:0.8s", "--trials",
        RECORDINGS.resolve("session.nwb") + ":/intervals/trials");
    assertThat(run.out()).contains("trials: 24 of 24 are used");
  }

  @Test
  void shouldSayThatSomeUnitsWereNotObservedAllTheTime() {
    CommandRun run = CommandRun.of(
        "convert", RECORDINGS.resolve("forms/observed.nwb"), temporary.resolve("r.h5"), "--window=2s:4s", "--bin=1s", "--trials",
        RECORDINGS.resolve("forms/observed.nwb") + ":/intervals/epochs");
    assertThat(run.out()).contains("units: 3 of 4 are used", "note: 2 units were not observed all the time");
  }

  @Test
  void shouldConvertCalciumImaging() {
    CommandRun run = CommandRun.of(
        "convert", RECORDINGS.resolve("forms/caiman.hdf5"), temporary.resolve("r.h5"), "--bin=100ms", "--smooth=none",
        "--values=deconvolved",
        "--mean-rate=2", "--keep-units", "accepted == 1 && rate > 0");
    assertThat(run.out()).contains("units: 1 of 3 are used", "1        1        2.00", "scaled to a mean of 2 Hz");
  }

  @Test
  void shouldTakeATimeAsThatOfAGaussian() {
    assertThat(convert("--smooth", "40ms").code()).isEqualTo(ExitCode.OK);
    assertThat(ConvertedRecording.session(temporary.resolve("r.h5")).orElseThrow().provenance()).contains("gauss:40");
  }

  @Test
  void shouldExplainMistakes() {
    assertThat(convert("--keep-units", "qualty == 'good'").err()).contains("--keep-units", "'qualty' is not a column", "quality");
    assertThat(convert("--smooth", "wide").err()).contains("--smooth wide: must be none, or gauss, box or exp");
    assertThat(convert("--time-unit", "h").err()).contains("must be s or ms");
    assertThat(convert("--by", "choice").code()).isEqualTo(ExitCode.BAD_INPUT);
  }

  @Test
  void shouldAskForTrialsIfAnOptionNeedsThem() throws IOException {
    Path spikes = Files.writeString(temporary.resolve("spikes.csv"), "unit,time\n1,0.5\n2,0.7\n1,0.9\n");
    Path target = temporary.resolve("session.h5");
    assertThat(CommandRun.of("convert", spikes, target, "--align", "cue").err()).contains("--align cue: ", "no trials", "--trials");
    assertThat(CommandRun.of("convert", spikes, target, "--by", "side").err()).contains("--by: ", "no trials", "--trials");
  }

  @Test
  void shouldListTheArraysOfAFileBeforeItAsksForTheirBins() throws IOException {
    Path archive = temporary.resolve("counts.npz");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
      zip.putNextEntry(new ZipEntry("counts.npy"));
      Files.copy(RECORDINGS.resolve("counts.npy"), zip);
    }
    assertThat(CommandRun.succeed("inspect", archive)).containsPattern("(?s)\ncounts +\\d+ x \\d+.*--source-bin");
  }

  @Test
  void shouldPrintACompleteCommandForEachReading() throws IOException {
    Path source = Files.copy(RECORDINGS.resolve("counts.npy"), temporary.resolve("x.npy"));

    CommandRun refused = CommandRun.of("convert", source, temporary.resolve("r.h5"), "--source-bin", "50ms");

    assertThat(refused.code()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(refused.err()).containsOnlyOnce("name them in order with --axes").containsOnlyOnce("say which with --values");
    Matcher reading = Pattern.compile("for 8 units, 24 trials, 0.8 s, .* Hz:\\R +\\S+ (convert .* --values counts)").matcher(refused.err());
    assertThat(reading.find()).as(refused.err()).isTrue();
    assertThat(reading.group(1)).endsWith(" --source-bin 50ms --axes trial,time,unit --values counts");
    assertThat(CommandRun.succeed((Object[]) reading.group(1).split(" "))).contains("units: 8 of 8 are used", "trials: 24 of 24 are used");
  }

  @Test
  void shouldInspectATableOfTrials() throws IOException {
    Path events = Files.writeString(temporary.resolve("events.csv"), "onset;duration;side\n0,5;2;left\n4,5;2;right\n");
    assertThat(CommandRun.of("inspect", events).out())
        .contains("table of trials", "trials: 2", "start_time: 0.5 to 4.5", "stop_time: 2.5 to");
    Path neurons = Files.writeString(temporary.resolve("neurons.csv"), "neuron,area\n1,ALM\n2,M1\n");
    assertThat(CommandRun.of("inspect", neurons).out()).contains("not a recording", "rows: 2", "area: ALM (1), M1 (1)");
  }

  @Test
  void shouldRefuseAnEmptyTableOfTrials() throws IOException {
    Path trials = Files.writeString(temporary.resolve("trials.csv"), "start_time,stop_time\n");
    assertThat(convert("--trials", trials).err()).contains("trials.csv: has no trials");
  }

  @Test
  void shouldQuoteTimesThatAreNoNumbers() throws IOException {
    Path trials = Files.writeString(temporary.resolve("trials.csv"), "start_time,go_cue\n0,0\n5,about 5\n6,n/a\n");
    assertThat(convert("--trials", trials).out()).contains(
        "trials: 1 of 3", "1 dropped, go_cue is 'about 5', not a number: 2",
        "1 dropped, no go_cue: 3");
  }

  @Test
  void shouldReportDroppedTrialsOnceInTextAndAsAWarningInJson() throws IOException {
    Path trials = Files.writeString(temporary.resolve("trials.csv"), "start_time,go_cue\n0,0\n6,n/a\n");
    assertThat(convert("--trials", trials).out()).containsOnlyOnce("dropped, no go_cue: 2");
    assertThat(convert("--trials", trials, "--output", "json").out()).contains("\"message\":\"1 of 2 trials dropped, no go_cue: 2\"");
  }

  @Test
  void shouldInspectRecordings() {
    assertThat(CommandRun.of("inspect", RECORDINGS.resolve("session.nwb")).out())
        .contains("NWB file", "8 units", "area: ALM (5), VISp (3)", "trials: 24", "side: ");
    assertThat(CommandRun.of("inspect", RECORDINGS.resolve("rates.jld2")).out()).contains("/rates", "2 x 8 x 16", "--source-bin");
  }

  @Test
  void shouldDescribeAsJsonWhatIsNoCompleteRecording() throws IOException {
    Path events = Files.writeString(temporary.resolve("events.csv"), ",stimOn_times,choice\n0,1.25,1\n1,6.25,-1\n2,11.25,1\n");

    assertThat(CommandRun.succeed("inspect", events, "--output", "json")).contains("\"format\":\"table of trials\"", "\"count\":3");
    assertThat(CommandRun.succeed("inspect", RECORDINGS.resolve("counts.npy"), "--output", "json"))
        .contains("\"problem\":\"", "--source-bin");
  }
}
