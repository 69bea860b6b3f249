package io.entrain.training;

import io.entrain.config.ExperimentConfig;
import io.entrain.training.metrics.ExplainedSum;
import java.util.Locale;
import java.util.Optional;

/**
 * Finds out from trials without learning why a network does not follow its targets. Its mean response over the trials says it: if this
 * hardly varies, nothing tells the network the time; if it varies far more than the targets, the network fires in bursts.
 */
final class ResponseCheck {
  /** Number of loops of each task after which a network that can learn has begun to. */
  static final int LOOPS = 10;

  /** Number of trials of each task, if the run is not validated anyway. */
  static final int TRIALS = 4;

  /** Variance of the response, in parts of that of the targets, below which it is flat, and above which it consists of bursts. */
  private static final double FLAT = 0.1;
  private static final double BURSTS = 2;
  private static final int MOST_SHOWN = 1000;

  private ResponseCheck() {}

  /** Whether the network has been trained long enough for a verdict. */
  static boolean isDue(int loop, int tasks) {
    return loop >= LOOPS * tasks;
  }

  /** What helps against bursts and rates that run away. With a delay, their cause is synchrony, against which penalties do nothing. */
  static String remedy(ExperimentConfig config) {
    return config.time().delaySteps() > 1 && config.dynamics().synapses().k() > 0
        ? "start again with more noise (sig) or a shorter synaptic_delay"
        : "start again with a larger penlambda";
  }

  /** Returns what is wrong, and a remedy; empty if the network learns, or may still learn. */
  static Optional<String> verdict(ExplainedSum response, ExperimentConfig config) {
    double explained = response.share();
    double variance = response.responseShare();
    if (variance > BURSTS && explained < 0) {
      String factor = variance > MOST_SHOWN ? "more than " + MOST_SHOWN : String.format(Locale.ROOT, "%.1f", variance);
      return Optional.of(
          "the network fires in bursts: its mean synaptic currents vary " + factor
              + " times as much as their targets; " + remedy(config));
    }
    // Static synapses keep a memory of the stimulus, from which such a network learns the time later.
    if (variance < FLAT && explained < FLAT && config.dynamics().synapses().k() == 0) {
      String inputs =
          config.population().feedForward() == 0
              ? "it has neither feed-forward neurons (LX) nor static synapses (K)"
              : "its feed-forward neurons fire alike at all times of a trial, or penlamFF is too large for them to have an effect";
      return Optional.of(
          String.format(
              Locale.ROOT,
              "the network explains %.0f %% of the variance of its targets, because nothing tells it the time: %s; use feed-forward neurons"
                  + " that respond to the events of a trial",
              100 * Math.max(0, explained), inputs));
    }
    return Optional.empty();
  }
}
