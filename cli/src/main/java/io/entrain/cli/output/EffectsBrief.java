package io.entrain.cli.output;

import io.entrain.cli.output.BriefResult.Tone;
import io.entrain.files.SafeText;
import io.entrain.job.PerturbJob;
import io.entrain.job.Warning;
import io.entrain.job.fit.PerturbFoldsJob;
import io.entrain.perturbation.Estimate;
import io.entrain.verdict.EffectVerdict;
import io.entrain.verdict.FoldEffects;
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
      result = new EffectsBrief("Of the effects of " + effects.size() + " perturbations, " + determined(verdicts) + ".");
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
            ? "%s %s Hz in the networks.".formatted(change(largest.group(), study.effects().size()), VerdictOutput.hz(largest.changeHz()))
            : "Of the effects of %d perturbations in all fits, %s.".formatted(
                perturbations.size(), determined(study.effects().stream().flatMap(group -> group.verdicts().stream()).toList())));
    result.brief.subject((single ? study.units().perturbation(largest.perturbation()) + "; " : "") + "mean \u00b1 s.e. over folds");
    result.brief.row(0, Tone.PLAIN, "PERTURBATION", "GROUP", "NETWORKS (Hz)", "IN THE BRAIN", "SUPPORTED");
    for (FoldEffects group : single ? bySize : study.effects()) {
      boolean always = EffectVerdict.countSupported(group.verdicts()) == group.fits().size();
      result.brief.row(
          4, always ? Tone.GOOD : Tone.DOUBT, study.units().perturbation(group.perturbation()), SafeText.printableWords(group.group()),
          VerdictOutput.hz(group.changeHz()), VerdictOutput.range(group),
          inFits(group) + " " + group.verdicts().stream().map(result::footnote).distinct().sorted().collect(Collectors.joining()));
    }
    result.addReasons();
    for (PerturbFoldsJob.Recoveries recovery : study.recovery()) {
      DoubleSummaryStatistics shares = recovery.fits().stream().mapToDouble(Estimate::mean).summaryStatistics();
      result.brief.note(
          "Recovery after %s: %d to %d %% in the networks.".formatted(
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
    String brain = largest.hasRange()
        ? "In the recorded brain, it is " + VerdictOutput.range(largest) + " Hz."
        : switch (largest.reason()) {
          case NO_RECORDING, ENDS_IN_STIMULUS -> "";
          case SIGN_ONLY -> "Recorded trials show this sign.";
          default -> largest.verdict() == Verdict.DOUBTED ? "Do not rely on it." : "That in the brain is not determined.";
        };
    return "%s %s Hz in the network%s. %s"
        .formatted(change(largest.group(), verdicts.size()), VerdictOutput.hz(largest.changeHz()), noise, brain)
        .strip();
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

  private static String determined(List<EffectVerdict> verdicts) {
    long known = verdicts.stream().filter(each -> each.hasRange() || each.verdict() == Verdict.SUPPORTED).count();
    return "the recording gives the range or the sign of " + known + " of " + verdicts.size();
  }

  private static String inFits(FoldEffects group) {
    return "in " + EffectVerdict.countSupported(group.verdicts()) + " of " + group.fits().size();
  }

  private void addGroups(PerturbJob.Effect effect) {
    brief.subject(VerdictOutput.subject(effect));
    brief.row(0, Tone.PLAIN, VerdictOutput.headings("GROUP"));
    for (EffectVerdict each : largestFirst(effect.verdicts(), EffectVerdict::changeHz)) {
      brief.row(4, tone(each), VerdictOutput.cells(VerdictOutput.group(each), each, word(each) + " " + footnote(each)));
    }
    addReasons();
    addRecovery(effect, "in the network");
    if (!effect.sessions().isEmpty()) {
      brief.note("Of the effects in single sessions, " + determined(effect.sessions().stream().map(row -> row.effect()).toList()) + ".");
    }
    if (!effect.results().controls().isEmpty()) {
      brief.note(VerdictOutput.controls(effect.results()));
    }
  }

  private void addPerturbations(List<PerturbJob.Effect> effects) {
    brief.row(0, Tone.PLAIN, "PERTURBATION", "GROUP", "TIME (s)", "NETWORK (Hz)", "IN THE BRAIN");
    for (PerturbJob.Effect effect : effects) {
      for (EffectVerdict each : effect.verdicts()) {
        brief.row(
            4, tone(each), effect.title(), SafeText.printableWords(each.group()), effect.period(),
            VerdictOutput.hz(each.changeHz()),
            (each.hasRange() || each.trialsNeeded() != null ? VerdictOutput.range(each) : word(each)) + " " + footnote(each));
      }
    }
    addReasons();
    effects.forEach(effect -> addRecovery(effect, "after " + effect.title() + ", " + effect.period() + " s"));
  }

  private void addRecovery(PerturbJob.Effect effect, String subject) {
    VerdictOutput.recovery(effect).ifPresent(text -> brief.note("Recovery " + subject + ": " + text));
  }

  private String footnote(EffectVerdict effect) {
    String reason = effect.footnote();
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

  /** The table has said what is doubted, and why. */
  private BriefResult with(List<Warning> notes) {
    notes.stream().filter(note -> note.kind() != Warning.Kind.DOUBTED_EFFECT).forEach(note -> brief.note(note.message()));
    return brief;
  }

  private static String word(EffectVerdict effect) {
    return effect.verdict().text().toLowerCase(Locale.ROOT);
  }

  private static Tone tone(EffectVerdict effect) {
    return switch (effect.verdict()) {
      case SUPPORTED -> Tone.GOOD;
      case DOUBTED -> Tone.BAD;
      case UNCHECKED -> Tone.DOUBT;
    };
  }
}
