package io.entrain.gpu.shard;

import io.entrain.engine.synapse.SpikeList;
import io.entrain.network.NeuronRange;

/**
 * Who fired in some successive steps, on the host. Bit {@code i % 32} of word {@code i / 32} of a step stands for neuron i.
 *
 * @param first the first step
 * @param words words of the bitmap of a step
 */
record SpikeBitmaps(int first, int words, int[] bits) {
  /** Bitmaps without spikes for the steps {@code first} to {@code last}. */
  static SpikeBitmaps empty(int first, int last, int words) {
    return new SpikeBitmaps(first, words, new int[Math.multiplyExact(last - first + 1, words)]);
  }

  void add(int step, int neuron) {
    bits[(step - first) * words + neuron / Integer.SIZE] |= 1 << neuron % Integer.SIZE;
  }

  /** Replaces the contents of a list by the neurons of a range that fired in a step. Bit 0 stands for the first neuron of the range. */
  void list(int step, NeuronRange range, SpikeList list) {
    list.clear();
    for (int word = 0; word < Math.ceilDiv(range.size(), Integer.SIZE); word++) {
      for (int left = bits[(step - first) * words + word]; left != 0; left &= left - 1) {
        list.add(range.from() + word * Integer.SIZE + Integer.numberOfTrailingZeros(left));
      }
    }
  }
}
