package io.entrain.cli.output;

import io.entrain.comparison.Ablation;
import io.entrain.comparison.ComparisonResults;
import io.entrain.comparison.StimulationScore;
import io.entrain.comparison.Variability;
import io.entrain.comparison.VarianceShare;
import io.entrain.files.DerivedFiles;
import io.entrain.files.SafeText;
import io.entrain.job.CompareJob;
import io.entrain.job.FitVerdict;
import io.entrain.job.InitJob;
import io.entrain.job.JobEvent;
import io.entrain.job.TestJob;
import io.entrain.job.TrainJob;
import io.entrain.job.Warning;
import io.entrain.job.fit.FitJob;
import io.entrain.metrics.TestResults;
import io.entrain.parallel.JobExecutor;
import io.entrain.parallel.Parallel;
import io.entrain.plot.DirectoryFigures;
import io.entrain.plot.Format;
import io.entrain.recording.ConvertedRecording.Timing;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Prints the stages of a fit, then its {@link FitSummary}, its files, and what to do next. */
public final class FitOutput extends TrainOutput {
  /** The log that has all lines if the result is brief. */
  private static final String LOG = "fit.log";

  private static final int STAGES = 4;

  /**
   * The result as JSON. What is not known is null.
   *
   * @param score the main one of the scores
   * @param sessions the score of each session, if several are pooled
   */
  private record Fields(
      Path directory,
      boolean complete,
      @Nullable Integer checkpointLoop,
      @Nullable Integer heldOutFold,
      @Nullable VarianceShare score,
      List<VarianceShare> scores,
      List<VarianceShare> sessions,
      @Nullable Variability variability,
      @Nullable FitVerdict verdict,
      @Nullable Ablation ablation,
      List<StimulationScore> stimulations,
      List<Path> files,
      List<Warning> warnings) {}

  private final Path directory;
  private final Format format;
  private final DerivedFiles figures;

  /** Figures of the test are drawn during the comparison, and while its figures are drawn. */
  private JobExecutor drawing = Parallel.executor();
  private CompletableFuture<Void> warmUp = CompletableFuture.completedFuture(null);
  private CompletableFuture<Void> firstFigures = CompletableFuture.completedFuture(null);
  private CompletableFuture<Optional<Path>> typicalNeurons = CompletableFuture.completedFuture(Optional.empty());
  private @Nullable TestResults tested;
  private FitJob.@Nullable Started started;
  private Optional<Path> figure = Optional.empty();
  private int stage;
  private long stageBeganNs = System.nanoTime();
  private boolean stoppedEarly;

  /** {@code command}: what the user has typed, which also continues an interrupted fit. */
  public FitOutput(Screen screen, String command, Path directory, Format format) {
    super(screen, command, format);
    this.directory = directory;
    this.format = format;
    figures = new DerivedFiles(message -> screen.notice(message + " So may other figures; the same command draws them again."));
  }

  @Override
  public void report(JobEvent event) {
    if (!(event instanceof FitJob.Started)) { // until then, the fit can still be refused
      screen.logTo(directory.resolve(LOG));
    }
    switch (event) {
      case FitJob.Started recording -> {
        started = recording;
        screen.text("Recording: " + FitSummary.recording(recording));
      }
      case InitJob.ParametersCreated(Path file, String description, List<String> events) -> {
        screen.detail("created " + file + " " + description);
        events.forEach(line -> screen.text(Screen.withFlags(line)));
        endStep();
      }
      case FitJob.Calibrated _ -> {
        endStep();
        printStage("Initialised the network, and calibrated its target currents");
      }
      case TrainJob.Started _ -> {
        if (stage == 0) {
          printStage("Found the network of an earlier fit");
        }
        drawing = Parallel.executor();
        warmUp = CompletableFuture.runAsync(() -> DirectoryFigures.warmUp(format), drawing); // a small network leaves a core idle
        super.report(event);
      }
      case TrainJob.Result result when result.complete() -> {
        super.report(event);
        printStage(
            result.loops().isEmpty()
                ? "Training was already complete"
                : "Trained up to loop " + result.loops().getLast().loop() + (stoppedEarly ? " (early stopping)" : ""));
      }
      case TestJob.Result result -> {
        tested = result.results();
        Runnable draw = () -> DirectoryFigures.drawBeforeComparison(result.results(), directory, format);
        firstFigures = warmUp.thenRunAsync(() -> figures.write(draw), drawing);
        printStage("Simulated %d trials per condition with the weights of loop %d".formatted(tested.trials(), tested.checkpointLoop()));
      }
      case CompareJob.Result result -> {
        printStage("Compared them with the recording");
        drawTest();
        CompareOutput.print(result, this);
        drawing.finish(warmUp); // if this machine cannot draw, only the first attempt says why
        figures.write(() -> CompareOutput.draw(result, format, this));
      }
      default -> super.report(event);
    }
  }

  private void printStage(String done) {
    long nowNs = System.nanoTime();
    screen.line(String.format(Locale.ROOT, "[%d/%d] %-66s %4.0f s", ++stage, STAGES, done, (nowNs - stageBeganNs) / 1e9));
    stageBeganNs = nowNs;
  }

  /** Begins to draw the figures of the test that show the held-out trials, which are known after the comparison. */
  private void drawTest() {
    TestResults results = Objects.requireNonNull(tested);
    typicalNeurons =
        firstFigures.thenApplyAsync(_ -> figures.written(() -> DirectoryFigures.drawAfterComparison(results, directory, format)), drawing);
  }

  @Override
  public void stoppedEarly(String why) {
    stoppedEarly = true;
    super.stoppedEarly(why);
  }

  /** Warnings about the connectivity and the score wait for the summary. */
  @Override
  void show(Warning warning) {
    switch (warning.kind()) {
      case UNDETERMINED_WEIGHTS, WRONG_RATES, FAILED_FIT -> {}
      case COUPLINGS -> screen.detail("note: " + Screen.withFlags(warning.message()));
      default -> super.show(warning);
    }
  }

  /** Prints the result, and what to do next. */
  void printAll(FitJob.Result result) {
    print(result);
    result.evaluation().ifPresent(evaluation -> {
      printNextStep(evaluation, result.warnings());
      boolean failed = FitSummary.first(result.warnings(), Warning.Kind.FAILED_FIT).isPresent();
      Optional<String> next = evaluation.generatesActivity()
          ? Optional.of(recoveryCommand())
          : Optional.of(silenceCommand("10%", evaluation)).filter(_ -> evaluation.determined() && !evaluation.misaligned());
      printBrief(evaluation, "", reportCommand(), next.filter(_ -> !failed));
    });
  }

  /**
   * Prints the brief form of the result, if that is wanted.
   *
   * @param origin what precedes the description of the recording
   * @param report its file, or the command that writes it
   * @param next the command to try next
   */
  public void printBrief(FitJob.Evaluation evaluation, String origin, Object report, Optional<String> next) {
    screen.brief(() -> {
      BriefResult brief = FitBrief.of(evaluation, origin + FitSummary.recording(Objects.requireNonNull(started)), takeUnseen());
      next.ifPresent(command -> brief.link("Next", command));
      brief.link("Report", report);
      figure.ifPresent(file -> brief.link("Figure", file));
      return brief;
    });
  }

  /** The command that silences half of a network for up to 400 ms, which its synapses cannot bridge, and leaves it time to recover. */
  private String recoveryCommand() {
    Timing timing = Objects.requireNonNull(started).session().timing();
    long lengthMs = Math.round(1000 * timing.rows() * timing.binWidthS());
    long startMs = Math.round(1000 * timing.startS());
    long eventMs = startMs < 0 && -startMs <= lengthMs / 2 ? 0 : startMs;
    long leftMs = startMs + lengthMs - eventMs;
    return "%s perturb %s --silence 50%% --from %dms --to %dms".formatted(
        Screen.program(), SafeText.shellWord(directory), eventMs + Math.min(100, leftMs / 4), eventMs + Math.min(500, leftMs / 2));
  }

  private String reportCommand() {
    return Screen.program() + " report " + SafeText.shellWord(directory);
  }

  public void print(FitJob.Result result) {
    endStep();
    Optional<FitJob.Evaluation> evaluation = result.evaluation();
    evaluation.ifPresent(scored -> printSummary(scored, result.warnings()));
    Optional<CompareJob.Result> comparison = evaluation.flatMap(FitJob.Evaluation::comparison);
    Optional<ComparisonResults> results = comparison.map(CompareJob.Result::results);
    screen.result(
        new Fields(
            directory, evaluation.isPresent(), evaluation.map(FitJob.Evaluation::loop).orElse(null),
            comparison.map(CompareJob.Result::heldOutFold).filter(fold -> fold > 0).orElse(null),
            results.map(ComparisonResults::score).orElse(null), results.map(ComparisonResults::shares).orElse(List.of()),
            results.map(ComparisonResults::sessions).orElse(List.of()), results.flatMap(ComparisonResults::variability).orElse(null),
            evaluation.flatMap(FitJob.Evaluation::verdict).orElse(null), evaluation.flatMap(FitJob.Evaluation::ablation).orElse(null),
            results.map(ComparisonResults::stimulationScores).orElse(List.of()), evaluation.map(FitJob.Evaluation::files).orElse(List.of()),
            result.warnings()));
  }

  private void printSummary(FitJob.Evaluation evaluation, List<Warning> warnings) {
    if (evaluation.comparison().isEmpty()) {
      drawTest();
    }
    figure = during("drawing figures", () -> drawing.finish(typicalNeurons));
    screen.detail("selected checkpoint, which other commands use by default: loop " + evaluation.loop());
    FitSummary.print(evaluation, warnings, screen);
    screen.line("");
    figure.ifPresent(file -> screen.line("Figure  " + file));
  }

  /** Names the command for the report. Suggests a perturbation, if the weights predict single trials. */
  private void printNextStep(FitJob.Evaluation evaluation, List<Warning> warnings) {
    screen.line("Report  " + reportCommand());
    screen.line("");
    Optional<Warning> failure = FitSummary.first(warnings, Warning.Kind.FAILED_FIT);
    if (failure.isPresent()) {
      screen.text(failure.get().message());
    } else if (evaluation.determined() && evaluation.misaligned()) {
      screen.text("Align the trials before you try perturbations: responses that come early or late together look like couplings.");
    } else if (evaluation.determined()) {
      screen.line("Next, silence some neurons in the network:");
      screen.line("  " + silenceCommand("10%", evaluation));
    } else {
      screen.line("Next, look at the figure and the report.");
    }
  }

  /** The command that silences some neurons soon after the event that the trials are aligned to. */
  private String silenceCommand(String neurons, FitJob.Evaluation evaluation) {
    String event = evaluation.trials().names().getFirst();
    return silenceCommand(neurons, event + "+200ms", event + "+400ms");
  }

  public String silenceCommand(String neurons, String from, String to) {
    return "%s perturb %s --silence %s --from %s --to %s%s".formatted(
        Screen.program(), SafeText.shellWord(directory), SafeText.shellWord(neurons), from, to,
        format == Format.PDF ? "" : " --format " + format.extension());
  }

  @Override
  public void close() {
    drawing.finish(CompletableFuture.allOf(warmUp, firstFigures, typicalNeurons).exceptionally(_ -> null));
    super.close();
  }
}
