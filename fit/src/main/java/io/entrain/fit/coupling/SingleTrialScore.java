package io.entrain.fit.coupling;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.engine.linalg.Vectors;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;

/**
 * How well weights predict single trials that were held out: correlation of the fluctuations of a neuron with those that follow from the
 * earlier spikes of the others, mean over neurons.
 *
 * @param network with the weights of the network
 * @param chance the same if the synapses come from other neurons
 * @param couplings with the couplings that were estimated from the fitted trials: about the best that can be reached
 * @param factors with shared factors alone, without any connection; NaN if it is not known
 * @param jitter with the weights of the network, if the spikes of the predicted neuron are jittered; NaN if it is not known
 * @param error the standard error over held-out trials of the distance to the {@link #threshold}; NaN if it is not known
 */
public record SingleTrialScore(double network, double chance, double couplings, double factors, double jitter, double error) {
  /** Part of the best score that a network must reach. */
  private static final double NEEDED = 0.5;

  /** How many times its shuffle control the score must be. Neurons that only share a gain predict each other just as well if shuffled. */
  private static final double MIN_RATIO_TO_CHANCE = 1.5;

  /** How many times its factor control the score must be. */
  private static final double MIN_RATIO_TO_FACTORS = 1.1;

  /** How many times its jitter control the score must be. That control misses a part of what changes slowly. */
  private static final double MIN_RATIO_TO_JITTER = 1.25;

  private static final double STANDARD_ERRORS = 2;

  /** A stored score. Numbers that it lacks are not known. */
  public static SingleTrialScore of(JsonNode json) {
    ToDoubleFunction<String> number = name -> json.path(name).asDouble(Double.NaN);
    return new SingleTrialScore(
        number.applyAsDouble("network"), number.applyAsDouble("chance"), number.applyAsDouble("couplings"),
        number.applyAsDouble("factors"), number.applyAsDouble("jitter"), number.applyAsDouble("error"));
  }

  /** The score that the weights must exceed by two standard errors. */
  @JsonProperty(value = "threshold", access = JsonProperty.Access.READ_ONLY)
  public double threshold() {
    return DoubleStream.of(NEEDED * couplings, MIN_RATIO_TO_CHANCE * chance, MIN_RATIO_TO_FACTORS * factors, MIN_RATIO_TO_JITTER * jitter)
        .filter(rival -> !Double.isNaN(rival)).reduce(0, Math::max);
  }

  /** The score beyond which the weights pass; NaN if the error is not known. */
  @JsonProperty(value = "needed", access = JsonProperty.Access.READ_ONLY)
  public double needed() {
    return threshold() + STANDARD_ERRORS * error;
  }

  /** The rule of the check and the certainty of its result, in sentences for people. */
  @JsonProperty(value = "rule", access = JsonProperty.Access.READ_ONLY)
  public String rule() {
    String rule = String.format(
        Locale.ROOT, "The check needs two standard errors more than r = %.3f, the largest of %s times the shuffle control, %s times the "
            + "factor control%s and %s times the score of the couplings.",
        threshold(), MIN_RATIO_TO_CHANCE, MIN_RATIO_TO_FACTORS,
        Double.isNaN(jitter) ? "" : ", " + MIN_RATIO_TO_JITTER + " times the jitter control", NEEDED);
    double distance = Math.abs(network - threshold());
    return Double.isNaN(error)
        ? rule
        : rule + String.format(
            Locale.ROOT, " The weights are %.3f \u00b1 %.3f (s.e. over trials) %s it%s.", distance, error,
            network >= threshold() ? "above" : "below",
            distance < STANDARD_ERRORS * error ? ", so more trials could change the result" : "");
  }

  /** Why the weights do not pass, as a clause. */
  public String shortfall() {
    String rival;
    if (network >= threshold()) {
      rival = String.format(Locale.ROOT, "which is not clearly above the threshold of %.3f", threshold());
    } else if (resemblesSharedInput()) {
      rival = String.format(Locale.ROOT, "but shared factors without any connection reach %.3f", factors);
    } else if (network >= NEEDED * couplings && exceedsChance()) {
      rival = String.format(Locale.ROOT, "but %.3f remains with jittered spikes, as if rates only changed together", jitter);
    } else {
      rival = String.format(Locale.ROOT, "shuffled ones with %.3f, and couplings from the recording with %.3f", chance, couplings);
    }
    return String.format(Locale.ROOT, "they predict single trials with r = %.3f, %s", network, rival);
  }

  /** Whether the score fails only because shared factors alone predict about as well. */
  public boolean resemblesSharedInput() {
    return network >= NEEDED * couplings && exceedsChance() && network < MIN_RATIO_TO_FACTORS * factors;
  }

  /** Whether the score is clearly above that of the shuffle control. */
  private boolean exceedsChance() {
    return network >= MIN_RATIO_TO_CHANCE * chance;
  }

  /** Whether the weights pass the connectivity check. */
  public boolean isDetermined() {
    return network > needed();
  }

  /** The mean of the scores of several sessions. */
  public static SingleTrialScore mean(List<SingleTrialScore> scores) {
    return new SingleTrialScore(
        Vectors.mean(scores, SingleTrialScore::network),
        Vectors.mean(scores, SingleTrialScore::chance),
        Vectors.mean(scores, SingleTrialScore::couplings),
        Vectors.mean(scores, SingleTrialScore::factors),
        Vectors.mean(scores, SingleTrialScore::jitter),
        scores.stream().mapToDouble(SingleTrialScore::error).reduce(0, StrictMath::hypot) / scores.size());
  }
}
