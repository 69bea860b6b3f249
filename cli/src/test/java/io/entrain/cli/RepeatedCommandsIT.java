package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static picocli.CommandLine.populateCommand;

import io.entrain.cli.output.ExitCode;
import io.entrain.cluster.transfer.FileTree;
import io.entrain.job.JobContext;
import io.entrain.job.JobEvent;
import io.entrain.job.JobListener;
import io.entrain.job.fit.CrossValidationJob;
import io.entrain.job.fit.FitJob;
import io.entrain.job.sweep.SweepJob;
import io.entrain.request.CrossValidateRequest;
import io.entrain.request.FitRequest;
import io.entrain.request.FitSpec;
import io.entrain.request.SweepRequest;
import io.entrain.training.FewTrials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Repeats each kind of job in each state, place and with each kind of options. A job must reach the result of an undisturbed one, or be
 * refused without a change of any file.
 */
@DisabledOnOs(OS.WINDOWS)
@ExtendWith(FewTrials.class)
class RepeatedCommandsIT {
  private static final int LOOPS = 4;
  private static final FitSpec SPEC =
      populateCommand(new FitSpec(), "--no-couplings").withLoops(LOOPS).withSeed(7L).withSettings(List.of("penlambda=5"));
  private static final String EQUAL_FIT = "-n|4|--no-couplings|--seed=7|--inputs=tiled|--set|penlambda = 5.0";

  /** The files that each run of a cluster changes, also one that fails. */
  private static final Pattern OF_RUNS = Pattern.compile("events\\.jsonl|run\\.json.*");

  /** The options are separated by bars. A sweep records none of them, and the others only go on with them without a recording. */
  enum Kind {
    FIT("fit", "comparison-variance.csv", EQUAL_FIT, "-n|4", "--couplings"),
    STUDY("cross-validate", "cross-validation.csv", EQUAL_FIT, "--output=text", "--seed=7|--set=penlambda=3"),
    SWEEP("sweep", "sweep/seed=1/test.h5", "-n|4|--ntrials=2|--seeds=2", "-n|4|--ntrials=2", "-n|1");

    final String command;
    final String result;
    final String equal;
    final String omitted;
    final String contradicting;

    Kind(String command, String result, String equal, String omitted, String contradicting) {
      this.command = command;
      this.result = result;
      this.equal = equal;
      this.omitted = omitted;
      this.contradicting = contradicting;
    }
  }

  enum State {
    NEW, INTERRUPTED, COMPLETE
  }

  /** Where the command runs. A fetched directory has come from the cluster, and is continued on this machine. */
  enum Place {
    LOCAL, SUBMITTED, FETCHED
  }

  enum Options {
    EQUAL, OMITTED, CONTRADICTING
  }

  record Row(Kind kind, State state, Place place, Options options) {
    /** Each submission starts a process, so the regular check has only one for each kind of fit. */
    boolean isQuick() {
      return place == Place.LOCAL || (place == Place.SUBMITTED && state == State.INTERRUPTED && options == Options.OMITTED
          && kind != Kind.SWEEP);
    }
  }

  @TempDir
  static Path shared;

  private static LabNode node;
  private static Path recording;

  @TempDir
  Path laptop;

  @BeforeAll
  static void start() throws IOException {
    node = new LabNode(Files.createDirectory(shared.resolve("host")));
    recording = convert(shared, 1);
    for (Kind kind : Kind.values()) {
      begin(kind, State.INTERRUPTED);
      begin(kind, State.COMPLETE);
    }
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  /** In 24 trials, each of 6 units fires most at another time. */
  private static Path convert(Path folder, int seed, String... options) throws IOException {
    StringBuilder spikes = new StringBuilder("unit,time\n");
    StringBuilder trials = new StringBuilder("start_time,stop_time\n");
    SplittableRandom random = new SplittableRandom(seed);
    for (int trial = 0; trial < 24; trial++) {
      trials.append(trial + "," + (trial + 0.4) + "\n");
      for (int spike = 0; spike < 60; spike++) {
        spikes.append(spike % 6 + "," + (trial + Math.clamp(random.nextGaussian(0.08 + 0.04 * (spike % 6), 0.05), 0, 0.39)) + "\n");
      }
    }
    Path file = Files.createDirectories(folder).resolve("session.h5");
    Stream<Object> words = Stream.of(
        "convert", Files.writeString(folder.resolve("spikes.csv"), spikes), file, "--trials",
        Files.writeString(folder.resolve("trials.csv"), trials), "--window=0s:0.4s", "--folds=2");
    CommandRun.succeed(Stream.concat(words, Stream.of(options)).toArray());
    return file;
  }

  private static Path stored(Kind kind, State state) {
    return shared.resolve(kind + "-" + state);
  }

  /** An interrupted job stops after two loops, or after its first fit. */
  private static void begin(Kind kind, State state) throws IOException {
    AtomicBoolean halfway = new AtomicBoolean();
    JobContext context = JobContext.local(1, new JobListener() {
      @Override
      public void advanced(String phase, long done, long total) {
        halfway.compareAndSet(false, phase.equals("training") && done == 2);
      }

      @Override
      public void report(JobEvent event) {
        halfway.compareAndSet(false, event instanceof CrossValidationJob.FitEnded);
      }

      @Override
      public boolean stopRequested() {
        return state == State.INTERRUPTED && halfway.get();
      }
    });
    Path directory = stored(kind, state);
    switch (kind) {
      case FIT -> FitJob.run(FitRequest.of(directory, recording, SPEC), context);
      case STUDY -> CrossValidationJob.run(CrossValidateRequest.of(directory, recording, SPEC, null), context);
      case SWEEP ->
          SweepJob
              .run(
                  populateCommand(new SweepRequest(), TinyNetwork.in(directory, "").toString(), "--seeds=2", "-n=" + LOOPS, "--ntrials=2"),
                  context);
    }
    assertThat(Files.exists(directory.resolve(kind.result))).isEqualTo(state == State.COMPLETE);
  }

  private Path copy(Kind kind, State state, String name) throws IOException {
    Path directory = laptop.resolve(name);
    if (state == State.NEW) {
      return kind == Kind.SWEEP ? TinyNetwork.in(directory, "") : directory;
    }
    try (Stream<Path> files = Files.walk(stored(kind, state))) {
      for (Path file : files.toList()) {
        Files.copy(file, directory.resolve(stored(kind, state).relativize(file)));
      }
    }
    return directory;
  }

  private static CommandRun run(Kind kind, Path directory, @Nullable Path session, String options) {
    Stream<Object> words =
        kind == Kind.SWEEP || session == null ? Stream.of(kind.command, directory) : Stream.of(kind.command, directory, session);
    Stream<String> format = kind == Kind.STUDY ? Stream.of() : Stream.of("--format=svg");
    return CommandRun
        .in(node.environment("anna"), Stream.of(words, format, Stream.of(options.split("\\|"))).flatMap(each -> each).toArray());
  }

  private static void succeed(Kind kind, Path directory, @Nullable Path session, String options) {
    CommandRun run = run(kind, directory, session, options);
    assertThat(run.code()).as(run.out() + run.err()).isZero();
  }

  private static String submitted(String options) {
    return options + "|--submit|--wait";
  }

  private static Map<String, String> contents(Path directory) {
    return !Files.exists(directory)
        ? Map.of()
        : FileTree.of(directory).files().stream().map(FileTree.Entry::name).filter(OF_RUNS.asMatchPredicate().negate())
            .collect(Collectors.toMap(name -> name, name -> FileTree.fingerprint(directory.resolve(name))));
  }

  /** The files that training and simulation write, with their times. */
  private static List<FileTree.Entry> computed(Path directory) {
    return FileTree.of(directory).files().stream().filter(file -> file.name().matches(".*(ckpt.*|test\\.h5)")).toList();
  }

  /** Returns the output. */
  private static String assertRefused(Path directory, Supplier<CommandRun> command) {
    Map<String, String> before = contents(directory);
    CommandRun run = command.get();
    assertThat(run.code()).as(run.out()).isIn(ExitCode.BAD_INPUT, ExitCode.FAILED);
    assertThat(contents(directory)).isEqualTo(before);
    return run.out() + run.err();
  }

  /** Nothing can be fetched before it exists. */
  private static Stream<Row> rows() {
    return Stream.of(Kind.values()).flatMap(
        kind -> Stream.of(State.values()).flatMap(
            state -> Stream.of(Place.values())
                .flatMap(place -> Stream.of(Options.values()).map(options -> new Row(kind, state, place, options)))))
        .filter(row -> row.state != State.NEW || row.place != Place.FETCHED);
  }

  static Stream<Row> quickRows() {
    return rows().filter(Row::isQuick);
  }

  static Stream<Row> slowRows() {
    return rows().filter(row -> !row.isQuick());
  }

  @ParameterizedTest
  @MethodSource("quickRows")
  void shouldReachTheSameResultOrChangeNothing(Row row) throws IOException {
    Kind kind = row.kind;
    String name = "%s-%s-%s-%s".formatted(kind, row.state, row.place, row.options);
    Path directory = row.place == Place.FETCHED ? fetched(kind, row.state) : copy(kind, row.state, name);
    String options = row.place == Place.SUBMITTED ? submitted(options(row)) : options(row);
    if (row.options == Options.CONTRADICTING) {
      assertThat(assertRefused(directory, () -> run(kind, directory, recording, options)))
          .containsPattern(row.state == State.NEW ? "typo" : "was fitted with|was trained for");
      if (row.place == Place.SUBMITTED && row.state != State.NEW) {
        assertThat(contents(node.root().resolve("@anna").resolve(name))).isEqualTo(contents(directory));
      }
      return;
    }
    List<FileTree.Entry> before = row.state == State.COMPLETE ? computed(directory) : List.of();
    Files.copy(recording, laptop.resolve("session.h5")); // where it was for the first fit, before the directory was copied
    succeed(kind, directory, row.options == Options.OMITTED && row.state != State.NEW ? null : recording, options);
    if (row.place == Place.SUBMITTED) {
      node.as("anna", ExitCode.OK, "fetch", name, "--to", directory);
    }
    if (row.place == Place.SUBMITTED && kind == Kind.STUDY && row.state == State.INTERRUPTED) {
      CommandRun.succeed("perturb", directory, "--silence=1", "-n", 2);
      assertThat(directory.resolve("fold2-seed7/perturbations/silence-1-verdicts.csv")).content().contains(FileTree.fingerprint(recording));
    }
    boolean hasDefaults = row.state == State.NEW && row.options == Options.OMITTED && kind != Kind.SWEEP;
    assertThat(Files.mismatch(directory.resolve(kind.result), stored(kind, State.COMPLETE).resolve(kind.result)) >= 0)
        .as("the result differs").isEqualTo(hasDefaults);
    if (row.state == State.COMPLETE) {
      assertThat(computed(directory)).isNotEmpty().isEqualTo(before);
    }
  }

  @ParameterizedTest
  @MethodSource("slowRows")
  @Tag("slow")
  void shouldDoTheSameWithACluster(Row row) throws IOException {
    shouldReachTheSameResultOrChangeNothing(row);
  }

  /** A new job can contradict only the recording or the list of parameters. */
  private static String options(Row row) {
    return switch (row.options) {
      case EQUAL -> row.kind.equal;
      case OMITTED -> row.kind.omitted;
      case CONTRADICTING -> row.state != State.NEW ? row.kind.contradicting : row.kind == Kind.SWEEP ? "--set=typo=1" : "--events=typo";
    };
  }

  /** The cluster computes a complete job itself. An interrupted one gets there with a request that is refused. */
  private Path fetched(Kind kind, State state) throws IOException {
    String name = kind + "-" + state;
    if (!Files.exists(node.root().resolve("@anna").resolve(name))) {
      boolean complete = state == State.COMPLETE;
      run(kind, copy(kind, complete ? State.NEW : state, name), recording, submitted(complete ? kind.equal : kind.contradicting));
    }
    node.as("anna", ExitCode.OK, "fetch", name, "--to", laptop.resolve("fetched"));
    return laptop.resolve("fetched");
  }

  @ParameterizedTest
  @EnumSource(names = {"FIT", "STUDY"})
  void shouldKnowARecordingByItsContent(Kind kind) throws IOException {
    Path directory = copy(kind, State.INTERRUPTED, "work");
    for (Path other : List.of(convert(laptop.resolve("other"), 2), convert(laptop.resolve("late"), 1, "--clock-offset=5ms"))) {
      assertThat(assertRefused(directory, () -> run(kind, directory, other, kind.omitted))).contains("is not the recording");
    }
    Path again = convert(laptop.resolve("again"), 1);
    assertThat(Files.mismatch(again, recording)).isNotNegative();
    succeed(kind, directory, again, kind.equal);
    assertThat(directory.resolve(kind.result)).hasSameBinaryContentAs(stored(kind, State.COMPLETE).resolve(kind.result));
  }

  @Test
  void shouldRefuseEditedParametersOfAStudyBeforeItCopiesThem() throws IOException {
    Path study = Files.createDirectory(laptop.resolve("study"));
    Path parameters = Files.copy(stored(Kind.FIT, State.COMPLETE).resolve("entrain.conf"), study.resolve("entrain.conf"));
    assertThat(assertRefused(study, () -> run(Kind.STUDY, study, recording, "--events=typo"))).contains("typo");
    succeed(Kind.STUDY, study, recording, "-n|2");
    Files.writeString(parameters, "# only a comment\n", StandardOpenOption.APPEND);
    succeed(Kind.STUDY, study, recording, "-n|2");
    succeed(Kind.STUDY, study, null, "-n|3");
    Files.writeString(parameters, "penlambda = 3\n", StandardOpenOption.APPEND);
    assertThat(assertRefused(study, () -> run(Kind.STUDY, study, recording, "-n|3"))).contains("penlambda was", "is now 3");
  }

  @Test
  void shouldKeepTheTablesOfAStudyThatIsRepeatedAndInterrupted() throws IOException {
    Path study = copy(Kind.STUDY, State.COMPLETE, "study");
    JobContext stopped = JobContext.local(1, new JobListener() {
      @Override
      public boolean stopRequested() {
        return true;
      }
    });
    assertThat(CrossValidationJob.run(CrossValidateRequest.of(study, recording, SPEC, null), stopped).complete()).isTrue();
    assertThat(CrossValidationJob.run(CrossValidateRequest.of(study, recording, SPEC, 2), stopped).complete()).isFalse();
    assertThat(CommandRun.succeed("results", study)).containsPattern("cross-validation.csv.* current");
    assertThat(study.resolve("cross-validation.json")).exists();
    assertThat(assertRefused(study, () -> run(Kind.STUDY, study, recording, "--inputs=none"))).contains("this value: tiled");
  }

  @Test
  void shouldKeepTheScoreOfAFitThatIsComparedWithAnotherRecording() throws IOException {
    Path fit = copy(Kind.FIT, State.COMPLETE, "fit");
    Map<String, String> before = contents(fit);
    Path other = convert(laptop, 2);
    CommandRun run = CommandRun.of("compare", fit, other, "--format=svg");
    assertThat(run.out() + run.err()).contains("The fit keeps its own score");
    assertThat(contents(fit)).containsAllEntriesOf(before).containsKey("comparisons/" + FileTree.fingerprint(other) + "/comparison.csv");
  }

  @Test
  void shouldSimulateTheTrialsOfAFitAgainIfATestHasReplacedThem() throws IOException {
    Path fit = copy(Kind.FIT, State.COMPLETE, "fit");
    CommandRun.succeed("test", fit, "-n", 2, "--spikes=all", "--no-plot");
    succeed(Kind.FIT, fit, recording, Kind.FIT.equal);
    assertThat(fit.resolve(Kind.FIT.result)).hasSameBinaryContentAs(stored(Kind.FIT, State.COMPLETE).resolve(Kind.FIT.result));
  }

  @Test
  @Tag("slow")
  void shouldNotTakeOneStudyForAnotherOfTheSameName() throws IOException {
    Path own = convert(laptop, 3);
    succeed(Kind.STUDY, laptop.resolve("control/net"), own, submitted(Kind.STUDY.equal));
    Path remote = node.root().resolve("@anna/net");
    for (Kind kind : List.of(Kind.FIT, Kind.STUDY)) {
      assertThat(assertRefused(remote, () -> run(kind, laptop.resolve("full/net"), own, submitted("-n|4")))).contains("--as NAME");
    }
    succeed(Kind.STUDY, laptop.resolve("control/net"), own, submitted(Kind.STUDY.equal));
    succeed(Kind.STUDY, laptop.resolve("full/net"), own, submitted(Kind.STUDY.equal + "|--as=net"));
    succeed(Kind.STUDY, laptop.resolve("full/net"), own, submitted("-n|4|--as=full"));
    assertThat(remote.resolveSibling("full").resolve(Kind.STUDY.result)).content().contains("fold1-seed1").doesNotContain("seed7");

    Path other = copy(Kind.STUDY, State.COMPLETE, "net");
    assertThat(assertRefused(other, () -> CommandRun.in(node.environment("anna"), "fetch", "net", "--to", other, "--replace")))
        .contains("has another network", "recording");
    assertThat(assertRefused(remote, () -> run(Kind.STUDY, other, recording, submitted("-n|4")))).contains("--as NAME");
  }
}
