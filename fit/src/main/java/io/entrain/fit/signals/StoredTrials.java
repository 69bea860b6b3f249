package io.entrain.fit.signals;

import io.entrain.attributes.Indices;
import io.entrain.config.ConfigException;
import io.entrain.engine.linalg.Vectors;
import io.entrain.fit.glm.SignalTrial;
import io.entrain.network.NeuronTable;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.SignalInputs;
import io.entrain.training.experiment.SignalTrials;
import io.entrain.training.experiment.TaskTables;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The training trials whose signals a network keeps, task by task. Its simulated trials take them in turn.
 *
 * @param capacity the number that it would keep if each task had enough
 */
record StoredTrials(Experiment network, SignalInputs inputs, List<SignalTrial> trials, int capacity) {
  private static final int MAX_TRIALS = 600;

  /** A network keeps fewer trials if their targets would be more numbers than this. */
  private static final int MAX_TARGETS = 20_000_000;

  static StoredTrials choose(Experiment network, SignalInputs inputs, List<SignalTrial> all) {
    int tasks = network.tasks().size();
    int perTask = Math.max(1, Math.min(MAX_TRIALS, MAX_TARGETS / inputs.time().targetRows() / network.model().neurons()) / tasks);
    List<SignalTrial> chosen = IntStream.range(0, tasks).boxed().flatMap(task -> choose(all, task, perTask)).toList();
    return new StoredTrials(network, inputs, chosen, perTask * tasks);
  }

  private static Stream<SignalTrial> choose(List<SignalTrial> all, int task, int count) {
    List<SignalTrial> ofTask = all.stream().filter(trial -> trial.task() == task).toList();
    if (ofTask.isEmpty()) {
      throw new ConfigException("condition " + (task + 1) + " has no training trial, so its signals are not known");
    }
    return Arrays.stream(Vectors.evenlySpaced(ofTask.size(), count)).mapToObj(ofTask::get);
  }

  /** The network with these trials. {@code targets}: those of each trial; empty if it keeps the targets that it has. */
  Experiment addToNetwork(List<NeuronTable> targets) {
    List<TaskTables> tables = IntStream.range(0, network.tasks().size()).mapToObj(task -> {
      int[] own = Indices.where(trials.size(), i -> trials.get(i).task() == task);
      List<SignalTrial> ofTask = Arrays.stream(own).mapToObj(trials::get).toList();
      return means(task, ofTask, targets.isEmpty() ? targets : Arrays.stream(own).mapToObj(targets::get).toList());
    }).toList();
    return new Experiment(network.config(), network.model(), tables);
  }

  /** The task with the mean inputs and targets of its trials, and with these trials. */
  private TaskTables means(int task, List<SignalTrial> ofTask, List<NeuronTable> targets) {
    List<float[]> signals = ofTask.stream().map(trial -> trial.signals().values()).toList();
    double[][] ratesHz = new double[inputs.time().feedForwardRows()][inputs.code().size()];
    for (float[] trial : signals) {
      double[][] own = inputs.ratesHz(trial, task);
      IntStream.range(0, own.length).forEach(row -> Vectors.addScaled(ratesHz[row], own[row], 1.0 / signals.size()));
    }
    TaskTables usual = network.tasks().get(task);
    NeuronTable meanTargets = targets.isEmpty()
        ? usual.targets()
        : NeuronTable.of(
            network.config().numerics().state(), inputs.time().targetRows(), network.model().neurons(),
            (row, neuron) -> Vectors.mean(targets, each -> each.get(row, neuron)));
    return usual.with(inputs.replace(usual.feedForwardRates(), ratesHz)).withTargets(meanTargets)
        .with(new SignalTrials(inputs, task, network.tasks().size(), signals, targets, Map.of()));
  }
}
