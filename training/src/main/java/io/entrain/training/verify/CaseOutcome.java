package io.entrain.training.verify;

import io.entrain.engine.linalg.Vectors;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/** Results of one loop, trial or initial pass: arrays in C order, named as in case files. Arrays are not copied. */
final class CaseOutcome {
  private final Map<String, double[]> arrays = new LinkedHashMap<>();

  CaseOutcome with(String name, double... values) {
    arrays.put(name, values);
    return this;
  }

  CaseOutcome with(String name, int[] values) {
    double[] exact = Vectors.of(values.length, i -> values[i]);
    return with(name, exact);
  }

  CaseOutcome with(CaseSpikes spikes) {
    return with(CaseSection.SPIKE_STEP, spikes.steps()).with(CaseSection.SPIKE_NEURON, spikes.neurons());
  }

  boolean has(String name) {
    return arrays.containsKey(name);
  }

  /** Returns the array of that name, which must exist. */
  double[] array(String name) {
    return Objects.requireNonNull(arrays.get(name), name);
  }

  CaseSpikes spikes() {
    return new CaseSpikes(array(CaseSection.SPIKE_STEP), array(CaseSection.SPIKE_NEURON));
  }
}
