package io.entrain.verdict;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.entrain.perturbation.Estimate;
import io.entrain.perturbation.GroupEffect;
import java.util.List;

/**
 * The change of the mean rate of a group of neurons while a perturbation lasts, on average over the tasks, and whether it can be believed.
 *
 * @param group an area without its perturbed neurons, {@code driven}, {@code driven hidden}, or {@code others} or {@code all}
 *     if there is one area
 * @param neurons number of neurons in the group
 * @param rateHz without the perturbation
 * @param lowHz lower end of the 95 % interval of sampling noise: that of the simulated trials and, if the recording was analysed, that of
 *     the recorded ones. It does not cover the errors of the model, so the true effect often lies outside of it
 * @param highHz upper end of this interval
 * @param explanation the reason in a few words
 * @param learned whether the effect is supported by trials that the network has learned, so that it is reproduced, not predicted
 */
public record EffectVerdict(
    String group, int neurons, double rateHz, double changeHz, double lowHz, double highHz, Verdict verdict, Reason reason,
    String explanation, boolean learned) {
  private static final double STANDARD_ERRORS = 1.96;
  private static final String LEARNED_SIZE = "it has about their size, which is no independent test";
  private static final String LEARNED_SIGN = "it has their sign, which is no independent test";

  /** An effect that the network has not learned. */
  public EffectVerdict(
      String group, int neurons, double rateHz, double changeHz, double lowHz, double highHz, Verdict verdict, Reason reason,
      String explanation) {
    this(group, neurons, rateHz, changeHz, lowHz, highHz, verdict, reason, explanation, false);
  }

  /** {@code fitErrorHz}: the standard error that the finite number of recorded trials adds. */
  static EffectVerdict of(GroupEffect effect, Reason reason, double fitErrorHz) {
    Estimate change = effect.changeHz();
    double margin = STANDARD_ERRORS * Math.sqrt(change.error() * change.error() + fitErrorHz * fitErrorHz);
    return new EffectVerdict(
        effect.name(), effect.neurons().length, effect.rateHz(), change.mean(), change.mean() - margin, change.mean() + margin,
        reason.verdict(), reason, reason.text());
  }

  /** The same effect with another reason. */
  EffectVerdict with(Reason other) {
    return new EffectVerdict(group, neurons, rateHz, changeHz, lowHz, highHz, other.verdict(), other, other.text());
  }

  /** The same effect, doubted because the limit on the loop gain has changed its size. */
  EffectVerdict withWeakenedLoops() {
    Reason doubt = Reason.UNKNOWN_FEEDBACK;
    return new EffectVerdict(group, neurons, rateHz, changeHz, lowHz, highHz, doubt.verdict(), doubt, "weakened loops change its size");
  }

  /** The same for a network that has learned the trials that decide the verdict. */
  EffectVerdict asLearned() {
    String words = reason == Reason.SIGN_ONLY ? LEARNED_SIGN : LEARNED_SIZE;
    return verdict == Verdict.SUPPORTED
        ? new EffectVerdict(group, neurons, rateHz, changeHz, lowHz, highHz, verdict, reason, words, true)
        : this;
  }

  /** How many of these effects are supported. */
  public static long countSupported(List<EffectVerdict> effects) {
    return effects.stream().filter(effect -> effect.verdict == Verdict.SUPPORTED).count();
  }

  /** Whether the interval of sampling noise includes 0. */
  public boolean withinNoise() {
    return lowHz < 0 && highHz > 0;
  }

  /** The verdict in words for people. */
  @JsonProperty(value = "verdict_text", access = JsonProperty.Access.READ_ONLY)
  public String verdictText() {
    return verdict.text(reason, learned());
  }
}
