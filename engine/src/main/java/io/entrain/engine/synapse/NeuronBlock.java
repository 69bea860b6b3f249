package io.entrain.engine.synapse;

import io.entrain.network.NeuronRange;
import java.util.ArrayList;
import java.util.List;

/**
 * Some neurons of a range. A step computes noise, currents and potentials of one block after the other, so that they stay in the
 * first-level cache.
 *
 * @param from index in the range of the first neuron, a multiple of {@link NeuronRange#LANES}
 * @param to end of the block, exclusive, also a multiple; the last block of a range includes the padding
 */
public record NeuronBlock(int from, int to) {
  private static final int NEURONS = 2048;

  /** The blocks of a range, in ascending order. */
  public static NeuronBlock[] of(NeuronRange range) {
    int size = range.paddedSize();
    NeuronBlock[] blocks = new NeuronBlock[Math.ceilDiv(size, NEURONS)];
    for (int i = 0; i < blocks.length; i++) {
      blocks[i] = new NeuronBlock(i * NEURONS, Math.min((i + 1) * NEURONS, size));
    }
    return blocks;
  }

  /** The blocks of a range that end wherever the number of a neuron in the network is a multiple of {@code group}. */
  public static NeuronBlock[] withinGroups(NeuronRange range, int group) {
    List<NeuronBlock> blocks = new ArrayList<>();
    for (int from = 0; from < range.paddedSize(); from = blocks.getLast().to) {
      blocks.add(new NeuronBlock(from, Math.min(range.paddedSize(), from + group - (range.from() + from) % group)));
    }
    return blocks.toArray(NeuronBlock[]::new);
  }

  /** Number of neurons, including padding. */
  public int size() {
    return to - from;
  }
}
