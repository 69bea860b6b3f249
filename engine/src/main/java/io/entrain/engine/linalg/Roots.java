package io.entrain.engine.linalg;

import org.hipparchus.analysis.UnivariateFunction;
import org.hipparchus.analysis.solvers.BrentSolver;

/** Finds the roots of functions by Brent's method. */
public final class Roots {
  private static final int MAX_EVALUATIONS = 200;

  private Roots() {}

  /** The root of an increasing function, or the bound that is nearest to it. */
  public static double ofIncreasing(UnivariateFunction function, double low, double high, double tolerance) {
    if (high - low < tolerance || function.value(low) >= 0) {
      return low;
    }
    return function.value(high) <= 0 ? high : new BrentSolver(tolerance).solve(MAX_EVALUATIONS, function, low, high);
  }
}
