package io.entrain.coupling;

import io.entrain.linalg.Vectors;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Couplings between recorded neurons: by how much the rate of a neuron changes with the earlier spikes of another, while the others are
 * given.
 *
 * @param tauMs time constant of the spike traces, ms
 * @param incoming couplings {@code [postsynaptic][presynaptic neuron]}: change of the rate (1/ms) for each unit of the spike trace (1/ms)
 *     of a plastic synapse
 * @param signs of each presynaptic neuron: 1 excites, -1 inhibits, 0 not known. The sum of its couplings decides, or what the user knows
 * @param oneSign whether all couplings of a neuron have its sign; otherwise couplings of both signs predict better
 * @param traceCovariance covariance of the fluctuations of the spike traces, 1/ms^2
 * @param predicted share of the variance of single trials that the couplings predict in trials that were left out
 * @param error standard error of this share
 */
public record Couplings(
    double tauMs,
    double[][] incoming,
    int[] signs,
    boolean oneSign,
    double[] ratesHz,
    double[][] traceCovariance,
    double predicted,
    double error) {
  /** So many find the leading pattern, and as many measure its growth. */
  private static final int POWER_ITERATIONS = 100;

  /**
   * The part of a change of the rates that returns through the couplings, in the pattern for which it is largest: their leading
   * eigenvalue. At 1, the change sustains itself. It is found by power iteration on the couplings plus the identity, so a mode that
   * oscillates or is suppressed counts only if it is much stronger.
   */
  public double loopGain() {
    int[][] sources =
        Arrays.stream(incoming).map(row -> IntStream.range(0, row.length).filter(i -> row[i] != 0).toArray()).toArray(int[][]::new);
    double[] pattern = IntStream.range(0, incoming.length).mapToDouble(neuron -> 1 + (double) neuron / incoming.length).toArray();
    double logGrowth = 0;
    for (int iteration = 0; iteration < 2 * POWER_ITERATIONS; iteration++) {
      double[] next = pattern.clone();
      for (int to = 0; to < next.length; to++) {
        for (int from : sources[to]) {
          next[to] += incoming[to][from] * pattern[from];
        }
      }
      double norm = Math.sqrt(Vectors.dot(next, next));
      Arrays.setAll(pattern, neuron -> next[neuron] / norm);
      logGrowth += iteration < POWER_ITERATIONS ? 0 : StrictMath.log(norm);
    }
    return StrictMath.expm1(logGrowth / POWER_ITERATIONS);
  }

  /** Coupling from one neuron onto another. */
  public double coupling(int from, int to) {
    return incoming[to][from];
  }
}
