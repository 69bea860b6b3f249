package io.entrain.engine.simulation;

import io.entrain.config.NoiseGenerator;
import io.entrain.input.SparseRates;
import io.entrain.input.TrialCurrents;
import io.entrain.network.NeuronTable;
import io.entrain.random.RandomStream;
import org.jspecify.annotations.Nullable;

/**
 * All from which the inputs of a trial follow. {@link DrawnInputs} draws them on processors, and a device can draw the same numbers.
 * Trials share their tables and perturbations as objects, so a device may keep its copies by identity.
 *
 * @param number the number of the trial in its streams
 * @param currentsNumber the trial whose trial currents this one has: itself, or an earlier one, with the opposite sign
 * @param targets the currents that held neurons see, and that a training learns
 * @param feedForwardRates the rates of the feed-forward neurons, with the rows of {@link io.entrain.config.TimeConfig#feedForwardRow}
 * @param trialCurrents the currents that vary between trials; null: none
 * @param perturbation a change to some neurons, among which feed-forward neurons have the last numbers; null: none
 */
public record TrialDefinition(
    Streams streams, int number, int currentsNumber, StimulusSource stimulus, NeuronTable targets, SparseRates feedForwardRates,
    @Nullable TrialCurrents trialCurrents, @Nullable NeuronPerturbation perturbation) {
  /**
   * The random streams of one kind of trial.
   *
   * @param kind the beginning of their names, such as {@code test}; {@link TrialCurrents} names its own streams after it
   */
  public record Streams(long seed, String kind, NoiseGenerator generator) {
    public RandomStream potentials() {
      return RandomStream.of(seed, kind + "-potential");
    }

    public RandomStream noise() {
      return RandomStream.of(seed, kind + "-noise");
    }

    public RandomStream feedForward() {
      return RandomStream.of(seed, kind + "-feed-forward");
    }
  }

  /** The factor of the trial currents: 1 or -1. */
  public int currentsSign() {
    return currentsNumber == number ? 1 : -1;
  }

  /**
   * Gives pairs of trials opposite trial currents (antithetic variates), which makes means over trials far less noisy.
   *
   * @param distance between the numbers of the trials of a pair
   */
  public TrialDefinition antithetic(int distance) {
    int first = number - number / distance % 2 * distance;
    return new TrialDefinition(streams, number, first, stimulus, targets, feedForwardRates, trialCurrents, perturbation);
  }

  /** A copy of this trial with a different perturbation. */
  public TrialDefinition with(@Nullable NeuronPerturbation other) {
    return new TrialDefinition(streams, number, currentsNumber, stimulus, targets, feedForwardRates, trialCurrents, other);
  }
}
