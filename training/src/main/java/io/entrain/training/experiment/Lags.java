package io.entrain.training.experiment;

import io.entrain.engine.linalg.Vectors;

/**
 * Raised cosines over a range of lags, from which a temporal filter is built (Pillow et al. 2008). They are all equally wide, so that a
 * late response is resolved as well as an early one. All numbers are steps of the signals, and a lag below 0 is a lead.
 *
 * @param first the first lag, where the first cosine has its peak
 * @param last the last lag; the cosines are cut off outside of the range
 * @param spacing the distance between two peaks; with 1, each cosine is a single lag
 */
public record Lags(int first, int last, int spacing) {
  /** The number of cosines. */
  public int size() {
    return Math.ceilDiv(last - first, spacing) + 1;
  }

  public int peak(int cosine) {
    return first + cosine * spacing;
  }

  public Lags withSpacing(int other) {
    return new Lags(first, last, other);
  }

  /** The heights of a cosine at the lags around its peak, which is the middle element. */
  double[] heights() {
    int halfWidth = 2 * spacing - 1;
    return Vectors.of(2 * halfWidth - 1, i -> (1 - StrictMath.cos(Math.PI * (i + 1) / halfWidth)) / 2);
  }

  /** Adds the convolution of some values with each cosine at one step to a row. Before and after the values, the nearest one holds. */
  void addConvolutions(double[] row, int at, double[] values, int step, double[] heights) {
    int reach = heights.length / 2;
    for (int cosine = 0, size = size(); cosine < size; cosine++) {
      int peak = peak(cosine);
      double sum = 0;
      for (int lag = Math.max(first, peak - reach); lag <= Math.min(last, peak + reach); lag++) {
        sum += heights[lag - peak + reach] * values[Math.clamp(step - lag, 0, values.length - 1)];
      }
      row[at + cosine] += sum;
    }
  }
}
