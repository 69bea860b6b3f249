package io.entrain.fit.coupling;

import io.entrain.recordings.Stimulation;
import java.util.List;

/**
 * All trials of a recording in which some neurons were stimulated.
 *
 * @param trials also the undisturbed ones
 * @param stimulations those of the last tasks
 */
record StimulatedSpikes(BinnedTrials trials, List<Stimulation> stimulations) {
  boolean isStimulated(int neuron) {
    return stimulations.stream().anyMatch(each -> each.stimulates(neuron));
  }

  /** Of the fluctuations around the mean responses of undisturbed trials. */
  FluctuationCovariance covariance() {
    ExpectedCounts expected = new ExpectedCounts(trials, _ -> true);
    List<SpikeCounts> changes = stimulations.stream().map(each -> expected.change(each.task(), each.undisturbed())).toList();
    return new FluctuationCovariance(expected, changes);
  }
}
