package io.entrain.training.experiment;

import io.entrain.engine.linalg.RealArray;
import io.entrain.network.NeuronTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The feed-forward neurons that have a rate above 0 in one row of their table, in ascending order, and these rates. */
public record ActiveInputs(int[] neurons, double[] ratesHz) {
  /** Those of each row. Successive rows share their neurons if these are the same. */
  static List<ActiveInputs> of(NeuronTable table) {
    List<ActiveInputs> rows = new ArrayList<>();
    int[] found = new int[table.neurons().size()];
    double[] ratesHz = new double[found.length];
    int[] neurons = {};
    for (RealArray row : table.rows()) {
      int count = 0;
      for (int neuron = 0; neuron < found.length; neuron++) {
        if (row.get(neuron) > 0) {
          found[count] = neuron;
          ratesHz[count++] = row.get(neuron);
        }
      }
      neurons = Arrays.equals(neurons, 0, neurons.length, found, 0, count) ? neurons : Arrays.copyOf(found, count);
      rows.add(new ActiveInputs(neurons, Arrays.copyOf(ratesHz, count)));
    }
    return rows;
  }
}
