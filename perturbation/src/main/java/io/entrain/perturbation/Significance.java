package io.entrain.perturbation;

import io.entrain.engine.linalg.Vectors;
import java.util.Arrays;

/** P-values, and their correction for the number of tests. */
final class Significance {
  private Significance() {}

  /**
   * The probability that a standard normal number is further from 0 than a positive score. This is the upper bound of Sampford (1953),
   * which is within 0.4 % of it beyond 2, and has the same bits on all machines.
   */
  static double ofScore(double score) {
    double density = StrictMath.exp(-score * score / 2) / Math.sqrt(2 * Math.PI);
    return Math.min(1, 8 * density / (3 * score + Math.sqrt(score * score + 8)));
  }

  /** The lowest false discovery rate at which each test is a discovery (Benjamini and Hochberg, 1995). NaN marks what is no test. */
  static double[][] qValues(double[][] pValues) {
    double[] sorted = Arrays.stream(pValues).flatMapToDouble(Arrays::stream).filter(p -> !Double.isNaN(p)).toArray();
    Arrays.sort(sorted);
    double[] ofRank = new double[sorted.length];
    double lowest = 1;
    for (int rank = sorted.length; rank > 0; rank--) {
      lowest = Math.min(lowest, sorted[rank - 1] * sorted.length / rank);
      ofRank[rank - 1] = lowest;
    }
    return Arrays.stream(pValues)
        .map(row -> Vectors.of(row.length, i -> Double.isNaN(row[i]) ? Double.NaN : ofRank[Arrays.binarySearch(sorted, row[i])]))
        .toArray(double[][]::new);
  }
}
