package io.entrain.job.fit;

import io.entrain.files.SafeText;
import io.entrain.job.EffectRows;
import io.entrain.perturbation.Estimate;
import io.entrain.perturbation.UnitAgreement;
import io.entrain.result.Document;
import io.entrain.result.Table;
import io.entrain.result.Table.Tone;
import io.entrain.result.Words;
import io.entrain.training.experiment.UnitNames;
import io.entrain.verdict.EffectVerdict;
import io.entrain.verdict.FoldEffects;
import java.util.List;
import java.util.stream.Collectors;

/** The result of {@code perturb} in all fits of a cross-validation. */
final class PerturbFoldsDocument {

  private PerturbFoldsDocument() {}

  static Document of(PerturbFoldsJob.Result result) {
    UnitNames units = result.units();
    List<FoldEffects> bySize = EffectRows.largestFirst(result.effects(), each -> each.changeHz().mean());
    FoldEffects largest = bySize.getFirst();
    int perturbations = result.files().size();
    String answer = perturbations == 1
        ? "%s %s Hz in the networks.".formatted(EffectRows.change(largest.group(), bySize.size()), EffectRows.hz(largest.changeHz()))
        : "Of the effects of %d perturbations in all fits, %s."
            .formatted(perturbations, EffectRows.determined(bySize.stream().flatMap(group -> group.verdicts().stream()).toList()));
    Document document = Document.of(
        answer, (perturbations == 1 ? units.perturbation(largest.perturbation()) + "; " : "") + "mean \u00b1 s.e. over folds",
        "PERTURBATION", "GROUP", "NETWORKS (Hz)", "IN THE BRAIN", "SUPPORTED");
    EffectRows rows = new EffectRows(document);
    for (FoldEffects group : perturbations == 1 ? bySize : result.effects()) {
      String perturbation = units.perturbation(group.perturbation());
      String name = SafeText.printableWords(group.group());
      long supported = EffectVerdict.countSupported(group.verdicts());
      String reasons = group.verdicts().stream().map(rows::footnote).distinct().sorted().collect(Collectors.joining());
      document.findings().add(
          4, supported == group.fits().size() ? Tone.GOOD : Tone.DOUBT, perturbation, name, EffectRows.hz(group.changeHz()),
          EffectRows.range(group.verdicts()), "in " + supported + " of " + group.fits().size() + " " + reasons);
      Table fits = document.detail(perturbation + ": effect on " + name, EffectRows.header("FOLD, SEED"));
      for (FoldEffects.InFit fit : group.fits()) {
        EffectRows.add(fits, fit.fold() + ", " + fit.seed(), fit.effect(), fit.effect().verdictText() + " " + rows.footnote(fit.effect()));
      }
    }
    Table more = document.detail("");
    for (PerturbFoldsJob.Recoveries recovery : result.recovery()) {
      String after = "Recovery after " + units.perturbation(recovery.perturbation());
      document.note(after + ": " + EffectRows.spread(recovery.fits().stream().map(Estimate::mean).toList()) + " in the networks.");
      String fits = recovery.fits().stream().map(fit -> Words.wholePercent(fit.mean(), fit.error())).collect(Collectors.joining(", "));
      more.say(
          after + ", in the order of the fits: " + fits + " of the usual difference between the conditions"
              + EffectRows.draws(recovery.draws())
              + ".");
    }
    for (UnitAgreement each : result.agreement()) {
      more.say(
          Words.format(
              "Agreement after %s: the effects on %d single units correlate by r = %.2f between two fits (%.2f to %.2f). Agreement does "
                  + "not support an effect, because all fits can share an error.",
              units.perturbation(each.perturbation()), each.units(), each.correlation(), each.lowest(), each.highest()));
    }
    rows.addWarnings(result.warnings());
    return document;
  }
}
