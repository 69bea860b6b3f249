package io.entrain.fit.glm;

import static io.entrain.fit.glm.Predictors.TILE;

import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import java.util.Arrays;
import java.util.List;

/**
 * Finds the weights w of the units of one tile by nonlinear conjugate gradients, with the Hessian at w = 0 as the preconditioner.
 *
 * <pre>expected count = mean exp(X w), and w minimises sum(expected - count log expected) + mean sum(penalty w^2) / 2</pre>
 */
final class PoissonRegression {
  private static final int MAX_ITERATIONS = 40;

  /** The search ends when a step gains less than this share of what all steps have gained. */
  private static final double TOLERANCE = 2e-4;

  /** No step changes the logarithm of a rate by more, since the curvature holds only nearby. */
  private static final double MAX_CHANGE = 2;

  private final SessionSamples session;
  private final double[] penalties;
  private final double[] means;
  private final double[] weights;

  /** For each block, the counts and their expectations. Both are 0 where a unit was not observed. */
  private final double[][] counts;
  private final double[][] expected;

  private PoissonRegression(SessionSamples session, int tile, double[] penalties) {
    this.session = session;
    this.penalties = penalties;
    means = session.means.get(tile);
    weights = new double[session.size * TILE];
    counts = session.blocks.stream().map(block -> session.counts(block, tile)).toArray(double[][]::new);
    expected = Arrays.stream(counts).map(own -> Vectors.of(own.length, i -> Double.isNaN(own[i]) ? 0 : means[i % TILE]))
        .toArray(double[][]::new);
    Arrays.stream(counts).forEach(own -> Arrays.setAll(own, i -> Double.isNaN(own[i]) ? 0 : own[i]));
  }

  /** The weights of each tile of a session. */
  static List<double[]> solve(SessionSamples session, double[] penalties) {
    Predictors inverse = Predictors.inverse(session.gram, penalties);
    return Parallel.map(session.means.size(), tile -> new PoissonRegression(session, tile, penalties).solve(inverse));
  }

  private double[] solve(Predictors inverse) {
    double[] direction = new double[weights.length];
    double[] lastDescent = new double[weights.length];
    double[] lastNorms = new double[TILE];
    double total = 0;
    for (int iteration = 0; iteration < MAX_ITERATIONS; iteration++) {
      double[] descent = descent();
      double[] preconditioned = inverse.times(descent);
      double[] norms = dots(descent, preconditioned);
      double[] overlaps = dots(lastDescent, preconditioned);
      for (int i = 0; i < direction.length; i++) {
        int unit = i % TILE;
        double kept = lastNorms[unit] > 0 ? Math.max(0, (norms[unit] - overlaps[unit]) / lastNorms[unit]) : 0;
        direction[i] = preconditioned[i] + kept * direction[i];
      }
      double gain = step(direction, dots(descent, direction));
      total += gain;
      if (gain <= TOLERANCE * total) {
        break;
      }
      lastDescent = descent;
      lastNorms = norms;
    }
    return weights;
  }

  /** The negative gradient. */
  private double[] descent() {
    double[] descent = Vectors.of(weights.length, i -> -means[i % TILE] * penalties[i / TILE] * weights[i]);
    for (int block = 0; block < counts.length; block++) {
      session.blocks.get(block).transposed().addProduct(Vectors.difference(counts[block], expected[block]), descent);
    }
    return descent;
  }

  /** Takes a Newton step along the direction of each unit, and returns the expected gain of all. */
  private double step(double[] direction, double[] slopes) {
    double[] curvatures = dots(direction, Vectors.of(direction.length, i -> means[i % TILE] * penalties[i / TILE] * direction[i]));
    double[] largest = new double[TILE];
    double[][] changes = session.blocks.stream().map(block -> block.predictors().times(direction)).toArray(double[][]::new);
    for (int block = 0; block < changes.length; block++) {
      for (int i = 0; i < changes[block].length; i++) {
        double change = changes[block][i];
        curvatures[i % TILE] += expected[block][i] * change * change;
        largest[i % TILE] = Math.max(largest[i % TILE], change);
      }
    }
    double[] lengths =
        Vectors.of(TILE, unit -> slopes[unit] > 0 ? Math.min(slopes[unit] / curvatures[unit], MAX_CHANGE / largest[unit]) : 0);
    Arrays.setAll(weights, i -> weights[i] + lengths[i % TILE] * direction[i]);
    for (int block = 0; block < changes.length; block++) {
      for (int i = 0; i < changes[block].length; i++) {
        expected[block][i] *= StrictMath.exp(lengths[i % TILE] * changes[block][i]);
      }
    }
    return Vectors.dot(lengths, slopes) / 2;
  }

  /** The scalar product of each column of two tiles. */
  private static double[] dots(double[] x, double[] y) {
    double[] sums = new double[TILE];
    for (int i = 0; i < x.length; i++) {
      sums[i % TILE] += x[i] * y[i];
    }
    return sums;
  }
}
