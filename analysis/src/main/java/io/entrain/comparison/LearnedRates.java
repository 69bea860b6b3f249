package io.entrain.comparison;

import io.entrain.network.NeuronTable;
import java.util.List;

/**
 * The recorded rates that a network has learned, as a prediction for other trials.
 *
 * @param tables rates (Hz) in each task
 * @param rowMs time between two rows, ms
 * @param fromMs beginning of the first bin, ms after that of the first row
 * @param bins number of bins
 * @param binMs their width, ms
 * @param neurons number of neurons that are compared
 */
public record LearnedRates(List<NeuronTable> tables, double rowMs, double fromMs, int bins, double binMs, int neurons)
    implements Baseline {
  /** The rates in the bins in which a network is compared with a recording. */
  public static LearnedRates of(
      List<NeuronTable> tables, double rowMs, double fromMs, SpikeTrains model, SpikeTrains recorded, double binMs) {
    int bins = Responses.bins(model, recorded, binMs);
    return new LearnedRates(tables, rowMs, fromMs, bins, binMs, Math.min(model.neurons(), recorded.neurons()));
  }

  @Override
  public double[] expected(int series) {
    NeuronTable rates = tables.get(series / neurons);
    double[] expected = new double[bins];
    for (int bin = 0; bin < bins; bin++) {
      double from = (fromMs + bin * binMs) / rowMs;
      double to = Math.min(from + binMs / rowMs, rates.rows().length);
      for (int row = (int) from; row < to; row++) {
        expected[bin] += rates.get(row, series % neurons) * (Math.min(to, row + 1.0) - Math.max(from, row)) * rowMs / 1000;
      }
    }
    return expected;
  }
}
