package io.entrain.comparison;

import io.entrain.recording.Stimulation;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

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
    WindowRates with = new WindowRates(training, stimulation.task(), stimulation, _ -> true);
    WindowRates without = undisturbed(stimulation);
    int[] others =
        IntStream.range(0, training.neurons())
            .filter(i -> !stimulation.stimulates(i) && Double.isFinite(with.meanHz(i) + without.meanHz(i))).toArray();
    return new Totals(
        stimulation, with.trials() * Arrays.stream(others).mapToDouble(with::meanHz).sum(),
        with.trials() * Arrays.stream(others).mapToDouble(without::meanHz).sum());
  }

  private WindowRates undisturbed(Stimulation stimulation) {
    return new WindowRates(training, stimulation.undisturbed(), stimulation, _ -> true);
  }

  /**
   * The predicted change of each neuron; NaN if no stimulation was learned. The factor is that of the same stimulation if it was learned,
   * or else that of those of the same neurons, or else that of all.
   */
  double[] changesHz(Stimulation stimulation) {
    List<Totals> nearest = Stream
        .<Predicate<Stimulation>>of(each -> each.name().equals(stimulation.name()), each -> each.neurons().equals(stimulation.neurons()))
        .map(similar -> learned.stream().filter(each -> similar.test(each.stimulation)).toList()).filter(found -> !found.isEmpty())
        .findFirst().orElse(learned);
    double factor = nearest.stream().mapToDouble(Totals::with).sum() / nearest.stream().mapToDouble(Totals::without).sum();
    return IntStream.range(0, training.neurons()).mapToDouble(undisturbed(stimulation)::meanHz)
        .map(hz -> (factor - 1) * (Double.isNaN(hz) ? 0 : hz)).toArray();
  }
}
