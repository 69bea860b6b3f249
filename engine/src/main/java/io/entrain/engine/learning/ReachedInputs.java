package io.entrain.engine.learning;

import java.util.Arrays;

/**
 * Lists the inputs that some presynaptic neurons reach, in the order of {@link LaneLayout}. They are sorted without comparisons, which the
 * processor would guess wrongly: each input sets a bit, and its place in the list is the number of bits before it. Not thread-safe.
 */
final class ReachedInputs {
  private static final int WORD_SHIFT = Integer.numberOfTrailingZeros(Long.SIZE);

  private final OutLists lists;
  private final int first;
  private final long[] bits;

  /** Number of bits in all words before each one. */
  private final int[] bitsBefore;

  private final int[] inputs;
  private final int[] sources;

  /**
   * @param lists {@link OutLists#weight} has the inputs from each presynaptic neuron
   * @param first the number that stands for input 0 there
   * @param size number of inputs of the layout
   * @param most longest list
   */
  ReachedInputs(OutLists lists, int first, int size, int most) {
    this.lists = lists;
    this.first = first;
    bits = new long[size / Long.SIZE + 1];
    bitsBefore = new int[bits.length];
    inputs = new int[most];
    sources = new int[most];
  }

  /** Lists the inputs from the first {@code count} neurons, which must all differ. Returns false, and lists none, if they are too many. */
  boolean find(int[] neurons, int count) {
    int[] begin = lists.begin;
    int size = 0;
    for (int i = 0; i < count; i++) {
      size += begin[neurons[i] + 1] - begin[neurons[i]];
    }
    if (size > inputs.length) {
      return false;
    }
    Arrays.fill(bits, 0);
    for (int i = 0; i < count; i++) {
      mark(neurons[i]);
    }
    int sum = 0;
    for (int word = 0; word < bits.length; word++) {
      bitsBefore[word] = sum;
      sum += Long.bitCount(bits[word]);
    }
    for (int i = 0; i < count; i++) {
      list(neurons[i]);
    }
    return true;
  }

  private void mark(int neuron) {
    int end = lists.begin[neuron + 1];
    for (int entry = lists.begin[neuron]; entry < end; entry++) {
      int input = lists.weight[entry] - first;
      bits[input >>> WORD_SHIFT] |= 1L << input;
    }
  }

  private void list(int neuron) {
    int end = lists.begin[neuron + 1];
    for (int entry = lists.begin[neuron]; entry < end; entry++) {
      int input = lists.weight[entry] - first;
      int index = before(input);
      inputs[index] = input;
      sources[index] = neuron;
    }
  }

  /** How many inputs in the list come before this one. */
  int before(int input) {
    return bitsBefore[input >>> WORD_SHIFT] + Long.bitCount(bits[input >>> WORD_SHIFT] & ((1L << input) - 1));
  }

  int input(int index) {
    return inputs[index];
  }

  /** The presynaptic neuron of an input in the list. */
  int source(int index) {
    return sources[index];
  }
}
