package io.entrain.comparison;

import java.util.List;
import java.util.function.Function;

/** Puts the values of the neurons of several sessions in the order of their recording. {@code sets}: the neurons of each session. */
record NeuronSets(List<int[]> sets) {
  int neurons() {
    return sets.stream().mapToInt(set -> set.length).sum();
  }

  /** {@code parts}: a result of each session. {@code values}: returns its value for each neuron of the session. */
  <T> double[] join(List<T> parts, Function<T, double[]> values) {
    double[] all = new double[neurons()];
    for (int set = 0; set < sets.size(); set++) {
      double[] own = values.apply(parts.get(set));
      for (int i = 0; i < own.length; i++) {
        all[sets.get(set)[i]] = own[i];
      }
    }
    return all;
  }
}
