package io.entrain.gpu.batch;

import io.entrain.input.SparseRates;

/** Lays out the rates of feed-forward neurons for a device, where a thread follows one neuron through the rows in which it fires. */
final class RatePeriods {
  /** The words of 64 bits in the structure {@code RatePeriod}. */
  private static final int WORDS = 2;

  private RatePeriods() {}

  /** The structure {@code RatePeriod} of each neuron, followed by the rates of all periods. */
  static long[] of(SparseRates rates) {
    int[] firstRow = new int[rates.neurons()];
    int[] endRow = new int[rates.neurons()];
    for (int row = 0; row < rates.rows().length; row++) {
      for (int neuron : rates.rows()[row].neurons()) {
        firstRow[neuron] = endRow[neuron] == 0 ? row : firstRow[neuron];
        endRow[neuron] = row + 1;
      }
    }
    int[] begin = new int[rates.neurons() + 1];
    begin[0] = WORDS * rates.neurons();
    for (int neuron = 0; neuron < rates.neurons(); neuron++) {
      begin[neuron + 1] = Math.addExact(begin[neuron], endRow[neuron] - firstRow[neuron]);
    }
    long[] words = new long[begin[rates.neurons()]];
    for (int neuron = 0; neuron < rates.neurons(); neuron++) {
      words[WORDS * neuron] = (long) (endRow[neuron] - firstRow[neuron]) << Integer.SIZE | firstRow[neuron];
      words[WORDS * neuron + 1] = begin[neuron];
    }
    for (int row = 0; row < rates.rows().length; row++) {
      SparseRates.Row ofRow = rates.rows()[row];
      for (int i = 0; i < ofRow.neurons().length; i++) {
        int neuron = ofRow.neurons()[i];
        words[begin[neuron] + row - firstRow[neuron]] = Double.doubleToRawLongBits(ofRow.ratesHz().get(i));
      }
    }
    return words;
  }
}
