// Template: the double-precision twin is generated from this file.
package io.entrain.cell;

import io.entrain.engine.linalg.FloatLanes;
import io.entrain.engine.synapse.NeuronBlock;

/** The lanes of a block that are above threshold in a step. Few vectors have any, and only these are kept. */
final class FloatFiredLanes {
  private static final int LANES = FloatLanes.SPECIES.length();

  /** For each such vector: its number in the block in the upper half, and a bit for each lane in the lower one. */
  private long[] vectors = new long[0];

  private int size;

  /** Empties the list for a block. */
  void begin(NeuronBlock block) {
    if (vectors.length < block.size() / LANES) {
      vectors = new long[block.size() / LANES];
    }
    size = 0;
  }

  /** Takes the next vector of the block; bit l stands for its neuron l. */
  void add(int vector, long bits) {
    if (bits != 0) {
      vectors[size++] = (long) vector << Integer.SIZE | bits;
    }
  }

  /** Writes the indices of all neurons of the block whose bit is set to {@code fired}, from index {@code count}. Returns the next index. */
  int list(NeuronBlock block, int[] fired, int count) {
    int next = count;
    for (int i = 0; i < size; i++) {
      int first = block.from() + (int) (vectors[i] >>> Integer.SIZE) * LANES;
      for (int bits = (int) vectors[i]; bits != 0; bits &= bits - 1) {
        fired[next++] = first + Integer.numberOfTrailingZeros(bits);
      }
    }
    return next;
  }
}
