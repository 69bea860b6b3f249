package io.entrain.job.fit;

import io.entrain.files.SafeText;
import io.entrain.job.EffectRows;
import io.entrain.job.fit.PerturbFoldsJob.Part;
import io.entrain.perturbation.Estimate;
import io.entrain.perturbation.UnitAgreement;
import io.entrain.result.Document;
import io.entrain.result.Table;
import io.entrain.result.Table.Tone;
import io.entrain.result.Words;
import io.entrain.verdict.EffectVerdict;
import io.entrain.verdict.FoldEffects;
import java.util.List;
import java.util.stream.Collectors;

/** The result of {@code perturb} in all fits of a cross-validation. */
final class PerturbFoldsDocument {

  private PerturbFoldsDocument() {}

  static Document of(PerturbFoldsJob.Result result) {
    List<FoldEffects> bySize = EffectRows.largestFirst(result.effects(), each -> each.changeHz().mean());
    List<Part> parts = result.parts();
    String answer = parts.size() == 1
        ? answer(bySize)
        : "Of the effects of %d perturbations in all fits, %s."
            .formatted(parts.size(), EffectRows.determined(bySize.stream().flatMap(group -> group.verdicts().stream()).toList()));
    Document document = Document.of(
        answer, (parts.size() == 1 ? parts.getFirst().title() + "; " : "") + "mean \u00b1 s.e. over folds",
        "PERTURBATION", "GROUP", "NETWORKS (Hz)", "IN THE BRAIN", "SUPPORTED");
    EffectRows rows = new EffectRows(document);
    for (Part part : parts) {
      for (FoldEffects group : parts.size() == 1 ? bySize : part.groups()) {
        addGroup(part.title(), group, rows, document);
      }
    }
    Table more = document.detail("");
    for (Part part : parts) {
      part.recovery().ifPresent(recovery -> addRecovery(part.title(), recovery, document, more));
      part.decoders().forEach(text -> document.note("With " + part.title() + ", in " + text));
      part.agreement().ifPresent(agreement -> more.say(agreement(part.title(), agreement)));
    }
    rows.addWarnings(result.warnings());
    return document;
  }

  private static String answer(List<FoldEffects> bySize) {
    return bySize.stream().filter(each -> !each.zeroByConstruction()).findFirst()
        .map(largest -> EffectRows.change(largest.group(), bySize.size()) + " " + EffectRows.hz(largest.changeHz()))
        .map(change -> change + " Hz in the networks.")
        .orElseGet(() -> EffectRows.allByConstruction(bySize.stream().map(FoldEffects::group).toList()));
  }

  private static void addGroup(String perturbation, FoldEffects group, EffectRows rows, Document document) {
    String name = SafeText.printableWords(group.group());
    long supported = EffectVerdict.countSupported(group.verdicts());
    String reasons = group.verdicts().stream().map(rows::footnote).distinct().sorted().collect(Collectors.joining());
    document.findings().add(
        4, supported == group.fits().size() ? Tone.GOOD : Tone.DOUBT, perturbation, name,
        group.zeroByConstruction() ? EffectRows.BY_CONSTRUCTION : EffectRows.hz(group.changeHz()),
        EffectRows.range(group.verdicts()), "in " + supported + " of " + group.fits().size() + " " + reasons);
    Table fits = document.detail(perturbation + ": effect on " + name, EffectRows.header("FOLD, SEED"));
    for (FoldEffects.InFit fit : group.fits()) {
      EffectRows.add(fits, fit.fold() + ", " + fit.seed(), fit.effect(), fit.effect().verdictText() + " " + rows.footnote(fit.effect()));
    }
  }

  private static void addRecovery(String perturbation, PerturbFoldsJob.Recoveries recovery, Document document, Table details) {
    String after = "Recovery after " + perturbation;
    String spread = EffectRows.spread(recovery.fits().stream().map(Estimate::mean).toList());
    document.note(after + ": " + spread + " in the networks" + EffectRows.draws(recovery.draws()) + ".");
    String fits = recovery.fits().stream().map(fit -> Words.wholePercent(fit.mean(), fit.error())).collect(Collectors.joining(", "));
    details.say(after + ", in the order of the fits: " + fits + " of the usual difference between the conditions.");
  }

  private static String agreement(String perturbation, UnitAgreement agreement) {
    return Words.format(
        "Agreement after %s: the effects on %d single units correlate by r = %.2f between two fits (%.2f to %.2f). Agreement does not "
            + "support an effect, because all fits can share an error.",
        perturbation, agreement.units(), agreement.correlation(), agreement.lowest(), agreement.highest());
  }
}
