package io.entrain.cli;

import io.entrain.comparison.ComparisonResults;
import io.entrain.comparison.VarianceShare;
import io.entrain.files.SafeText;
import io.entrain.job.CompareJob;
import io.entrain.job.FitJob;
import io.entrain.job.FitVerdict;
import io.entrain.job.JobEvent;
import io.entrain.job.TestJob;
import io.entrain.job.Warning;
import io.entrain.metrics.TestResults;
import io.entrain.plot.DirectoryFigures;
import io.entrain.plot.Format;
import io.entrain.plot.TypicalNeuronsFigure;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/** Prints the steps of a fit, and at its end how much the network explains, what limits it, one picture, and what to do next. */
final class FitOutput extends TrainOutput {
  /** File for what only experts need to know of the fit. */
  private static final String DETAILS = "fit.log";

  /**
   * The result as JSON. What is not known is null.
   *
   * @param score the main one of the scores
   */
  private record Fields(
      Path directory,
      boolean complete,
      @Nullable Integer checkpointLoop,
      @Nullable Integer heldOutFold,
      @Nullable VarianceShare score,
      List<VarianceShare> scores,
      @Nullable FitVerdict verdict,
      List<Path> files,
      List<Warning> warnings) {}

  private final Path directory;
  private final Format format;

  /** Figures of the test are drawn while the network is compared. */
  private final ExecutorService drawing = Executors.newSingleThreadExecutor();
  private CompletableFuture<Path> typicalNeurons = new CompletableFuture<>();
  private CompletableFuture<List<Path>> otherFigures = new CompletableFuture<>();

  /** {@code command}: what the user has typed, which also continues an interrupted fit. */
  FitOutput(Screen screen, String command, Path directory, Format format) {
    super(screen, command);
    this.directory = directory;
    this.format = format;
    screen.keepDetailsIn(directory.resolve(DETAILS));
  }

  @Override
  public void report(JobEvent event) {
    switch (event) {
      case TestJob.Result(TestResults results, var _, var _) -> {
        typicalNeurons = CompletableFuture.supplyAsync(() -> TypicalNeuronsFigure.write(results, directory, format), drawing);
        otherFigures = typicalNeurons.thenApplyAsync(_ -> DirectoryFigures.drawTestAndCurve(results, directory, format), drawing);
      }
      case CompareJob.Result result -> {
        CompareOutput.print(result, this);
        CompareOutput.draw(result, format, this);
      }
      default -> super.report(event);
    }
  }

  void print(FitJob.Result result) {
    endStep();
    Optional<FitJob.Evaluation> evaluation = result.evaluation();
    evaluation.ifPresent(this::printSummary);
    Optional<CompareJob.Result> comparison = evaluation.flatMap(FitJob.Evaluation::comparison);
    Optional<ComparisonResults> results = comparison.map(CompareJob.Result::results);
    screen.result(
        new Fields(
            directory, evaluation.isPresent(), evaluation.map(FitJob.Evaluation::loop).orElse(null),
            comparison.map(CompareJob.Result::heldOutFold).filter(fold -> fold > 0).orElse(null),
            results.map(ComparisonResults::score).orElse(null), results.map(ComparisonResults::shares).orElse(List.of()),
            evaluation.flatMap(FitJob.Evaluation::verdict).orElse(null), evaluation.map(FitJob.Evaluation::files).orElse(List.of()),
            result.warnings()));
  }

  private void printSummary(FitJob.Evaluation evaluation) {
    Path picture = during("drawing figures", typicalNeurons::join);
    evaluation.comparison().ifPresent(comparison -> {
      VarianceShare score = comparison.results().score();
      printScore(score, comparison.heldOutFold() > 0);
      evaluation.verdict().ifPresent(verdict -> {
        screen.text(Screen.withFlags(verdict.text()));
        if (Math.max(score.explained().value(), score.explainedByMean().value()) > 1.005) {
          screen.text("More than 100 % is chance: the noise of single trials is subtracted.");
        }
      });
    });
    screen.line("selected checkpoint, which other commands use by default: loop " + evaluation.loop());
    screen.line("recorded and model rates of typical neurons: " + picture);
    screen.line("all results on one page: " + Screen.program() + " page " + SafeText.shellWord(directory));
    during("drawing further figures", otherFigures::join);
  }

  private void printScore(VarianceShare score, boolean heldOut) {
    if (Double.isNaN(score.explainable().value())) {
      if (heldOut) {
        screen.text("No task has two held-out trials, so it is not known how much the network explains: convert with fewer --folds.");
      }
      return;
    }
    if (!score.hasSignal()) {
      screen.text(
          "These " + score.trialCount()
              + " trials contain too little signal to judge the network: record more trials, or convert with fewer --folds.");
      return;
    }
    if (!score.explained().isKnown()) {
      return;
    }
    String which = !heldOut
        ? score.trials().equals("all")
            ? "; no trials were held out, so this includes noise that it has learned"
            : " in " + score.trials() + ", which it may have learned"
        : " in trials that it has not learned";
    screen.text(
        String.format(
            Locale.ROOT, "The network explains %.0f %% of the explainable variance of the recorded responses%s.",
            100 * score.explained().value(), which));
  }

  /** Suggests a perturbation, if the weights predict single trials. */
  void printNextStep(FitJob.Evaluation evaluation) {
    if (evaluation.comparison().filter(compared -> compared.results().score().isPoor()).isPresent()) {
      screen.text("This fit has failed: the network explains much less than the PSTH. Do not rely on effects of perturbations in it.");
    } else if (evaluation.determined() && evaluation.misaligned()) {
      screen.text("Align the trials before you try perturbations: responses that come early or late together look like couplings.");
    } else if (evaluation.determined()) {
      screen.text(
          "The weights also predict which neurons fluctuate together, as well as this recording allows. Input that they share from "
              + "neurons that were not recorded looks the same. Next, silence some neurons; each effect gets a verdict:");
      printSilenceCommand("10%", evaluation);
    }
  }

  /** Prints the command that silences some neurons soon after the event that the trials are aligned to. */
  void printSilenceCommand(String neurons, FitJob.Evaluation evaluation) {
    screen.line(
        "  %1$s perturb %2$s --silence %3$s --from %4$s+200ms --to %4$s+400ms%5$s".formatted(
            Screen.program(), SafeText.shellWord(directory), SafeText.shellWord(neurons), evaluation.trials().names().getFirst(),
            format == Format.PDF ? "" : " --format " + format.extension()));
  }

  @Override
  public void close() {
    drawing.close();
    super.close();
  }
}
