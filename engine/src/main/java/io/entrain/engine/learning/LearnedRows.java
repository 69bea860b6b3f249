package io.entrain.engine.learning;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;

/**
 * What neurons have learned, of one kind: a row of numbers for each neuron, for example its weights. Rows of neurons without plastic inputs
 * have no numbers. Use them between loops only, and in ascending order: a device then copies many of them at once.
 */
public interface LearnedRows {
  /** Precision of the arrays that {@link #copy} and {@link #set} take. */
  Precision precision();

  int length(int neuron);

  /** The first neuron that is known to have the same row as this one, because both share it; it may be the neuron itself. */
  default int firstEqual(int neuron) {
    return neuron;
  }

  /** Copies the row of a neuron to {@code target[at ..]}. */
  void copy(int neuron, RealArray target, int at);

  /** Copies the rows of some neurons, which must be ascending, one after the other to the beginning of {@code target}. */
  default void copyAll(int[] neurons, RealArray target) {
    int at = 0;
    for (int neuron : neurons) {
      copy(neuron, target, at);
      at += length(neuron);
    }
  }

  /** Whether several threads may copy rows at the same time, in any order. */
  default boolean allowsConcurrentCopies() {
    return false;
  }

  /** Replaces the row of a neuron by {@code source[at .. at + length - 1]}. */
  void set(int neuron, RealArray source, int at, int length);

  long bytes();

  /** Allocates a copy, which is empty until {@link #copyTo}. The copy can be read while these neurons continue to learn. */
  LearnedRows allocateCopy();

  /** Copies all rows to a copy that {@link #allocateCopy} returned. */
  void copyTo(LearnedRows blank);
}
