package io.entrain.fit.calibration;

import io.entrain.engine.parallel.Parallel;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.TaskTables;
import java.util.List;

/** Computes new target currents for a network, in units of the threshold. */
@FunctionalInterface
public interface TargetFormula {
  double target(int condition, int bin, int neuron);

  /** Returns the same network with these targets. */
  default Experiment applyTo(Experiment network) {
    List<TaskTables> tasks = Parallel.map(network.tasks().size(), condition -> {
      TaskTables task = network.tasks().get(condition);
      return task.withTargets(task.targets().withValues((bin, neuron) -> target(condition, bin, neuron)));
    });
    return new Experiment(network.config(), network.model(), tasks);
  }
}
