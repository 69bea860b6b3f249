package io.entrain.fit.glm;

import static io.entrain.fit.glm.Predictors.TILE;

import io.entrain.engine.linalg.Vectors;
import java.util.Arrays;
import java.util.List;

/**
 * Finds the weights w of the units of one tile by nonlinear conjugate gradients.
 *
 * <pre>
 * expected count = sum over the parts of a bin of link(X w)
 * w minimises sum(expected - count log expected) + strength sum(penalty w^2) / 2
 * </pre>
 */
public final class PoissonRegression {
  private static final int MAX_ITERATIONS = 40;

  /** The search ends when a step gains less than this share of what all steps have gained. */
  private static final double TOLERANCE = 2e-4;

  /** No step raises the logarithm of a rate by more, since the curvature holds only nearby. */
  private static final double MAX_CHANGE = 2;

  /** A step has overshot if the slope along it has turned, and has this share of its former size. A secant then takes a part back. */
  private static final double OVERSHOOT = 0.5;

  /** How the drive X w of each unit of the tile gives its expected count. */
  public interface Link {
    double expected(int unit, double drive);

    /** The derivative of the logarithm of the expected count. */
    double logSlope(int unit, double drive);

    /** The factor of the penalties of a unit: about the mean of expected count times the square of the log slope, in a whole bin. */
    double strength(int unit);
  }

  /** Some bins. The predictors have a row for each part of each bin. {@code counts}: a tile; NaN where a unit was not observed. */
  public record Block(Predictors predictors, Predictors transposed, double[] counts) {}

  private final List<Block> blocks;
  private final Link link;
  private final double[] penalties;
  private final double[] weights;

  /** For each block, X w and the derivative of the expected count in each part, and the expected count in each bin. */
  private final double[][] drives;
  private final double[][] derivatives;
  private final double[][] expected;

  /** {@code start}: the first weights, which are not changed. */
  public PoissonRegression(List<Block> blocks, Link link, double[] penalties, double[] start) {
    this.blocks = blocks;
    this.link = link;
    this.penalties = Vectors.of(start.length, i -> link.strength(i % TILE) * penalties[i / TILE]);
    weights = start.clone();
    drives = blocks.stream().map(block -> block.predictors.times(start)).toArray(double[][]::new);
    derivatives = Arrays.stream(drives).map(own -> new double[own.length]).toArray(double[][]::new);
    expected = blocks.stream().map(block -> new double[block.counts.length]).toArray(double[][]::new);
  }

  /** Returns the weights. {@code inverse}: the preconditioner, which is the inverse of X'X plus the penalties. */
  public double[] solve(Predictors inverse) {
    double[] direction = new double[weights.length];
    double[] descent = descent();
    double[] lastDescent = new double[weights.length];
    double[] lastNorms = new double[TILE];
    double total = 0;
    for (int iteration = 0; iteration < MAX_ITERATIONS; iteration++) {
      double[] preconditioned = inverse.times(descent);
      double[] norms = dots(descent, preconditioned);
      double[] overlaps = dots(lastDescent, preconditioned);
      double[] remaining = dots(descent, direction);
      for (int i = 0; i < direction.length; i++) {
        int unit = i % TILE;
        double kept = lastNorms[unit] > 0 ? Math.max(0, (norms[unit] - overlaps[unit]) / lastNorms[unit]) : 0;
        // After an overshoot, the last direction leads uphill, and the search would end there.
        direction[i] = preconditioned[i] + (kept * remaining[unit] < -OVERSHOOT * norms[unit] ? 0 : kept) * direction[i];
      }
      double[] slopes = dots(descent, direction);
      double[][] changes = blocks.stream().map(block -> block.predictors.times(direction)).toArray(double[][]::new);
      double[] lengths = lengths(direction, changes, slopes);
      move(direction, changes, lengths);
      double gain = Vectors.dot(lengths, slopes) / 2;
      total += gain;
      if (gain <= TOLERANCE * total) {
        break;
      }
      lastDescent = descent;
      lastNorms = norms;
      descent = descent();
      double[] after = dots(descent, direction);
      double[] back = Vectors.of(
          TILE, unit -> after[unit] < -OVERSHOOT * slopes[unit] ? lengths[unit] * after[unit] / (slopes[unit] - after[unit]) : 0);
      if (Arrays.stream(back).anyMatch(length -> length < 0)) {
        move(direction, changes, back);
        descent = descent();
      }
    }
    return weights;
  }

  private int parts(int block) {
    return drives[block].length / expected[block].length;
  }

  /** The negative gradient. */
  private double[] descent() {
    double[] descent = Vectors.of(weights.length, i -> -penalties[i] * weights[i]);
    for (int block = 0; block < blocks.size(); block++) {
      blocks.get(block).transposed.addProduct(errors(block), descent);
    }
    return descent;
  }

  /** Renews the expectations of a block, and returns the derivative of the log-likelihood with respect to each drive. */
  private double[] errors(int block) {
    double[] counts = blocks.get(block).counts;
    double[] errors = new double[drives[block].length];
    int parts = parts(block);
    for (int bin = 0; bin < counts.length; bin++) {
      if (Double.isNaN(counts[bin])) {
        continue;
      }
      int unit = bin % TILE;
      int first = (bin - unit) * parts + unit;
      double sum = Double.MIN_NORMAL;
      for (int i = first; i < first + parts * TILE; i += TILE) {
        double own = link.expected(unit, drives[block][i]);
        derivatives[block][i] = own * link.logSlope(unit, drives[block][i]);
        sum += own;
      }
      expected[block][bin] = sum;
      for (int i = first; i < first + parts * TILE; i += TILE) {
        errors[i] = derivatives[block][i] / sum * (counts[bin] - sum);
      }
    }
    return errors;
  }

  /** The length of a step of Fisher scoring along the direction of each unit. {@code changes}: X times the direction, by block. */
  private double[] lengths(double[] direction, double[][] changes, double[] slopes) {
    double[] curvatures = dots(direction, Vectors.of(direction.length, i -> penalties[i] * direction[i]));
    double[] largest = new double[TILE];
    for (int block = 0; block < changes.length; block++) {
      double[] ofCounts = new double[changes[block].length];
      for (int i = 0; i < ofCounts.length; i++) {
        ofCounts[i] = derivatives[block][i] * changes[block][i];
        largest[i % TILE] = Math.max(largest[i % TILE], link.logSlope(i % TILE, drives[block][i]) * changes[block][i]);
      }
      double[] ofBins = BinSampling.sums(ofCounts, parts(block));
      for (int bin = 0; bin < ofBins.length; bin++) {
        curvatures[bin % TILE] += ofBins[bin] == 0 ? 0 : ofBins[bin] * ofBins[bin] / expected[block][bin];
      }
    }
    return Vectors.of(TILE, unit -> slopes[unit] > 0 ? Math.min(slopes[unit] / curvatures[unit], MAX_CHANGE / largest[unit]) : 0);
  }

  private void move(double[] direction, double[][] changes, double[] lengths) {
    addScaled(weights, direction, lengths);
    for (int block = 0; block < changes.length; block++) {
      addScaled(drives[block], changes[block], lengths);
    }
  }

  /** Adds each column of a tile, times its own factor, to another tile. */
  private static void addScaled(double[] sums, double[] tile, double[] factors) {
    for (int i = 0; i < sums.length; i++) {
      sums[i] += factors[i % TILE] * tile[i];
    }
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
