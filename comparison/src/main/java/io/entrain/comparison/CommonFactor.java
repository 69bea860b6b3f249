package io.entrain.comparison;

import io.entrain.attributes.Indices;
import io.entrain.recordings.DoseResponse;
import io.entrain.recordings.Stimulation;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** The baseline for stimulations: all neurons of a session that are not stimulated change their rates by the same factor. */
final class CommonFactor {
  /** The sums of the rates of these neurons, with and without a learned stimulation, weighted by its number of trials. */
  private record Totals(Stimulation stimulation, double with, double without) {}

  private final SpikeTrains training;
  private final List<Totals> learned;

  CommonFactor(SpikeTrains training, List<Stimulation> stimulations) {
    this.training = training;
    learned = stimulations.stream().filter(Stimulation::learned).map(this::totals).toList();
  }

  private Totals totals(Stimulation stimulation) {
    WindowRates with = WindowRates.with(stimulation, training);
    WindowRates without = WindowRates.without(stimulation, training);
    int[] others =
        Indices.where(training.neurons(), i -> !stimulation.stimulates(i) && Double.isFinite(with.meanHz(i) + without.meanHz(i)));
    return new Totals(
        stimulation, with.trials() * Arrays.stream(others).mapToDouble(with::meanHz).sum(),
        with.trials() * Arrays.stream(others).mapToDouble(without::meanHz).sum());
  }

  /** The predicted change of each neuron; NaN if no stimulation was learned. The logarithm of the factor follows the dose. */
  double[] changesHz(Stimulation stimulation) {
    double factor = learned.isEmpty() ? Double.NaN : factor(doseResponse(stimulation));
    return IntStream.range(0, training.neurons()).mapToDouble(WindowRates.without(stimulation, training)::meanHz)
        .map(hz -> (factor - 1) * (Double.isNaN(hz) ? 0 : hz)).toArray();
  }

  DoseResponse doseResponse(Stimulation stimulation) {
    return DoseResponse.of(stimulation, learned.stream().map(Totals::stimulation).toList());
  }

  /** NaN if it is infinite, as for the opposite of a stimulation that has silenced all neurons. */
  private double factor(DoseResponse response) {
    double factor = 1;
    for (DoseResponse.Term term : response.terms()) {
      List<Totals> own = learned.stream().filter(each -> term.stimulations().contains(each.stimulation)).toList();
      double measured = own.stream().mapToDouble(Totals::with).sum() / own.stream().mapToDouble(Totals::without).sum();
      factor *= StrictMath.pow(measured, term.weight());
    }
    return Double.isInfinite(factor) ? Double.NaN : factor;
  }
}
