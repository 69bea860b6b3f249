package io.entrain.fit.calibration;

import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.parallel.Parallel;
import io.entrain.network.NeuronTable;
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
      RealArray[] rows = task.targets().rows().clone();
      for (int bin = 0; bin < rows.length; bin++) {
        double[] targets = new double[network.model().neurons()];
        for (int neuron = 0; neuron < targets.length; neuron++) {
          targets[neuron] = target(condition, bin, neuron);
        }
        rows[bin] = RealArray.copyOf(rows[bin].precision(), targets, targets.length);
      }
      return task.withTargets(new NeuronTable(task.targets().neurons(), rows));
    });
    return new Experiment(network.config(), network.model(), tasks);
  }
}
