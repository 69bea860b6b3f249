package io.entrain.fit.coupling;

import io.entrain.engine.linalg.Vectors;
import java.util.Arrays;
import java.util.BitSet;

/**
 * The loop gain of a network is the fraction of a change of the rates that returns through the couplings, in the pattern for which it is
 * largest: their leading eigenvalue. At 1, the change sustains itself. It is found by power iteration on the couplings plus the identity,
 * so a mode that oscillates or is suppressed counts only if it is much stronger. Modes of nearly equal gain are told apart
 * only roughly, to about 0.05.
 */
final class LoopGain {
  /** So many iterations find the leading mode, and as many measure its growth. */
  private static final int POWER_ITERATIONS = 40;

  /** Each round weakens one mode, by this fraction at most, because another one may then lead. */
  private static final double MAX_STEP = 0.25;
  private static final int MAX_ROUNDS = 200;
  private static final double TOLERANCE = 0.01;

  /** Neurons with at least this fraction of the typical participation in a mode are weakened fully, and the others less. */
  private static final double FULL_PARTICIPATION = 0.25;

  private final int[][] sources;
  private final double[][] gains;
  private final double[][] factors;
  private final double[] rightEigenvector;
  private final double[] leftEigenvector;
  private final BitSet weakened = new BitSet();
  private double value;

  /**
   * @param sources the presynaptic neurons of each neuron
   * @param gains the change of its rate for each unit of their rates, in the same order; not modified
   */
  LoopGain(int[][] sources, double[][] gains) {
    this.sources = sources;
    this.gains = Arrays.stream(gains).map(double[]::clone).toArray(double[][]::new);
    factors = Arrays.stream(gains).map(row -> Arrays.stream(row).map(_ -> 1).toArray()).toArray(double[][]::new);
    rightEigenvector = new double[sources.length];
    leftEigenvector = new double[sources.length];
    findLeadingMode();
  }

  double value() {
    return value;
  }

  /** The factor by which {@link #limitTo} has multiplied each of the gains. */
  double[][] factors() {
    return factors;
  }

  /** The number of neurons that have carried a loop that {@link #limitTo} has weakened. */
  int weakenedNeurons() {
    return weakened.cardinality();
  }

  /** Weakens the couplings within the loops whose gain exceeds a limit. Couplings that only lead into or out of such a loop stay. */
  void limitTo(double maxGain) {
    for (int round = 0; round < MAX_ROUNDS && value > maxGain + TOLERANCE; round++) {
      weakenLeadingMode(Math.min(MAX_STEP, 1 - maxGain / value));
      findLeadingMode();
    }
  }

  /** The participation factor of a neuron in a mode is the product of its elements in the left and the right eigenvector. */
  private void weakenLeadingMode(double step) {
    double[] participation =
        Vectors.of(sources.length, i -> Math.abs(leftEigenvector[i] * rightEigenvector[i]));
    double full = FULL_PARTICIPATION * Vectors.dot(participation, participation) / Vectors.sum(participation);
    double[] shares = Arrays.stream(participation).map(own -> own < full ? Math.sqrt(own / full) : 1).toArray();
    for (int to = 0; to < sources.length; to++) {
      weakened.set(to, weakened.get(to) || shares[to] == 1);
      for (int i = 0; i < sources[to].length; i++) {
        double factor = 1 - step * shares[to] * shares[sources[to][i]];
        gains[to][i] *= factor;
        factors[to][i] *= factor;
      }
    }
  }

  private void findLeadingMode() {
    Arrays.setAll(rightEigenvector, i -> 1 + (double) i / sources.length);
    Arrays.setAll(leftEigenvector, i -> rightEigenvector[i]);
    double logGrowth = 0;
    for (int iteration = 0; iteration < 2 * POWER_ITERATIONS; iteration++) {
      double growth = iterate();
      logGrowth += iteration < POWER_ITERATIONS ? 0 : StrictMath.log(growth);
    }
    value = StrictMath.expm1(logGrowth / POWER_ITERATIONS);
  }

  /** Returns the factor by which the right eigenvector has grown. */
  private double iterate() {
    double[] right = rightEigenvector.clone();
    double[] left = leftEigenvector.clone();
    for (int to = 0; to < sources.length; to++) {
      for (int i = 0; i < sources[to].length; i++) {
        right[to] += gains[to][i] * rightEigenvector[sources[to][i]];
        left[sources[to][i]] += gains[to][i] * leftEigenvector[to];
      }
    }
    normalise(left, leftEigenvector);
    return normalise(right, rightEigenvector);
  }

  private static double normalise(double[] vector, double[] unitVector) {
    double norm = Math.sqrt(Vectors.dot(vector, vector));
    Arrays.setAll(unitVector, i -> vector[i] / norm);
    return norm;
  }
}
