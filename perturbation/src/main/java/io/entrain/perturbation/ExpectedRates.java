package io.entrain.perturbation;

import io.entrain.config.TimeConfig;
import io.entrain.input.SparseRates;
import io.entrain.network.NeuronTable;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.ExperimentFiles;
import java.util.List;

/**
 * What somebody who knows only the learned trials would expect of those with a perturbation: the recorded rates, moved, weakened or mixed
 * in the same way as the inputs. If neurons or synapses are changed, the rates are as they were.
 *
 * @param tasks the rates in each task, Hz; empty if the network has learned no recorded rates
 * @param rowMs time between two rows
 * @param fromMs when trials with the perturbation begin to differ, ms after the beginning of the rates
 */
public record ExpectedRates(List<NeuronTable> tasks, double rowMs, double fromMs) {
  /** Reads the rates of the network in a data directory. */
  public static ExpectedRates of(ExperimentDirectory directory, PerturbationChoice choice) {
    ExperimentFiles files = directory.files();
    TimeConfig time = directory.loaded().experiment().time();
    List<NeuronTable> rates = files.readRates();
    if (choice.change() instanceof InputChange change) {
      ChangedInputs inputs = new ChangedInputs(change, Math.max(1, rates.size()), time.trainDurationMs(), files.recordedTrials());
      List<SparseRates> changed =
          rates.isEmpty() ? List.of() : inputs.of(rates.stream().map(SparseRates::of).toList(), time.learnEveryMs());
      return new ExpectedRates(changed.stream().map(SparseRates::toTable).toList(), time.learnEveryMs(), inputs.beginMs());
    }
    return new ExpectedRates(rates, time.learnEveryMs(), choice.fromMs() == null ? 0 : Math.max(0, choice.fromMs()));
  }
}
