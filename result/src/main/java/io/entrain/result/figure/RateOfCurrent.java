package io.entrain.result.figure;

import io.entrain.config.SynapticCurrent;
import io.entrain.training.metrics.TestResults;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The rate that the formula for the target rates predicts from the current that a neuron has reached. A rate rises so steeply with the
 * current that a neuron which stops a fifth short of the peaks of its target fires half as much; its spikes can be compared with this
 * curve.
 */
final class RateOfCurrent {
  private RateOfCurrent() {}

  /** Whether target rates follow from the same kind of current that the test has measured. */
  static boolean isKnown(TestResults results) {
    return !results.recordedRates() && results.measured() == SynapticCurrent.TOTAL;
  }

  /**
   * The rate at the mean current of all trials, Hz, one value per row. It is interpolated between the target currents and rates of the
   * neuron; NaN above the highest of these.
   */
  static double[] of(TestResults.Task task, int neuron) {
    NavigableMap<Double, Double> transfer = new TreeMap<>();
    double[] rates = new double[task.rows()];
    for (int row = 0; row < rates.length; row++) {
      transfer.put((double) task.targets()[row][neuron], (double) task.targetRatesHz()[row][neuron]);
    }
    for (int row = 0; row < rates.length; row++) {
      int at = row;
      rates[row] = interpolated(transfer, task.trials().stream().mapToDouble(trial -> trial.currents()[at][neuron]).average().orElse(0));
    }
    return rates;
  }

  private static double interpolated(NavigableMap<Double, Double> transfer, double current) {
    Map.Entry<Double, Double> below = transfer.lowerEntry(current);
    Map.Entry<Double, Double> above = transfer.ceilingEntry(current);
    if (above == null || below == null) {
      return above == null ? Double.NaN : above.getValue();
    }
    return below.getValue() + (above.getValue() - below.getValue()) * (current - below.getKey()) / (above.getKey() - below.getKey());
  }
}
