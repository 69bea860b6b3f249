package io.entrain.fit.calibration;

import io.entrain.linalg.Vectors;
import io.entrain.network.SynapseTable;
import io.entrain.parallel.Parallel;
import io.entrain.simulation.NetworkModel;
import java.util.List;

/** The mean currents that recurrent synapses carry if the neurons of a network fire at given rates. */
final class RecurrentCurrents {
  /** The mean spike trace of each neuron at the end of each row, task after task, 1/ms. */
  private final List<double[]> traces;

  /**
   * Filters the rates as the synapses do.
   *
   * @param ratesHz those of each task, {@code [row * neurons + neuron]}
   * @param afterMs their time after the centres of their rows
   */
  RecurrentCurrents(NetworkModel model, List<float[]> ratesHz, double afterMs) {
    traces = Parallel.map(model.neurons(), neuron -> meanTrace(model, neuron, ratesHz, afterMs));
  }

  /** Before the first row, the neuron has rested at the rate of that row. */
  private static double[] meanTrace(NetworkModel model, int neuron, List<float[]> tasks, double afterMs) {
    int rows = model.time().targetRows();
    double rowMs = model.time().learnEveryMs();
    double kept = StrictMath.exp(-rowMs / model.constants().synapses().tauPlasMs()[neuron]);
    double[] trace = new double[tasks.size() * rows];
    for (int task = 0; task < tasks.size(); task++) {
      float[] ratesHz = tasks.get(task);
      double filteredHz = ratesHz[neuron];
      for (int row = 0; row < rows; row++) {
        double centre = Math.clamp(row - afterMs / rowMs, 0, rows - 1);
        int before = (int) centre;
        double first = ratesHz[before * model.neurons() + neuron];
        double second = ratesHz[Math.min(before + 1, rows - 1) * model.neurons() + neuron];
        filteredHz = kept * filteredHz + (1 - kept) * (first + (centre - before) * (second - first));
        trace[task * rows + row] = filteredHz / 1000;
      }
    }
    return trace;
  }

  /** The trace of a neuron at the end of each row, task after task; not copied. */
  double[] trace(int neuron) {
    return traces.get(neuron);
  }

  /** The current onto a neuron at the end of each row, task after task. */
  double[] onto(int neuron, SynapseTable plastic) {
    double[] current = new double[traces.getFirst().length];
    for (int synapse = plastic.begin(neuron); synapse < plastic.end(neuron); synapse++) {
      int source = plastic.partners()[synapse];
      if (source < traces.size() && plastic.weights().get(synapse) != 0) {
        Vectors.addScaled(current, traces.get(source), plastic.weights().get(synapse));
      }
    }
    return current;
  }
}
