package io.entrain.cli.output;

import io.entrain.attributes.AttributeTable;
import io.entrain.comparison.Ablation;
import io.entrain.comparison.VarianceShare;
import io.entrain.comparison.VarianceShare.Share;
import io.entrain.coupling.SingleTrialScore;
import io.entrain.files.SafeText;
import io.entrain.job.CompareJob;
import io.entrain.job.Warning;
import io.entrain.job.fit.FitJob;
import io.entrain.linalg.Quantiles;
import io.entrain.metrics.TestResults;
import io.entrain.recording.ConvertedRecording.Session;
import io.entrain.recording.ConvertedRecording.Timing;
import io.entrain.verdict.ConnectivityCheck;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What a user must know of a fit: the recording, the score beside its baseline, what limits it, and the connectivity check. */
final class FitSummary {
  private static final int MAX_AREAS = 5;

  private FitSummary() {}

  /** Such as {@code 100 units (A 50, B 50), 2 conditions, -0.3 to 1 s from cue}. */
  static String recording(FitJob.Started started) {
    Session session = started.session();
    AttributeTable neurons = session.neurons();
    Map<String, Long> areas = IntStream.range(0, neurons.rows()).mapToObj(neuron -> neurons.textOr(TestResults.AREA, neuron, "other"))
        .collect(Collectors.groupingBy(SafeText::printableWords, TreeMap::new, Collectors.counting()));
    String ofAreas = areas.size() < 2
        ? ""
        : " (" + SafeText.list(List.copyOf(areas.entrySet()), MAX_AREAS, area -> area.getKey() + " " + area.getValue()) + ")";
    Timing timing = session.timing();
    int sessions = started.sessions();
    return "%s%s%s, %s, %s to %s s from %s".formatted(
        counted(neurons.rows(), "unit"), ofAreas, sessions > 1 ? " of " + sessions + " sessions" : "",
        counted(session.undisturbedTasks(), "condition"), seconds(timing.startS()),
        seconds(timing.startS() + timing.rows() * timing.binWidthS()), SafeText.printableWords(started.trials().event()));
  }

  static String counted(int count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }

  private static String seconds(double time) {
    return AttributeTable.cell(Math.rint(time * 1e6) / 1e6);
  }

  static void print(FitJob.Evaluation evaluation, List<Warning> warnings, Screen screen) {
    evaluation.comparison().ifPresent(comparison -> {
      VarianceShare score = comparison.results().score();
      printScore(score, comparison.heldOutFold(), screen);
      printSessions(comparison, screen);
      evaluation.verdict().ifPresent(verdict -> {
        screen.text(Screen.withFlags(verdict.text()));
        if (Math.max(score.explained().value(), Math.max(score.baseline().value(), score.explainedByMean().value())) > 1.005) {
          screen.text("A score can exceed 100 %, because the noise that is subtracted is only an estimate.");
        }
      });
    });
    evaluation.ablation().ifPresent(ablation -> print(ablation, screen));
    warnings.stream().filter(warning -> warning.kind() == Warning.Kind.WRONG_RATES).forEach(warning -> screen.text(warning.message()));
    evaluation.comparison().ifPresent(comparison -> CompareOutput.printScores(comparison.results().stimulationScores(), screen));
    Optional<Warning> doubt = first(warnings, Warning.Kind.UNDETERMINED_WEIGHTS);
    Optional<SingleTrialScore> singleTrials = evaluation.comparison().flatMap(CompareJob.Result::singleTrials);
    printConnectivity(singleTrials, doubt, first(warnings, Warning.Kind.FAILED_FIT).isPresent(), screen);
  }

  private static void printSessions(CompareJob.Result comparison, Screen screen) {
    Quantiles scores = Quantiles.of(
        comparison.results().sessions().stream().filter(VarianceShare::hasScore).mapToDouble(each -> each.explained().value())
            .toArray());
    if (scores.count() > 1) {
      screen.text(
          String.format(
              Locale.ROOT, "The %d sessions with enough signal score from %.0f to %.0f %%, with a median of %.0f %%: see %s",
              scores.count(),
              100 * scores.at(0), 100 * scores.at(1), 100 * scores.median(), comparison.folder().resolve("comparison-sessions.csv")));
    }
  }

  static Optional<Warning> first(List<Warning> warnings, Warning.Kind kind) {
    return warnings.stream().filter(warning -> warning.kind() == kind).findFirst();
  }

  /** {@code heldOutFold}: from 1; 0 if no trials are known to be held out. */
  private static void printScore(VarianceShare score, int heldOutFold, Screen screen) {
    boolean heldOut = heldOutFold > 0;
    if (Double.isNaN(score.explainable().value())) {
      if (heldOut) {
        screen.text("No task has two held-out trials, so it is not known how much the network explains: convert with fewer --folds.");
      }
    } else if (!score.hasSignal()) {
      screen.text(
          "These " + score.trialCount()
              + " trials contain too little signal to judge the network: record more trials, or convert with fewer --folds.");
    } else if (score.hasReportedScore()) {
      CompareOutput.printDifference(score, screen);
      String trials = heldOut
          ? "Held-out trials (%d, fold %d)".formatted(score.trialCount(), heldOutFold)
          : "Trials that may be learned (%d, %s)".formatted(score.trialCount(), score.trials());
      TextTable table = new TextTable(trials, "noise-corrected R\u00b2 \u00b1 s.e. over neurons and tasks");
      Share explained = score.explained();
      table.add("  Network", CompareOutput.percent(explained.isKnown() ? explained : new Share(explained.value(), Double.NaN)));
      if (score.explainedByMean().isKnown()) {
        table.add("  PSTH baseline", CompareOutput.percent(score.explainedByMean()));
      }
      if (score.explainedByDenoised().isKnown()) {
        table.add("  Denoised baseline", CompareOutput.percent(score.explainedByDenoised()));
      }
      screen.line("");
      table.lines().forEach(screen::line);
    }
  }

  private static void printConnectivity(Optional<SingleTrialScore> score, Optional<Warning> doubt, boolean failedFit, Screen screen) {
    if (doubt.isPresent() || score.isPresent()) {
      screen.line("");
      screen.line("Connectivity check: " + ConnectivityCheck.of(score.isPresent(), doubt.isPresent(), failedFit).text());
    }
    if (doubt.isPresent()) {
      screen.text("  " + Screen.withFlags(doubt.get().message()) + score.map(known -> " " + known.rule()).orElse(""));
    } else if (score.isPresent() && failedFit) {
      screen.line("  The weights say nothing about a network that does not reproduce the responses.");
    } else if (score.isPresent()) {
      screen.text(
          String.format(
              Locale.ROOT, "  The weights predict single-trial residuals: r = %.3f (shuffle control %.3f, factor control %.3f). "
                  + "Shared input from unrecorded neurons can also produce this result. %s",
              score.get().network(), score.get().chance(), score.get().factors(), score.get().rule()));
    }
  }

  static void print(Ablation ablation, Screen screen) {
    screen.text(ablation.text());
    ablation.shifts().forEach(shift -> screen.text(shift.text()));
  }
}
