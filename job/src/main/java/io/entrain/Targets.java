package io.entrain;

import io.entrain.engine.linalg.Vectors;
import io.entrain.network.NeuronTable;
import java.util.List;

/** The synaptic currents that the neurons shall learn, for each task. Tasks and neurons count from 0. */
public final class Targets {
  private final List<NeuronTable> tasks;
  private final double learnEveryMs;

  Targets(List<NeuronTable> tasks, double learnEveryMs) {
    this.tasks = tasks;
    this.learnEveryMs = learnEveryMs;
  }

  /** Number of tasks. */
  public int tasks() {
    return tasks.size();
  }

  /** Number of neurons. */
  public int neurons() {
    return tasks.getFirst().neurons().size();
  }

  /** The times of the values, ms after the end of the stimulus. */
  public double[] timesMs() {
    return rowTimes(tasks.getFirst().rows().length, learnEveryMs);
  }

  /** The target current of a neuron, in units of the threshold, at {@link #timesMs}; NaN if the neuron has none. */
  public double[] current(int task, int neuron) {
    NeuronTable table = tasks.get(task);
    return Vectors.of(table.rows().length, row -> table.get(row, neuron));
  }

  static double[] rowTimes(int rows, double learnEveryMs) {
    return Vectors.of(rows, row -> (row + 1) * learnEveryMs);
  }

  @Override
  public String toString() {
    return "targets of " + neurons() + " neurons in " + tasks() + " conditions, " + tasks.getFirst().rows().length + " values each";
  }
}
