package io.entrain.cli.output;

import io.entrain.cli.output.BriefResult.Tone;
import io.entrain.files.SafeText;
import io.entrain.job.PerturbJob;
import io.entrain.job.Warning;
import io.entrain.job.fit.PerturbFoldsJob;
import io.entrain.perturbation.Estimate;
import io.entrain.perturbation.Recovery;
import io.entrain.verdict.EffectVerdict;
import io.entrain.verdict.FoldEffects;
import io.entrain.verdict.Reason;
import io.entrain.verdict.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** The {@link BriefResult} of perturbations. Each reason of a verdict is given once, as a numbered note. */
final class EffectsBrief {
  private final BriefResult brief;
  private final List<String> reasons = new ArrayList<>();
  private boolean hasRecovery;

  private EffectsBrief(String answer) {
    brief = new BriefResult(answer);
  }

  /** The effects in one network. {@code notes}: the warnings that nobody has seen yet. */
  static BriefResult of(List<PerturbJob.Effect> effects, List<Warning> notes) {
    List<EffectVerdict> verdicts = effects.stream().flatMap(effect -> effect.verdicts().stream()).toList();
    EffectsBrief result;
    if (effects.size() == 1) {
      result = new EffectsBrief(answer(verdicts));
      result.addGroups(effects.getFirst());
    } else {
      result = new EffectsBrief("Of the effects of " + effects.size() + " perturbations, " + supported(verdicts) + ".");
      result.addPerturbations(effects);
    }
    return result.with(notes);
  }

  /** The effects in all fits of a cross-validation. */
  static BriefResult of(PerturbFoldsJob.Result study, List<Warning> notes) {
    List<String> perturbations = study.effects().stream().map(FoldEffects::perturbation).distinct().toList();
    List<FoldEffects> bySize = largestFirst(study.effects(), each -> each.changeHz().mean());
    FoldEffects largest = bySize.getFirst();
    boolean single = perturbations.size() == 1;
    EffectsBrief result = new EffectsBrief(
        single
            ? "%s %s Hz, and is supported %s fits.".formatted(
                change(largest.group(), study.effects().size()), VerdictOutput.hz(largest.changeHz()), inFits(largest))
            : "Of the effects of %d perturbations in all fits, %s.".formatted(
                perturbations.size(), supported(study.effects().stream().flatMap(group -> group.verdicts().stream()).toList())));
    result.brief.subject((single ? study.units().perturbation(largest.perturbation()) + "; " : "") + "mean \u00b1 s.e. over folds");
    result.brief.row(0, Tone.PLAIN, "PERTURBATION", "GROUP", "CHANGE (Hz)", "SUPPORTED");
    for (FoldEffects group : single ? bySize : study.effects()) {
      boolean always = EffectVerdict.countSupported(group.verdicts()) == group.fits().size();
      result.brief.row(
          3, always ? Tone.GOOD : Tone.DOUBT, study.units().perturbation(group.perturbation()), SafeText.printableWords(group.group()),
          VerdictOutput.hz(group.changeHz()),
          inFits(group) + " " + group.verdicts().stream().map(result::footnote).distinct().sorted().collect(Collectors.joining()));
    }
    result.addReasons();
    result.hasRecovery = !study.recovery().isEmpty();
    for (PerturbFoldsJob.Recoveries recovery : study.recovery()) {
      DoubleSummaryStatistics shares = recovery.fits().stream().mapToDouble(Estimate::mean).summaryStatistics();
      result.brief.note(
          "Recovery after %s: %d to %d %% in the fits, not validated.".formatted(
              study.units().perturbation(recovery.perturbation()), Math.round(100 * shares.getMin()), Math.round(100 * shares.getMax())));
    }
    return result.with(notes);
  }

  /** A table that is cut off must keep the row that the answer names. */
  private static <T> List<T> largestFirst(List<T> effects, ToDoubleFunction<T> changeHz) {
    return effects.stream().sorted(Comparator.comparingDouble(each -> -Math.abs(changeHz.applyAsDouble(each)))).toList();
  }

  private static String answer(List<EffectVerdict> verdicts) {
    EffectVerdict largest = largestFirst(verdicts, EffectVerdict::changeHz).getFirst();
    String noise = largest.withinNoise() ? " (within its noise)" : "";
    String verdict = switch (largest.verdict()) {
      case SUPPORTED -> "the recording supports it";
      case DOUBTED -> "do not rely on it";
      case UNCHECKED -> "it is " + word(largest);
    };
    return "%s %s Hz%s; %s.".formatted(change(largest.group(), verdicts.size()), VerdictOutput.hz(largest.changeHz()), noise, verdict);
  }

  private static String change(String group, int groups) {
    String neurons = switch (group) {
      case "others" -> "the others";
      case "all" -> "all neurons";
      case "driven", "driven hidden" -> "the " + group + " neurons";
      default -> SafeText.printableWords(group);
    };
    return groups == 1 ? "The change in " + neurons + " is" : "The largest change, in " + neurons + ", is";
  }

  private static String supported(List<EffectVerdict> verdicts) {
    long supported = EffectVerdict.countSupported(verdicts);
    return supported + " of " + verdicts.size() + (supported == 1 ? " is" : " are") + " supported";
  }

  private static String inFits(FoldEffects group) {
    return "in " + EffectVerdict.countSupported(group.verdicts()) + " of " + group.fits().size();
  }

  private void addGroups(PerturbJob.Effect effect) {
    brief.subject(VerdictOutput.subject(effect));
    brief.row(0, Tone.PLAIN, VerdictOutput.headings());
    for (EffectVerdict each : largestFirst(effect.verdicts(), EffectVerdict::changeHz)) {
      brief.row(4, tone(each), VerdictOutput.cells(each, word(each) + " " + footnote(each)));
    }
    addReasons();
    addRecovery(effect, "of the difference between the conditions");
    if (!effect.sessions().isEmpty()) {
      brief.note("Of the effects in single sessions, " + supported(effect.sessions().stream().map(row -> row.effect()).toList()) + ".");
    }
    if (!effect.results().controls().isEmpty()) {
      brief.note(VerdictOutput.controls(effect.results()));
    }
  }

  private void addPerturbations(List<PerturbJob.Effect> effects) {
    brief.row(0, Tone.PLAIN, "PERTURBATION", "GROUP", "TIME (s)", "CHANGE (Hz)", "VERDICT");
    for (PerturbJob.Effect effect : effects) {
      for (EffectVerdict each : effect.verdicts()) {
        brief.row(
            4, tone(each), effect.title(), SafeText.printableWords(each.group()), VerdictOutput.period(effect),
            VerdictOutput.hz(each.changeHz()), word(each) + " " + footnote(each));
      }
    }
    addReasons();
    effects.forEach(effect -> addRecovery(effect, "after " + effect.title() + ", " + VerdictOutput.period(effect) + " s"));
  }

  private void addRecovery(PerturbJob.Effect effect, String subject) {
    Recovery recovery = effect.results().recovery();
    if (recovery.isDefined()) {
      hasRecovery = true;
      brief.note(
          "Recovery " + subject + ": " + FitBrief.percent(recovery.atEnd().mean(), recovery.atEnd().error())
              + (effect.verdicts().getFirst().reason() == Reason.NO_RECORDING ? "." : ", not validated."));
    }
  }

  private String footnote(EffectVerdict effect) {
    String reason = effect.verdict() == Verdict.SUPPORTED ? effect.verdictText() + ": " + effect.explanation() : effect.explanation();
    if (!reasons.contains(reason)) {
      reasons.add(reason);
    }
    return "[" + (reasons.indexOf(reason) + 1) + "]";
  }

  private void addReasons() {
    for (int index = 0; index < reasons.size(); index++) {
      brief.note("[" + (index + 1) + "] " + reasons.get(index));
    }
  }

  /** The table has said what is doubted and why, so only the advice is left of that. A caveat needs the recovery that it is about. */
  private BriefResult with(List<Warning> notes) {
    for (Warning note : notes) {
      switch (note.kind()) {
        case UNDETERMINED_WEIGHTS -> brief.note("About 40 perturbation trials could test an effect: see convert `stimulations`.");
        case DOUBTED_EFFECT -> brief.note(note.advice());
        case BUILT_IN_RECOVERY -> {
          if (hasRecovery) {
            brief.note(note.message());
          }
        }
        default -> brief.note(note.message());
      }
    }
    return brief;
  }

  private static String word(EffectVerdict effect) {
    return (effect.verdict() == Verdict.SUPPORTED ? effect.verdict().text() : effect.verdictText()).toLowerCase(Locale.ROOT);
  }

  private static Tone tone(EffectVerdict effect) {
    return switch (effect.verdict()) {
      case SUPPORTED -> Tone.GOOD;
      case DOUBTED -> Tone.BAD;
      case UNCHECKED -> Tone.DOUBT;
    };
  }
}
