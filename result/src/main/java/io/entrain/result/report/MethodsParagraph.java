package io.entrain.result.report;

import io.entrain.recordings.RecordedTrials;
import io.entrain.result.Words;
import io.entrain.result.provenance.StoredNetwork;
import io.entrain.training.experiment.ExperimentFiles;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Writes a paragraph for the methods section of a paper. What only some fits of a cross-validation have done is said with their number. */
final class MethodsParagraph {
  private MethodsParagraph() {}

  /** The paragraph for one fit, or for all fits of a cross-validation; empty if the methods of one are not known. */
  static Optional<String> of(List<StoredNetwork> networks, List<String> perturbations) {
    List<FitMethods> fits = networks.stream().flatMap(network -> FitMethods.of(network).stream()).toList();
    if (fits.isEmpty() || fits.size() < networks.size()) {
      return Optional.empty();
    }
    List<String> clauses = merged(fits.stream().map(FitMethods::training).toList());
    clauses.add(scoring(fits));
    clauses.addAll(merged(fits.stream().map(fit -> List.of(fit.scoredBins(), fit.scoredTrials(), fit.readout())).toList()));
    if (fits.getFirst().heldOutFold() > 0) {
      clauses.add("held-out trials that are interleaved with training trials do not test for drift during a session");
    }
    clauses.add(
        "conditions can be easier to decode from simulated trials than from recorded ones, and the membrane potentials of the model are "
            + "not physiological");
    if (fits.getFirst().method().connectsRecordedUnits()) {
      clauses.add(
          "a connectivity check asked whether the weights predict the residuals of held-out single trials better than shuffled weights, "
              + "better than shared factors without connections, and better than after jittering the predicted spikes");
      clauses.addAll(merged(fits.stream().map(fit -> List.of(fit.check())).toList()));
    }
    if (!perturbations.isEmpty()) {
      clauses.add("we simulated these perturbations: " + perturbations.stream().distinct().collect(Collectors.joining("; ")));
      clauses.add("their times count from " + origin(networks.getFirst()));
      clauses.add("effects of perturbations are differences between pairs of simulated trials with the same noise");
      if (!fits.getFirst().readout().isEmpty()) {
        clauses.add("their effect on the readout is the change in a decoder that was fitted without the perturbed units");
      }
      clauses.add("they are properties of the model, and only recorded perturbation trials gave ranges for the brain");
    }
    return Optional.of(sentences(clauses));
  }

  static String sentences(List<String> clauses) {
    return clauses.stream().map(clause -> Character.toUpperCase(clause.charAt(0)) + clause.substring(1) + ".")
        .collect(Collectors.joining(" "));
  }

  private static String origin(StoredNetwork network) {
    return RecordedTrials.in(network.path().resolve(ExperimentFiles.RATES)).map(RecordedTrials::event).orElse("the end of the stimulus");
  }

  /** {@code fits}: the clauses of each fit, on the same topics in the same order. */
  static List<String> merged(List<List<String>> fits) {
    List<String> merged = new ArrayList<>();
    for (int topic = 0; topic < fits.getFirst().size(); topic++) {
      Map<String, Integer> counts = new LinkedHashMap<>();
      for (List<String> fit : fits) {
        counts.merge(fit.get(topic), 1, Integer::sum);
      }
      counts.remove("");
      counts.forEach(
          (clause, count) -> merged.add(count == fits.size() ? clause : "in %d of the %d fits, %s".formatted(count, fits.size(), clause)));
    }
    return merged;
  }

  private static String scoring(List<FitMethods> fits) {
    if (fits.getFirst().heldOutFold() == 0) {
      return "no trials were held out, so the scores are not cross-validated";
    }
    long folds = fits.stream().map(FitMethods::heldOutFold).distinct().count();
    if (!fits.getFirst().method().learnsMeanResponses()) {
      return "we scored the held-out single trials of " + Words.counted((int) folds, "fold") + " in bits per spike, in the bins of the "
          + "recording and with the rates that the simulated currents implied, beside the GLM and the PSTH";
    }
    if (fits.stream().noneMatch(FitMethods::isScored)) {
      return "trials were held out, but there were too few single trials for a noise-corrected score";
    }
    String seeds = fits.size() > folds ? " with " + fits.size() / folds + " seeds" : "";
    return "%s, and report the noise-corrected R\u00b2 in the held-out trials (%s) beside that of the %s PSTH of the training trials"
        .formatted(
            folds == 1 ? "we held out one fold of the trials" : "we used " + folds + "-fold cross-validation over trials" + seeds,
            folds == 1 ? "\u00b1 s.e. over neurons and conditions" : "mean \u00b1 s.e. over folds, weighted by their explainable variance",
            fits.stream().allMatch(FitMethods::isDenoised) ? "denoised" : "smoothed");
  }
}
