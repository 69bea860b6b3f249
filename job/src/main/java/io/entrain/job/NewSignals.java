package io.entrain.job;

import io.entrain.config.ConfigException;
import io.entrain.recordings.signal.NewSignalReader;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.SignalTrials;
import java.util.List;
import java.util.Map;

/** Gives the simulated trials of a network other signals than the recorded ones. */
final class NewSignals {
  private NewSignals() {}

  /** The directory with these signals in all trials. Its files stay as they are. {@code given}: the values of the option. */
  static ExperimentDirectory in(ExperimentDirectory directory, List<String> given) {
    if (given.isEmpty()) {
      return directory;
    }
    Experiment experiment = Experiment.read(directory);
    SignalTrials any = experiment.signalTrials().stream().findFirst().orElseThrow(
        () -> new ConfigException("`signals`: the network has learned none; convert its recording with `signals`, and fit it again"));
    List<float[]> learned = experiment.signalTrials().stream().flatMap(each -> each.signals().stream()).toList();
    Map<Integer, float[]> values = new NewSignalReader(any.inputs().code().layout(), learned).read(given);
    Experiment changed = experiment.withTasks(task -> task.with(task.signals().orElseThrow().with(values)));
    return new ExperimentDirectory(
        directory.path(), directory.loaded(), directory.plugins(), directory.visibilityTimeout(), () -> changed);
  }
}
