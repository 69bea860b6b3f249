package io.entrain.job.fit;

import io.entrain.comparison.FoldScore;
import io.entrain.comparison.StimulationScore;
import io.entrain.fit.method.FitMethod;
import io.entrain.fit.signals.SignalScore;
import io.entrain.job.CompareDocument;
import io.entrain.job.Warning;
import io.entrain.job.Warning.Kind;
import io.entrain.perturbation.Estimate;
import io.entrain.result.Document;
import io.entrain.result.Document.Step;
import io.entrain.result.Table;
import io.entrain.result.Table.Tone;
import io.entrain.result.Words;
import io.entrain.result.provenance.StoredNetwork;
import io.entrain.verdict.ConnectivityCheck;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The result of {@code cross-validate}. */
final class CrossValidationDocument {

  private CrossValidationDocument() {}

  static Document of(CrossValidationJob.Result study) {
    Document document = Document.of(answer(study), study.subject());
    SignalScore signals = study.signals();
    if (signals == null) {
      addFolds(study, document);
    } else {
      SignalFindings.addTo(document, signals, FitMethod.of(StoredNetwork.in(study.fits().getFirst().directory()).config()));
      addFoldsWithSignals(study, document);
    }
    Table details = document.detail("");
    Optional.ofNullable(study.ablation()).ifPresent(ablation -> FitDocument.addAblation(ablation, document, details));
    Optional.ofNullable(study.readout()).ifPresent(readout -> new ReadoutFindings(readout).addTo(document));
    int passed = (int) study.fits().stream().filter(FoldScore::determined).count();
    int checked = (int) study.fits().stream().filter(FoldScore::checked).count();
    boolean always = passed == study.fits().size();
    if (checked == 0) {
      FitDocument.addUncheckedConnectivity(false, document);
    } else {
      document.finding(
          "Connectivity", "passed in " + passed + " of " + study.fits().size(), always ? Tone.GOOD : Tone.DOUBT,
          "the check was possible in " + Words.counted(checked, "fit"));
    }
    for (StimulationScore score : study.stimulations()) {
      CompareDocument.addStimulation(score, document);
      details.say(score.text());
    }
    Warning.first(study.warnings(), Kind.FAILED_FIT).ifPresent(failure -> document.note(failure.message()));
    for (Warning warning : FitDocument.couplingsLast(study.warnings())) {
      if (warning.kind() == Kind.UNDETERMINED_WEIGHTS) { // the finding on the connectivity says it
        details.say(warning.message());
      } else if (warning.kind() != Kind.RUN) {
        document.note(warning.message());
      }
    }
    if (always) {
      document.next().add(new Step("Next", "perturb", Map.of("silence", "10%")));
    }
    document.next().add(Step.REPORT);
    return document;
  }

  /** The PSTH is the baseline if the stored scores have no denoised one. */
  static String answer(CrossValidationJob.Result study) {
    SignalScore signals = study.signals();
    if (signals != null) {
      return SignalFindings.answer(signals);
    }
    boolean denoised = !Double.isNaN(study.denoisedBaseline().mean());
    Estimate baseline = denoised ? study.denoisedBaseline() : study.psthBaseline();
    Estimate difference = denoised ? study.denoisedDifference() : study.psthDifference();
    if (!(baseline.mean() > 0)) {
      return "The networks cannot be judged: " + CompareDocument.whyNotJudged(Warning.first(study.warnings(), Kind.DRIFT).isPresent());
    } else if (Double.isNaN(difference.error())) {
      return "The networks cannot be judged: only one fold has enough signal for a score.";
    }
    return "The network " + CompareDocument.relation(difference.mean(), difference.error());
  }

  private static void addFoldsWithSignals(CrossValidationJob.Result study, Document document) {
    Table table = document.detail("Bits per spike in each fit", "FOLD", "SEED", "TRIALS", "NETWORK", "GLM", "PSTH", "NETWORK MINUS GLM");
    List<SignalScore> scores = study.signalsOfFits();
    for (int fit = 0; fit < scores.size(); fit++) {
      SignalScore score = scores.get(fit);
      table.add(
          String.valueOf(study.fits().get(fit).fold()), String.valueOf(study.fits().get(fit).seed()), String.valueOf(score.trials()),
          SignalFindings.bits(score.network()), SignalFindings.bits(score.glm()), SignalFindings.bits(score.psth()),
          SignalFindings.bits(score.networkMinusGlm()));
    }
  }

  private static void addFolds(CrossValidationJob.Result study, Document document) {
    if (!Double.isNaN(study.explained().mean())) {
      document.finding(
          "Held-out R\u00b2", Words.wholePercent(study.explained().mean(), study.explained().error()), Tone.BOLD,
          CompareDocument.baseline(study.denoisedBaseline().mean(), study.psthBaseline().mean()) + "; s.e. over folds");
    }
    Table table = document.detail(
        "Noise-corrected R\u00b2 in the held-out trials", "FOLD", "SEED", "TRIALS", "NETWORK", "DENOISED BASELINE", "PSTH BASELINE",
        "CONNECTIVITY CHECK");
    for (FoldScore fit : study.fits()) {
      table.add(
          String.valueOf(fit.fold()), String.valueOf(fit.seed()), String.valueOf(fit.trials()), Words.percent(fit.explained()),
          Words.percent(fit.denoisedBaseline()), Words.percent(fit.psthBaseline()),
          !fit.checked() ? ConnectivityCheck.NOT_POSSIBLE.text() : fit.determined() ? "passed" : "not passed");
    }
    table.add("mean", "", "", percent(study.explained()), percent(study.denoisedBaseline()), percent(study.psthBaseline()), "");
    if (!Double.isNaN(study.psthDifference().mean())) {
      table.say("Network minus PSTH baseline: " + percent(study.psthDifference()) + ". Errors are standard errors over folds.");
    }
  }

  private static String percent(Estimate share) {
    return Words.percent(share.mean(), share.error());
  }
}
