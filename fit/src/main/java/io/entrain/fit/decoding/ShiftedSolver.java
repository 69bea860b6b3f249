package io.entrain.fit.decoding;

import io.entrain.engine.linalg.Vectors;
import java.util.Arrays;

/**
 * Solves {@code (A + shift I) x = b} for many shifts at the cost of one, by multi-shift conjugate gradients (Jegerlehner, 1996,
 * hep-lat/9612014). The residual of each shifted system is a multiple of that of the first one.
 */
final class ShiftedSolver {
  private static final int MAX_ITERATIONS = 1000;

  private ShiftedSolver() {}

  /** One shifted system. Its residual is {@code zeta} times that of the system with the smallest shift. */
  private static final class Shifted {
    final double offset;
    final double[] solution;
    final double[] direction;
    double zeta = 1;
    double earlierZeta = 1;

    Shifted(double offset, double[] b) {
      this.offset = offset;
      solution = new double[b.length];
      direction = b.clone();
    }

    /** {@code momentum}: the step size times the earlier beta, divided by the earlier step size. */
    void advance(double alpha, double beta, double momentum, double[] residual) {
      double ratio = earlierZeta / (momentum * (earlierZeta - zeta) + earlierZeta * (1 + offset * alpha));
      earlierZeta = zeta;
      zeta *= ratio;
      Vectors.addScaled(solution, direction, alpha * ratio);
      double kept = beta * ratio * ratio;
      for (int i = 0; i < direction.length; i++) {
        direction[i] = zeta * residual[i] + kept * direction[i];
      }
    }
  }

  /**
   * Returns the solution for each shift.
   *
   * @param matrix symmetric and positive semidefinite
   * @param shifts above 0, and ascending
   * @param tolerance the length of a residual that is accepted, as a fraction of that of {@code b}
   */
  static double[][] solve(float[][] matrix, double[] b, double[] shifts, double tolerance) {
    Shifted[] systems = Arrays.stream(shifts).mapToObj(shift -> new Shifted(shift - shifts[0], b)).toArray(Shifted[]::new);
    double[] residual = b.clone();
    double squared = Vectors.dot(b, b);
    double accepted = tolerance * tolerance * squared;
    double betaPerAlpha = 0;
    for (int iteration = 0; iteration < MAX_ITERATIONS && squared > accepted; iteration++) {
      double[] direction = systems[0].direction;
      double[] product = RowProducts.combination(matrix, direction);
      Vectors.addScaled(product, direction, shifts[0]);
      double alpha = squared / Vectors.dot(direction, product);
      Vectors.addScaled(residual, product, -alpha);
      double next = Vectors.dot(residual, residual);
      for (Shifted system : systems) {
        if (system.zeta * system.zeta * squared > accepted) {
          system.advance(alpha, next / squared, alpha * betaPerAlpha, residual);
        }
      }
      betaPerAlpha = next / squared / alpha;
      squared = next;
    }
    return Arrays.stream(systems).map(system -> system.solution).toArray(double[][]::new);
  }
}
