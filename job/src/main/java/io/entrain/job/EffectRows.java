package io.entrain.job;

import io.entrain.files.SafeText;
import io.entrain.perturbation.Estimate;
import io.entrain.result.Document;
import io.entrain.result.Table;
import io.entrain.result.Table.Tone;
import io.entrain.result.Words;
import io.entrain.verdict.EffectVerdict;
import io.entrain.verdict.Verdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** The words for the effects of perturbations, in one network or in several. */
public final class EffectRows {
  /** Stands in place of a change that no synapses can carry. */
  public static final String BY_CONSTRUCTION = "0 by construction";

  private final Document document;
  private final List<String> reasons = new ArrayList<>();

  /** The reasons of verdicts become numbered notes of this document, each once. */
  public EffectRows(Document document) {
    this.document = document;
  }

  /** The number of the note with the reason of a verdict, in brackets. */
  public String footnote(EffectVerdict effect) {
    String reason = effect.footnote();
    if (!reasons.contains(reason)) {
      reasons.add(reason);
      document.note("[" + reasons.size() + "] " + reason);
    }
    return "[" + (reasons.indexOf(reason) + 1) + "]";
  }

  /** The rows and their footnotes have said what is doubted, and why. */
  public void addWarnings(List<Warning> warnings) {
    Warning.notes(warnings.stream().filter(warning -> warning.kind() != Warning.Kind.DOUBTED_EFFECT).toList()).forEach(document::note);
  }

  public static String[] header(String first) {
    return new String[] {first, "RATE (Hz)", "IN THE NETWORK", "IN THE BRAIN", "VERDICT"};
  }

  /** Adds a row under the {@link #header}. */
  public static void add(Table table, String first, EffectVerdict effect, String verdict) {
    table.add(
        4, tone(effect), first, Words.format("%.2f", effect.rateHz()),
        effect.zeroByConstruction() ? BY_CONSTRUCTION : hz(new Estimate(effect.changeHz(), effect.highHz() - effect.changeHz())),
        range(List.of(effect)), verdict);
  }

  /** The range in the brain. All fits of a cross-validation share the recorded trials, so theirs is the one that covers all. */
  public static String range(List<EffectVerdict> fits) {
    if (fits.stream().allMatch(EffectVerdict::hasRange)) {
      return hz(fits.stream().mapToDouble(EffectVerdict::rangeLowHz).min().orElseThrow()) + " to "
          + hz(fits.stream().mapToDouble(EffectVerdict::rangeHighHz).max().orElseThrow());
    }
    return fits.getFirst().trialsNeeded() == null ? "-" : "needs " + fits.getFirst().trialsNeeded() + " trials";
  }

  /** A table that is cut off must keep the row that the answer names. */
  public static <T> List<T> largestFirst(List<T> effects, ToDoubleFunction<T> changeHz) {
    return effects.stream().sorted(Comparator.comparingDouble(each -> -Math.abs(changeHz.applyAsDouble(each)))).toList();
  }

  /** The beginning of an answer about the largest of the changes in so many groups. */
  public static String change(String group, int groups) {
    return groups == 1 ? "The change in " + neurons(group) + " is" : "The largest change, in " + neurons(group) + ", is";
  }

  /** The answer if the changes in all of these groups are zero by construction. */
  public static String allByConstruction(List<String> groups) {
    return (groups.size() == 1 ? change(groups.getFirst(), 1) : "The changes in all groups are") + " zero by construction.";
  }

  /** A group within a sentence. */
  static String neurons(String group) {
    return switch (group) {
      case "others" -> "the others";
      case "all" -> "all neurons";
      case "driven", "driven hidden" -> "the " + group + " neurons";
      default -> SafeText.printableWords(group);
    };
  }

  public static String determined(List<EffectVerdict> verdicts) {
    long known = verdicts.stream().filter(each -> each.hasRange() || each.verdict() == Verdict.SUPPORTED).count();
    return "the recording gives the range or the sign of " + known + " of " + verdicts.size();
  }

  /** A clause with the spread of the recoveries of random sets of neurons; empty if there are none. */
  public static String draws(List<Double> recoveries) {
    return recoveries.isEmpty() ? "" : "; %d random draws of the neurons give %s".formatted(recoveries.size(), spread(recoveries));
  }

  /** The lowest and the highest of some fractions, in per cent. */
  public static String spread(List<Double> shares) {
    return Math.round(100 * Collections.min(shares)) + " to " + Math.round(100 * Collections.max(shares)) + " %";
  }

  public static String hz(Estimate change) {
    return Words.withError("%+.2f", change.mean(), change.error());
  }

  static String hz(double change) {
    return Words.format("%+.2f", change);
  }

  static Tone tone(EffectVerdict effect) {
    return switch (effect.verdict()) {
      case SUPPORTED -> Tone.GOOD;
      case DOUBTED -> Tone.BAD;
      case UNCHECKED -> Tone.DOUBT;
    };
  }
}
