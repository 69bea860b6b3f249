package io.entrain.comparison;

import io.entrain.perturbation.Estimate;
import io.entrain.recordings.Dose;
import io.entrain.recordings.Stimulation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalDouble;

/**
 * How a stimulation was given.
 *
 * @param current the one in the network; empty if it holds the stimulated neurons at their recorded rates
 * @param extrapolated whether the dose is outside of the range of the learned ones
 * @param stimulatedHz the recorded change of the total rate of the stimulated neurons, in all trials
 */
public record StimulationDelivery(Dose dose, OptionalDouble current, boolean extrapolated, Estimate stimulatedHz) {
  /** {@code conditions}: the stimulation in all tasks of a session. */
  static StimulationDelivery of(List<Stimulation> conditions, boolean extrapolated, SpikeTrains recorded) {
    List<Estimate> changesHz = new ArrayList<>();
    for (Stimulation condition : conditions) {
      WindowRates with = WindowRates.with(condition, recorded);
      WindowRates without = WindowRates.without(condition, recorded);
      int[] own = condition.neurons().stream().filter(neuron -> Double.isFinite(with.meanHz(neuron) + without.meanHz(neuron))).toArray();
      double changeHz = Arrays.stream(own).mapToDouble(neuron -> with.meanHz(neuron) - without.meanHz(neuron)).sum();
      changesHz.add(new Estimate(changeHz, StrictMath.hypot(with.errorOfSumHz(own), without.errorOfSumHz(own))));
    }
    changesHz.removeIf(change -> Double.isNaN(change.error()));
    return new StimulationDelivery(
        conditions.getFirst().dose(), conditions.getFirst().current(), extrapolated, Estimate.average(changesHz));
  }

  static StimulationDelivery join(List<StimulationDelivery> sessions) {
    return new StimulationDelivery(
        sessions.getFirst().dose, sessions.getFirst().current, sessions.stream().anyMatch(StimulationDelivery::extrapolated),
        Estimate.average(sessions.stream().map(StimulationDelivery::stimulatedHz).filter(change -> !Double.isNaN(change.mean())).toList()));
  }

  /** Whether the rates of the stimulated neurons change against the stated direction. */
  boolean isParadoxical() {
    return stimulatedHz.isBeyondErrors() && dose.sign() * stimulatedHz.mean() < 0;
  }
}
