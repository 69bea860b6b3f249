package io.entrain.coupling;

import java.util.List;

/**
 * How well weights predict single trials that were held out: correlation of the fluctuations of a neuron with those that follow from the
 * earlier spikes of the others, mean over neurons.
 *
 * @param network with the weights of the network
 * @param chance the same if the synapses come from other neurons
 * @param couplings with the couplings that were estimated from the fitted trials: about the best that can be reached
 * @param factors with shared factors alone, without any connection; NaN in scores that earlier releases have stored
 */
public record SingleTrialScore(double network, double chance, double couplings, double factors) {
  /** Part of the best score that a network must reach. */
  private static final double NEEDED = 0.5;

  /** How many times its shuffle control the score must be. Neurons that only share a gain predict each other just as well if shuffled. */
  private static final double MIN_RATIO_TO_CHANCE = 1.5;

  /** How many times its factor control the score must be. */
  private static final double MIN_RATIO_TO_FACTORS = 1.1;

  /** A score without the factor control. */
  public SingleTrialScore(double network, double chance, double couplings) {
    this(network, chance, couplings, Double.NaN);
  }

  /** Whether the score fails only because shared factors alone predict about as well. */
  public boolean resemblesSharedInput() {
    return matchesCouplings() && network < MIN_RATIO_TO_FACTORS * factors;
  }

  private boolean matchesCouplings() {
    return network >= NEEDED * couplings && exceedsChance();
  }

  /** Whether the score is clearly above that of the shuffle control. */
  public boolean exceedsChance() {
    return network >= MIN_RATIO_TO_CHANCE * chance;
  }

  /** Whether the recording has determined the weights, without which they do not say what a perturbation does. */
  public boolean isDetermined() {
    return matchesCouplings() && !resemblesSharedInput();
  }

  /** The mean of the scores of several sessions. */
  public static SingleTrialScore mean(List<SingleTrialScore> scores) {
    return new SingleTrialScore(
        scores.stream().mapToDouble(SingleTrialScore::network).average().orElseThrow(),
        scores.stream().mapToDouble(SingleTrialScore::chance).average().orElseThrow(),
        scores.stream().mapToDouble(SingleTrialScore::couplings).average().orElseThrow(),
        scores.stream().mapToDouble(SingleTrialScore::factors).average().orElseThrow());
  }
}
