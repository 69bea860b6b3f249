package io.entrain.fit.coupling;

import io.entrain.engine.linalg.Vectors;

/**
 * Least squares with a penalty on the size of each coefficient (lasso), by coordinate descent: the coefficients b that minimise b'Gb/2 -
 * c'b + p'|b|. The diagonal of G is 1. Safe for several threads.
 *
 * @param correlations the matrix G, which is symmetric
 */
record Lasso(double[][] correlations) {
  private static final int MOST_SWEEPS = 1000;
  /** Largest change of a coefficient in the last sweep, relative to its penalty. */
  private static final double TOLERANCE = 1e-4;

  /** Which values a coefficient may have. */
  enum Range {
    ANY, POSITIVE, NEGATIVE, ZERO;

    /** The range of a coefficient with this sign; 0: any. */
    static Range ofSign(int sign) {
      return sign > 0 ? POSITIVE : sign < 0 ? NEGATIVE : ANY;
    }

    private double nearest(double value) {
      return switch (this) {
        case ANY -> value;
        case POSITIVE -> Math.max(0, value);
        case NEGATIVE -> Math.min(0, value);
        case ZERO -> 0;
      };
    }
  }

  /**
   * Returns the coefficients.
   *
   * @param products the vector c
   * @param penalties the vector p; above 0 for each coefficient that may differ from 0
   */
  double[] solve(double[] products, double[] penalties, Range[] ranges) {
    double[] coefficients = new double[products.length];
    double[] remaining = products.clone();
    boolean all = true;
    for (int sweep = 0; sweep < MOST_SWEEPS; sweep++) {
      boolean converged = sweep(coefficients, remaining, penalties, ranges, all) <= TOLERANCE;
      if (converged && all) {
        break;
      }
      all = converged;
    }
    return coefficients;
  }

  /** Minimises along one coefficient after the other: along all, or along those that are not 0. Returns the largest relative change. */
  private double sweep(double[] coefficients, double[] remaining, double[] penalties, Range[] ranges, boolean all) {
    double largest = 0;
    for (int i = 0; i < coefficients.length; i++) {
      double old = coefficients[i];
      if (ranges[i] == Range.ZERO || !all && old == 0) {
        continue;
      }
      double wanted = remaining[i] + old;
      double value = ranges[i].nearest(Math.signum(wanted) * Math.max(0, Math.abs(wanted) - penalties[i]));
      if (value != old) {
        coefficients[i] = value;
        Vectors.addScaled(remaining, correlations[i], old - value);
        largest = Math.max(largest, Math.abs(value - old) / penalties[i]);
      }
    }
    return largest;
  }
}
