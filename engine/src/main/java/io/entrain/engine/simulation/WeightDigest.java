package io.entrain.engine.simulation;

import io.entrain.engine.learning.LearnedRows;
import io.entrain.engine.linalg.RealArray;
import io.entrain.network.NeuronRange;
import io.entrain.random.RandomStream;
import java.util.stream.IntStream;

/**
 * A 64-bit digest of all plastic weights: the sum, modulo 2^64, of a hash of each neuron's number and weights. So it does not depend on how
 * the network is divided or in which order the neurons are read. If two digests are equal, all weights are bitwise equal, except with a
 * probability of 2^-64.
 */
public final class WeightDigest {
  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  private WeightDigest() {}

  /** Computes the digest of the whole network. */
  public static long of(LearnedState state) {
    return of(state, new NeuronRange(0, state.neurons()));
  }

  /** Computes the contribution of a range of neurons. The contributions of all ranges add up to the digest of the network. */
  public static long of(LearnedState state, NeuronRange range) {
    return of(state.weights(), range, 0);
  }

  /**
   * As {@link #of(LearnedState, NeuronRange)}.
   *
   * @param first neuron of the network whose weights are the first row
   */
  static long of(LearnedRows weights, NeuronRange range, int first) {
    int longest = IntStream.range(range.from(), range.to()).map(neuron -> weights.length(neuron - first)).max().orElse(0);
    RealArray row = RealArray.allocate(weights.precision(), longest);
    long sum = 0;
    for (int neuron = range.from(); neuron < range.to(); neuron++) {
      weights.copy(neuron - first, row, 0);
      sum += hash(neuron, row, weights.length(neuron - first));
    }
    return sum;
  }

  private static long hash(int neuron, RealArray weights, int count) {
    long hash = RandomStream.mix(neuron + MULTIPLIER);
    switch (weights) {
      case RealArray.Float32(float[] values) -> {
        for (int i = 0; i < count; i++) {
          hash = add(hash, Float.floatToRawIntBits(values[i]));
        }
      }
      case RealArray.Float64(double[] values) -> {
        for (int i = 0; i < count; i++) {
          hash = add(hash, Double.doubleToRawLongBits(values[i]));
        }
      }
    }
    return RandomStream.mix(hash);
  }

  private static long add(long hash, long bits) {
    return Long.rotateLeft((hash ^ bits) * MULTIPLIER, 29);
  }
}
