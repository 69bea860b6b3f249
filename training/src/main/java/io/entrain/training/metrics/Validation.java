package io.entrain.training.metrics;

import java.util.List;

/**
 * How well the synaptic currents follow their targets in trials without learning. Each measure is taken for every neuron and every task.
 *
 * @param singleTrials correlation of the current with its target in single trials, averaged over the trials
 * @param meanOfTrials correlation of the current that is averaged over the trials
 * @param explained {@link ExplainedVariance} of the targets: {@code mean} is the share of all neurons together. NaN if there was only one
 *     trial
 */
public record Validation(Measure singleTrials, Measure meanOfTrials, Measure explained) {
  /** Mean and quartiles of a measure over the neurons that have one; NaN if there are none. */
  public record Measure(double mean, double lowerQuartile, double median, double upperQuartile) {}

  /** The measurements in a part of the network; sums, which do not depend on how the network is divided. */
  public record Sums(CorrelationDistribution singleTrials, CorrelationDistribution meanOfTrials, ExplainedSum explained) {
    /** The sums over no neurons. */
    public static final Sums NONE =
        new Sums(CorrelationDistribution.NONE, CorrelationDistribution.NONE, ExplainedSum.NONE);

    /** The sums over the neurons of both. */
    public Sums plus(Sums other) {
      return new Sums(
          singleTrials.plus(other.singleTrials), meanOfTrials.plus(other.meanOfTrials), explained.plus(other.explained));
    }
  }

  /** Summarises the measurements in all parts of the network, in any order. */
  public static Validation of(List<Sums> parts) {
    Sums all = parts.stream().reduce(Sums.NONE, Sums::plus);
    return new Validation(all.singleTrials().summary(), all.meanOfTrials().summary(), all.explained().summary());
  }
}
