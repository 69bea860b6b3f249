package io.entrain.verdict;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.entrain.perturbation.Estimate;
import io.entrain.perturbation.GroupEffect;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The change of the mean rate of a group of neurons while a perturbation lasts, on average over the tasks: in the network, and as far as
 * the recording determines it, in the recorded brain. {@link Reason#ENDS_IN_STIMULUS} marks a change that follows the perturbation.
 *
 * @param group an area without its perturbed neurons, {@code driven}, {@code driven hidden}, or {@code others} or {@code all}
 *     if there is one area
 * @param neurons number of neurons in the group; of pooled sessions, only those count that can show the effect
 * @param rateHz without the perturbation
 * @param changeHz in the network
 * @param lowHz lower end of the 95 % interval of this change, from the sampling noise of the simulated trials
 * @param highHz upper end of this interval
 * @param rangeLowHz lower end of the range of the change in the recorded brain; NaN if the recording does not determine it
 * @param rangeHighHz upper end of this range
 * @param explanation the reason in a line
 * @param learned whether the effect is supported by trials that the network has learned, so that it is reproduced, not predicted
 * @param trialsNeeded how many trials with the perturbation would determine the effect; null if there are such trials, or it is not known
 * @param zeroByConstruction whether no synapses lead from the perturbation to the group, so that the change of 0 is no measurement
 */
public record EffectVerdict(
    String group, int neurons, double rateHz, double changeHz, double lowHz, double highHz, double rangeLowHz, double rangeHighHz,
    Verdict verdict, Reason reason, String explanation, boolean learned, @Nullable Integer trialsNeeded, boolean zeroByConstruction) {
  private static final String NEEDED = "not determined by this recording; %s trials with the perturbation, and at least as many without, "
      + "would determine it to \u00b1" + Math.round(100 * Range.PRECISION) + " %% of the rate";
  private static final String LEARNED = "; the network has learned them, so this is no test of it";

  /** An effect without a range. */
  public static EffectVerdict of(GroupEffect effect, Reason reason) {
    return of(effect, reason, Range.NONE, false);
  }

  /** {@code learnedTrials}: whether the network has learned the trials that decide. */
  static EffectVerdict of(GroupEffect effect, Reason reason, Range range, boolean learnedTrials) {
    Estimate change = effect.changeHz();
    Range noise = Range.around(change.mean(), Range.STANDARD_ERRORS * change.error());
    boolean learned = learnedTrials && reason.verdict() == Verdict.SUPPORTED;
    return new EffectVerdict(
        effect.title(), effect.neurons().length, effect.rateHz(), change.mean(), noise.lowHz(), noise.highHz(), range.lowHz(),
        range.highHz(), reason.verdict(), reason, reason.text() + (learned ? LEARNED : ""), learned, null,
        effect.zeroByConstruction());
  }

  EffectVerdict needing(int trials) {
    return new EffectVerdict(
        group, neurons, rateHz, changeHz, lowHz, highHz, rangeLowHz, rangeHighHz, verdict, reason, NEEDED.formatted("about " + trials),
        learned, trials, zeroByConstruction);
  }

  /** The explanation for a table that shows the {@link #trialsNeeded}, so that many rows can share it. */
  public String footnote() {
    return trialsNeeded == null ? explanation : NEEDED.formatted("so many");
  }

  Range range() {
    return new Range(rangeLowHz, rangeHighHz);
  }

  /** How many of these effects are supported. */
  public static long countSupported(List<EffectVerdict> effects) {
    return effects.stream().filter(effect -> effect.verdict == Verdict.SUPPORTED).count();
  }

  /** Whether the recording gives a range for the change in the brain. */
  public boolean hasRange() {
    return !Double.isNaN(rangeLowHz);
  }

  /** Whether the interval of sampling noise includes 0. */
  public boolean withinNoise() {
    return lowHz < 0 && highHz > 0;
  }

  /** The verdict in words for people. */
  @JsonProperty(value = "verdict_text", access = JsonProperty.Access.READ_ONLY)
  public String verdictText() {
    return verdict.text(learned);
  }
}
