package io.entrain.comparison;

import io.entrain.network.NeuronTable;
import java.util.List;
import java.util.function.IntUnaryOperator;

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

  /**
   * The rates of some of the neurons and tasks of these tables, for the comparison of a session.
   *
   * @param columns the column of each neuron that is compared
   * @param tableOf the table of each task
   */
  public Baseline select(int[] columns, IntUnaryOperator tableOf) {
    return series -> expected(tables.get(tableOf.applyAsInt(series / neurons)), columns[series % neurons]);
  }

  @Override
  public double[] expected(int series) {
    return expected(tables.get(series / neurons), series % neurons);
  }

  private double[] expected(NeuronTable rates, int column) {
    double[] expected = new double[bins];
    for (int bin = 0; bin < bins; bin++) {
      double from = (fromMs + bin * binMs) / rowMs;
      double to = Math.min(from + binMs / rowMs, rates.rows().length);
      for (int row = (int) from; row < to; row++) {
        expected[bin] += rates.get(row, column) * (Math.min(to, row + 1.0) - Math.max(from, row)) * rowMs / 1000;
      }
    }
    return expected;
  }
}
