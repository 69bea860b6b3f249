package io.entrain.cli.output;

import io.entrain.cli.output.BriefResult.Tone;
import io.entrain.comparison.Ablation;
import io.entrain.comparison.FoldScore;
import io.entrain.comparison.ShiftScore;
import io.entrain.comparison.StimulationScore;
import io.entrain.comparison.Variability;
import io.entrain.comparison.VarianceShare;
import io.entrain.coupling.SingleTrialScore;
import io.entrain.files.SafeText;
import io.entrain.job.CompareJob;
import io.entrain.job.FitVerdict;
import io.entrain.job.Warning;
import io.entrain.job.fit.CrossValidationJob;
import io.entrain.job.fit.FitJob;
import io.entrain.perturbation.Estimate;
import io.entrain.verdict.ConnectivityCheck;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** The {@link BriefResult} of a fit or of a cross-validation. */
final class FitBrief {
  private static final double CHANCE_ERRORS = 2;
  private static final double MAX_FANO_DEVIATION = 0.15;

  /** The answer or a row says what these warnings say. */
  private static final Set<Warning.Kind> ANSWERED =
      Set.of(Warning.Kind.FAILED_FIT, Warning.Kind.UNDETERMINED_WEIGHTS, Warning.Kind.NOT_COMPARED);

  private FitBrief() {}

  /** {@code recording}: its description. {@code notes}: the warnings that nobody has seen yet. */
  static BriefResult of(FitJob.Evaluation fit, String recording, List<Warning> notes) {
    boolean failed = FitSummary.first(notes, Warning.Kind.FAILED_FIT).isPresent();
    BriefResult brief = new BriefResult(
        fit.comparison().map(compared -> answer(compared, failed)).orElse(
            "The network is trained, but has no held-out score: the recording has only mean rates."));
    int hidden = fit.ablation().map(Ablation::hiddenNeurons).orElse(0);
    brief.subject(recording + (hidden > 0 ? "; " + hidden + " hidden neurons" : ""));
    fit.comparison().ifPresent(compared -> addScore(compared, brief));
    fit.ablation().ifPresent(ablation -> add(ablation, brief));
    Optional<Variability> variability = fit.comparison().flatMap(compared -> compared.results().variability());
    variability.ifPresent(measured -> add(measured, brief));
    Optional<SingleTrialScore> singleTrials = fit.comparison().flatMap(CompareJob.Result::singleTrials);
    boolean doubted = FitSummary.first(notes, Warning.Kind.UNDETERMINED_WEIGHTS).isPresent();
    addConnectivity(ConnectivityCheck.of(singleTrials.isPresent(), doubted, failed), singleTrials, fit.generatesActivity(), brief);
    fit.comparison().ifPresent(compared -> compared.results().stimulationScores().forEach(score -> add(score, brief)));
    fit.verdict().filter(verdict -> verdict.limit() != FitVerdict.Limit.RECORDING).ifPresent(verdict -> brief.note(verdict.text()));
    // The rows on the Fano factor, and on the connectivity of a network with pulses, say what these notes would.
    addNotes(
        notes.stream().filter(note -> !(note.kind() == Warning.Kind.LOW_VARIABILITY && variability.isPresent()))
            .filter(note -> !(note.kind() == Warning.Kind.COUPLINGS && fit.generatesActivity())).toList(),
        brief);
    return brief;
  }

  /** The same for a complete cross-validation. */
  static BriefResult of(CrossValidationJob.Result study, String recording, List<Warning> notes) {
    BriefResult brief = new BriefResult(answer(study));
    brief.subject(recording);
    if (!Double.isNaN(study.explained().mean())) {
      brief.finding(
          "Held-out R\u00b2", percent(study.explained().mean(), study.explained().error()), Tone.BOLD,
          baseline(study.denoisedBaseline().mean(), study.baseline().mean()) + "; s.e. over folds");
    }
    Optional.ofNullable(study.ablation()).ifPresent(ablation -> add(ablation, brief));
    long passed = study.fits().stream().filter(FoldScore::determined).count();
    long checked = study.fits().stream().filter(FoldScore::checked).count();
    if (checked == 0) {
      addConnectivity(ConnectivityCheck.NOT_POSSIBLE, Optional.empty(), false, brief);
    } else {
      brief.finding(
          "Connectivity", "passed in " + passed + " of " + study.fits().size(), passed == study.fits().size() ? Tone.GOOD : Tone.DOUBT,
          "the check was possible in " + FitSummary.counted((int) checked, "fit"));
    }
    study.stimulations().forEach(score -> add(score, brief));
    FitSummary.first(notes, Warning.Kind.FAILED_FIT).ifPresent(failure -> brief.note(failure.message()));
    addNotes(notes, brief);
    return brief;
  }

  /** The PSTH is the baseline if the stored scores have no denoised one. */
  static String answer(CrossValidationJob.Result study) {
    boolean denoised = !Double.isNaN(study.denoisedBaseline().mean());
    Estimate baseline = denoised ? study.denoisedBaseline() : study.baseline();
    Estimate difference = denoised ? study.denoisedDifference() : study.difference();
    if (!(baseline.mean() > 0)) {
      return "The networks cannot be judged: " + whyNotJudged(FitSummary.first(study.warnings(), Warning.Kind.DRIFT).isPresent());
    } else if (Double.isNaN(difference.error())) {
      return "The networks cannot be judged: only one fold has enough signal for a score.";
    }
    return "The network " + relation(difference.mean(), difference.error());
  }

  private static String answer(CompareJob.Result compared, boolean failed) {
    VarianceShare score = compared.results().score();
    VarianceShare.Share difference = score.denoisedDifference();
    if (failed) {
      return "The fit has failed: the network explains much less than its baseline.";
    } else if (compared.results().respondsOnlyToStimulations()) {
      return "Judge the network by the stimulations: without them, these trials show too little signal.";
    } else if (compared.heldOutFold() == 0) {
      return "The network is trained, but no trials are known to be held out for a score.";
    } else if (!score.hasSignal() || !score.baseline().isKnown() || score.hasNegativeBaseline()) {
      return "The network cannot be judged: " + whyNotJudged(compared.results().isLimitedByDrift());
    }
    return "The network " + (score.hasDifference()
        ? relation(difference.value(), difference.error())
        : "has a held-out R\u00b2 of %s, and the PSTH of %s."
            .formatted(percent(score.explained().value()), percent(score.baseline().value())));
  }

  private static String whyNotJudged(boolean drifts) {
    return drifts
        ? "the recording drifts, so that even the baseline misses the held-out trials."
        : "the held-out trials have too little signal.";
  }

  /** How a network compares with its baseline, as the end of a sentence. */
  static String relation(double difference, double error) {
    boolean clear = Math.abs(difference) > CHANCE_ERRORS * error;
    String words;
    if (Math.abs(difference) > FitVerdict.MAX_DIFFERENCE && clear) {
      words = difference < 0 ? "is below" : "is above";
    } else if (difference < -FitVerdict.MAX_DIFFERENCE) {
      words = "may be below";
    } else {
      words = error <= FitVerdict.MAX_DIFFERENCE ? "is about as good as" : "cannot be told from";
    }
    return words + " its baseline: " + CompareOutput.points(difference, error) + " of R\u00b2.";
  }

  private static void addScore(CompareJob.Result compared, BriefResult brief) {
    VarianceShare score = compared.results().score();
    if (!score.hasReportedScore()) {
      return;
    }
    String value = percent(score.explained().value(), score.explained().isKnown() ? score.explained().error() : Double.NaN);
    if (compared.heldOutFold() > 0) {
      String trials = "; %d trials of fold %d".formatted(score.trialCount(), compared.heldOutFold());
      brief.finding(
          "Held-out R\u00b2", value, Tone.BOLD, baseline(score.explainedByDenoised().value(), score.explainedByMean().value()) + trials);
      if (Math.round(100 * Math.max(score.explained().value(), score.baseline().value())) > 100) {
        brief.note("A score can exceed 100 %, because the noise that is subtracted is an estimate.");
      }
    } else {
      brief.finding("R\u00b2", value, Tone.DOUBT, "in trials that the network may have learned");
    }
  }

  private static String baseline(double denoised, double psth) {
    return Double.isNaN(denoised) ? "PSTH baseline " + percent(psth) : "denoised baseline " + percent(denoised);
  }

  private static void add(Ablation ablation, BriefResult brief) {
    if (ablation.ofMeanRates()) {
      brief.finding("R\u00b2", percent(ablation.intact()), Tone.DOUBT, "of the mean rates that the network has learned");
    }
    double recurrence = ablation.withoutRecurrence();
    brief.finding(
        "Recurrence", ablation.conclusion(recurrence, "needed", "matters", "hardly needed").orElse("not known"), Tone.PLAIN,
        percent(recurrence) + " without it" + ablation.conclusion(recurrence, "", "", ": mainly a replay of inputs").orElse(""));
    Optional.ofNullable(ablation.withoutRecordedOutputs()).ifPresent(
        score -> brief.finding(
            "Recorded units", ablation.conclusion(score, "needed", "matter", "a read-out").orElse("not known"), Tone.PLAIN,
            percent(score) + " without their outputs"));
    for (ShiftScore shift : ablation.shifts()) {
      Boolean follows = shift.follows();
      String finding = follows == null ? "not known" : follows ? "followed" : "not followed";
      brief.finding(
          "Shift of " + SafeText.printableWords(shift.event()), finding, Boolean.TRUE.equals(follows) ? Tone.GOOD : Tone.DOUBT,
          "%s early, %s late, %s in time".formatted(percent(shift.earlier()), percent(shift.later()), percent(shift.usual())));
    }
  }

  private static void add(Variability variability, BriefResult brief) {
    double ratio = variability.network().fanoFactor() / variability.heldOut().fanoFactor();
    if (Double.isFinite(ratio)) {
      boolean matches = Math.abs(ratio - 1) <= MAX_FANO_DEVIATION;
      brief.finding(
          "Fano factor", matches ? "matches" : ratio < 1 ? "too low" : "too high", matches ? Tone.GOOD : Tone.DOUBT,
          String.format(Locale.ROOT, "%.2f; recorded %.2f", variability.network().fanoFactor(), variability.heldOut().fanoFactor()));
    }
  }

  private static void addConnectivity(ConnectivityCheck check, Optional<SingleTrialScore> score, boolean pulses, BriefResult brief) {
    String evidence = score.filter(known -> !Double.isNaN(known.error()))
        .map(known -> String.format(Locale.ROOT, "r = %.3f, needs %.3f; ", known.network(), known.needed())).orElse("");
    switch (check) {
      case PASSED -> brief.finding("Connectivity", "check passed", Tone.GOOD, evidence + "not a proof");
      case FAILED -> brief.finding("Connectivity", "check failed", Tone.BAD, evidence + "weights undetermined");
      case NOT_POSSIBLE -> brief.finding(
          "Connectivity", "not checked", Tone.DOUBT, pulses ? "pulses learn mean responses only" : "the weights may be arbitrary");
    }
  }

  private static void add(StimulationScore score, BriefResult brief) {
    String name = SafeText.printableWords(score.stimulation());
    boolean wrongSign = score.sizeError() < -1;
    String status = score.learned() ? "learned" : score.extrapolated() ? "extrapolated" : "predicted";
    brief.finding(
        name, wrongSign ? "wrong sign" : status, wrongSign ? Tone.BAD : Tone.PLAIN,
        "%s Hz, recorded %s; R\u00b2 %s, factor %s".formatted(
            RunText.number("%+.1f", score.networkHz()), RunText.number("%+.1f", score.recordedHz()),
            RunText.number("%.2f", score.explained()), RunText.number("%.2f", score.commonFactorExplained())));
    if (score.paradoxical()) {
      brief.note("The recorded response to " + name + " is paradoxical; the network does not explain that of the stimulated neurons.");
    }
  }

  /** Notes on couplings come last. */
  private static void addNotes(List<Warning> notes, BriefResult brief) {
    notes.stream().filter(note -> note.kind() != Warning.Kind.COUPLINGS && !ANSWERED.contains(note.kind()))
        .forEach(note -> brief.note(note.message()));
    notes.stream().filter(note -> note.kind() == Warning.Kind.COUPLINGS).forEach(note -> brief.note(note.message()));
  }

  private static String percent(double share) {
    return percent(share, Double.NaN);
  }

  /** A share in whole per cent, with its error if that is known. */
  static String percent(double share, double error) {
    return Double.isNaN(share) ? "-" : Math.round(100 * share) + (Double.isNaN(error) ? "" : " \u00b1 " + Math.round(100 * error)) + " %";
  }
}
