package io.entrain.cluster.placement;

import io.entrain.cluster.memory.Footprint;
import io.entrain.network.NeuronRange;
import java.util.Arrays;
import java.util.function.LongToDoubleFunction;

/** Moves the boundaries between the nodes of a run, so that each has its share of the work and not of the neurons. */
final class WorkBalance {
  /** The work is only estimated, so boundaries stay unless one of them is wrong by this fraction of the mean work of a node. */
  private static final double TOLERANCE = 0.1;

  private WorkBalance() {}

  /**
   * Returns the number of batches of neurons of each node.
   *
   * @param sizes those in proportion to the speeds of the nodes. They stay if others would leave a node without neurons, or not fit
   * @param limits the largest number that fits into each node
   */
  static long[] apply(Footprint network, long[] sizes, long[] limits) {
    LongToDoubleFunction workUpTo = batch -> network.work().applyAsLong((int) Math.min(network.neurons(), batch * NeuronRange.LANES));
    long batches = Arrays.stream(sizes).sum();
    double total = workUpTo.applyAsDouble(batches);
    long[] balanced = new long[sizes.length];
    boolean uneven = false;
    long oldEnd = 0;
    long end = 0;
    for (int node = 0; node < sizes.length; node++) {
      oldEnd += sizes[node];
      double wanted = total * Math.min(network.neurons(), oldEnd * NeuronRange.LANES) / network.neurons();
      uneven |= Math.abs(workUpTo.applyAsDouble(oldEnd) - wanted) > TOLERANCE * total / sizes.length;
      long begin = end;
      while (end < batches && (workUpTo.applyAsDouble(end) + workUpTo.applyAsDouble(end + 1)) / 2 <= wanted) {
        end++;
      }
      balanced[node] = end - begin;
      if (balanced[node] > limits[node] || (balanced[node] == 0 && sizes[node] > 0)) {
        return sizes;
      }
    }
    return uneven ? balanced : sizes;
  }
}
