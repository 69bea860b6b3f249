package io.entrain.analysis;

import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.IntStream;

/** Correlation coefficients. */
final class Correlations {
  private Correlations() {}

  /** The correlation over all places in which both have a value; NaN if there are fewer than three, or if one is constant. */
  static double pearson(double[] a, double[] b) {
    int[] both = IntStream.range(0, a.length).filter(i -> Double.isFinite(a[i]) && Double.isFinite(b[i])).toArray();
    double meanA = IntStream.of(both).mapToDouble(i -> a[i]).average().orElse(Double.NaN);
    double meanB = IntStream.of(both).mapToDouble(i -> b[i]).average().orElse(Double.NaN);
    double product = 0;
    double squareA = 0;
    double squareB = 0;
    for (int i : both) {
      product += (a[i] - meanA) * (b[i] - meanB);
      squareA += (a[i] - meanA) * (a[i] - meanA);
      squareB += (b[i] - meanB) * (b[i] - meanB);
    }
    return both.length < 3 || squareA == 0 || squareB == 0 ? Double.NaN : product / Math.sqrt(squareA * squareB);
  }

  /** The rank of each value, from 0; equal values have their mean rank. */
  static double[] ranks(double[] values) {
    Integer[] order = IntStream.range(0, values.length).boxed().toArray(Integer[]::new);
    Arrays.sort(order, Comparator.comparingDouble(i -> values[i]));
    double[] ranks = new double[values.length];
    int first = 0;
    while (first < order.length) {
      int end = first + 1;
      while (end < order.length && values[order[end]] == values[order[first]]) {
        end++;
      }
      for (int i = first; i < end; i++) {
        ranks[order[i]] = (first + end - 1) / 2.0;
      }
      first = end;
    }
    return ranks;
  }
}
