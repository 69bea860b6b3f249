package io.entrain.analysis;

import io.entrain.engine.linalg.Vectors;
import java.util.DoubleSummaryStatistics;

/** Correlation coefficients. */
final class Correlations {
  /** The bits by which one pass of the radix sort orders its keys. */
  private static final int DIGIT_BITS = 11;

  private Correlations() {}

  /** The correlation over all places in which both have a value; NaN if there are fewer than three, or if one is constant. */
  static double pearson(double[] a, double[] b) {
    DoubleSummaryStatistics ofA = new DoubleSummaryStatistics();
    DoubleSummaryStatistics ofB = new DoubleSummaryStatistics();
    for (int i = 0; i < a.length; i++) {
      if (Double.isFinite(a[i]) && Double.isFinite(b[i])) {
        ofA.accept(a[i]);
        ofB.accept(b[i]);
      }
    }
    double meanA = ofA.getAverage();
    double meanB = ofB.getAverage();
    double product = 0;
    double squareA = 0;
    double squareB = 0;
    for (int i = 0; i < a.length; i++) {
      if (Double.isFinite(a[i]) && Double.isFinite(b[i])) {
        product += (a[i] - meanA) * (b[i] - meanB);
        squareA += (a[i] - meanA) * (a[i] - meanA);
        squareB += (b[i] - meanB) * (b[i] - meanB);
      }
    }
    return ofA.getCount() < 3 || squareA == 0 || squareB == 0 ? Double.NaN : product / Math.sqrt(squareA * squareB);
  }

  /** The rank of each value, from 0; equal values have their mean rank. */
  static double[] ranks(double[] values) {
    int[] order = ascendingOrder(values);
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

  /** The indices in the order of their values, by a radix sort. The library can sort indices only as objects, which takes far longer. */
  private static int[] ascendingOrder(double[] values) {
    long[] keys = new long[values.length];
    int[] order = new int[values.length];
    for (int i = 0; i < values.length; i++) {
      long bits = Double.doubleToLongBits(values[i]);
      keys[i] = bits < 0 ? ~bits : bits | Long.MIN_VALUE; // as unsigned numbers, these have the order of the values
      order[i] = i;
    }
    for (int shift = 0; shift < Long.SIZE; shift += DIGIT_BITS) {
      order = sortedByDigit(order, keys, shift);
    }
    return order;
  }

  /** A counting sort, which keeps the order of indices with equal digits. */
  private static int[] sortedByDigit(int[] order, long[] keys, int shift) {
    int mask = (1 << DIGIT_BITS) - 1;
    int[] ends = new int[mask + 1];
    for (long key : keys) {
      ends[(int) (key >>> shift) & mask]++;
    }
    Vectors.accumulate(ends);
    int[] sorted = new int[order.length];
    for (int i = order.length - 1; i >= 0; i--) {
      sorted[--ends[(int) (keys[order[i]] >>> shift) & mask]] = order[i];
    }
    return sorted;
  }
}
