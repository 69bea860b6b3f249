package io.entrain.cli.output;

import io.entrain.comparison.FoldScore;
import io.entrain.files.SafeText;
import io.entrain.job.JobEvent;
import io.entrain.job.fit.CrossValidationJob;
import io.entrain.job.fit.FitJob;
import io.entrain.job.fit.PerturbFoldsJob;
import io.entrain.perturbation.Estimate;
import io.entrain.perturbation.UnitAgreement;
import io.entrain.verdict.ConnectivityCheck;
import io.entrain.verdict.EffectVerdict;
import io.entrain.verdict.FoldEffects;
import io.entrain.verdict.Verdict;
import java.nio.file.Path;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.stream.Collectors;

/** Prints the scores of a cross-validation, and the effects of perturbations in its fits. */
public final class CrossValidationOutput extends JobConsole {
  /** The log that has all lines if the result is brief. */
  private static final String LOG = "cross-validate.log";

  private final Path directory;
  private String recording = "";

  CrossValidationOutput(Screen screen, Path directory) {
    super(screen);
    this.directory = directory;
  }

  /** Prints the scores, or what continues the cross-validation if it was stopped. */
  void printAll(CrossValidationJob.Result result, String command) {
    screen.result(result);
    screen.logTo(directory.resolve(LOG));
    print(result);
    if (!result.complete()) {
      screen.lineInEveryForm("stopped with " + result.fits().size() + " complete fits; to continue: " + command);
    }
  }

  void print(PerturbFoldsJob.Result result) {
    screen.logTo(directory.resolve(VerdictOutput.LOG));
    screen.result(result);
    result.effects().forEach(group -> print(group, result.units().perturbation(group.perturbation())));
    for (PerturbFoldsJob.Recoveries recovery : result.recovery()) {
      LongSummaryStatistics percent = recovery.fits().stream().mapToLong(fit -> Math.round(100 * fit.mean())).summaryStatistics();
      screen.text(
          "Recovery after %s: the networks have %d to %d %% of the usual difference between the conditions%s.".formatted(
              result.units().perturbation(recovery.perturbation()), percent.getMin(), percent.getMax(),
              VerdictOutput.draws(recovery.draws())));
      screen.text(
          "In the order of the fits: " + recovery.fits().stream()
              .map(fit -> Math.round(100 * fit.mean()) + " \u00b1 " + Math.round(100 * fit.error())).collect(Collectors.joining(", "))
              + " %.");
    }
    for (UnitAgreement agreement : result.agreement()) {
      screen.text(
          String.format(
              Locale.ROOT,
              "Agreement after %s: the effects on %d single units correlate by r = %.2f between two fits (%.2f to %.2f). Agreement does "
                  + "not support an effect, because all fits can share an error.",
              result.units().perturbation(agreement.perturbation()), agreement.units(), agreement.correlation(), agreement.lowest(),
              agreement.highest()));
    }
    screen.line("");
    endStep();
    result.files().forEach(file -> screen.line("Table   " + file));
    screen.brief(() -> {
      BriefResult brief = EffectsBrief.of(result, takeUnseen());
      brief.link("Tables", VerdictOutput.folderOf(result.files().getFirst()));
      return brief;
    });
  }

  @Override
  public void report(JobEvent event) {
    switch (event) {
      case CrossValidationJob.Started(FitJob.Started started, int folds, int seeds) -> {
        recording = "%s; %d folds%s".formatted(FitSummary.recording(started), folds, seeds == 1 ? "" : ", " + seeds + " seeds");
        screen.text("Recording: " + recording);
      }
      case CrossValidationJob.FitEnded(FoldScore score) -> {
        screen.logTo(directory.resolve(LOG));
        screen.line("Fitted " + score.directory());
      }
      default -> super.report(event);
    }
  }

  /** Prints the scores, if all fits are complete. */
  void print(CrossValidationJob.Result result) {
    if (!result.complete()) {
      return;
    }
    screen.line("");
    screen.line("Noise-corrected R\u00b2 in the held-out trials");
    TextTable table = new TextTable("FOLD", "SEED", "TRIALS", "NETWORK", "PSTH BASELINE", "CONNECTIVITY CHECK");
    for (FoldScore fit : result.fits()) {
      table.add(
          String.valueOf(fit.fold()), String.valueOf(fit.seed()), String.valueOf(fit.trials()), percent(fit.explained()),
          percent(fit.baseline()), check(fit));
    }
    table.add("mean", "", "", percent(result.explained()), percent(result.baseline()), "");
    table.lines().forEach(screen::line);
    if (!Double.isNaN(result.difference().mean())) {
      screen.text("Network minus baseline: " + percent(result.difference()) + ". Errors are standard errors over folds.");
    }
    if (!Double.isNaN(result.denoisedDifference().mean())) {
      screen.text(
          "Denoised baseline: %s. Network minus denoised baseline: %s; judge the networks by this."
              .formatted(percent(result.denoisedBaseline()), percent(result.denoisedDifference())));
    }
    Optional.ofNullable(result.ablation()).ifPresent(mean -> FitSummary.print(mean, screen));
    CompareOutput.printScores(result.stimulations(), screen);
    screen.line("");
    endStep();
    result.files().forEach(file -> screen.line("Table   " + file));
    String report = Screen.program() + " report " + SafeText.shellWord(directory);
    String next = Screen.program() + " perturb " + SafeText.shellWord(directory) + " --silence 10%";
    boolean determined = result.fits().stream().allMatch(FoldScore::determined);
    screen.line("Report  " + report);
    if (determined) {
      screen.line("Next, silence some neurons; each effect is given for each fold:");
      screen.line("  " + next);
    }
    screen.brief(() -> {
      BriefResult brief = FitBrief.of(result, recording, takeUnseen());
      if (determined) {
        brief.link("Next", next);
      }
      brief.link("Report", report);
      result.files().stream().findFirst().ifPresent(file -> brief.link("Table", file));
      return brief;
    });
  }

  private static String check(FoldScore fit) {
    if (!fit.checked()) {
      return ConnectivityCheck.NOT_POSSIBLE.text();
    }
    return fit.determined() ? "passed" : "not passed";
  }

  private static String percent(double share) {
    return percent(new Estimate(share, Double.NaN));
  }

  private static String percent(Estimate share) {
    return Double.isNaN(share.mean()) ? "unknown" : RunText.percent(share.mean(), share.error());
  }

  private void print(FoldEffects group, String perturbation) {
    screen.line("");
    screen.text("%s: effect on %s".formatted(perturbation, SafeText.printableWords(group.group())));
    TextTable table = new TextTable(VerdictOutput.headings("FOLD, SEED"));
    for (FoldEffects.InFit fit : group.fits()) {
      table.add(VerdictOutput.cells(fit.fold() + ", " + fit.seed(), fit.effect(), VerdictOutput.verdict(fit.effect())));
    }
    long supported = EffectVerdict.countSupported(group.verdicts());
    table.add(
        "mean \u00b1 s.e.", "", VerdictOutput.hz(group.changeHz()), VerdictOutput.range(group),
        Verdict.SUPPORTED.text() + " in " + supported + " of " + group.fits().size() + " fits");
    table.lines().forEach(screen::line);
  }
}
