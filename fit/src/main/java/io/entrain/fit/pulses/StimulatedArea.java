package io.entrain.fit.pulses;

import io.entrain.linalg.Vectors;
import io.entrain.recording.Stimulation;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;

/**
 * What stimulations do to the recorded neurons of an area as a whole. Its hidden neurons are to do the same.
 *
 * @param gains the total rate, relative to that without the stimulation, {@code [task * rows + row]}
 * @param selectivities the fraction of the usual difference between conditions that is left, in the same order
 */
record StimulatedArea(double[] gains, double[] selectivities) {
  /** A squared difference between conditions that is below about this fraction of its mean is too small to tell what is left of it. */
  private static final double MIN_POWER = 0.05;

  /** {@code ratesHz}: those of each task, {@code [row * neurons + neuron]}. {@code units}: the recorded neurons of the area. */
  static StimulatedArea of(List<float[]> ratesHz, List<Stimulation> stimulations, int rows, int[] units) {
    int neurons = ratesHz.getFirst().length / rows;
    IntFunction<double[]> rates = i -> Arrays.stream(units).mapToDouble(unit -> ratesHz.get(i / rows)[i % rows * neurons + unit]).toArray();
    double[] gains = new double[ratesHz.size() * rows];
    Arrays.fill(gains, 1);
    double[] selectivities = gains.clone();
    for (Stimulation each : stimulations) {
      List<Stimulation> conditions = stimulations.stream().filter(other -> other.name().equals(each.name())).toList();
      double[] powers = new double[rows];
      double[] products = new double[rows];
      for (int row = 0; row < rows; row++) {
        double[] usual = rates.apply(each.undisturbed() * rows + row);
        double[] changed = rates.apply(each.task() * rows + row);
        gains[each.task() * rows + row] = Vectors.mean(changed) / Vectors.mean(usual);
        for (Stimulation other : conditions) {
          Vectors.addScaled(usual, rates.apply(other.undisturbed() * rows + row), -1.0 / conditions.size());
          Vectors.addScaled(changed, rates.apply(other.task() * rows + row), -1.0 / conditions.size());
        }
        powers[row] = Vectors.dot(usual, usual);
        products[row] = Vectors.dot(usual, changed);
      }
      double minPower = MIN_POWER * Vectors.mean(powers) + Double.MIN_NORMAL;
      for (int row = 0; row < rows; row++) {
        selectivities[each.task() * rows + row] = Math.clamp((products[row] + minPower) / (powers[row] + minPower), 0, 1);
      }
    }
    return new StimulatedArea(gains, selectivities);
  }
}
