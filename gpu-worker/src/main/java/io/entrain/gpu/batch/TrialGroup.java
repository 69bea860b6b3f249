package io.entrain.gpu.batch;

import io.entrain.engine.simulation.ProbedTrial;
import java.util.ArrayList;
import java.util.List;

/**
 * Successive trials that a device simulates together, and the places of their arrays in one buffer. The arrays of one kind follow each
 * other, so that the host reads each kind of result in one piece.
 */
final class TrialGroup {
  private final int first;
  private final List<ProbedTrial> trials = new ArrayList<>();

  /** For each trial and for the end of the last one: the bytes of each kind of array in the trials before. */
  private final List<long[]> before = new ArrayList<>();

  private final long[] begins = new long[TrialArray.ALL.size()];
  private long bytes;

  /** {@code first}: the index of the first trial in its run. */
  TrialGroup(int first) {
    this.first = first;
    before.add(new long[begins.length]);
  }

  /** Adds a trial whose arrays have these sizes, in the order of {@link TrialArray}. */
  void add(ProbedTrial trial, long[] sizes) {
    long[] sums = before.getLast().clone();
    bytes = 0;
    for (int kind = 0; kind < sums.length; kind++) {
      sums[kind] += sizes[kind];
      begins[kind] = bytes;
      bytes += Math.ceilDiv(sums[kind], Long.BYTES) * Long.BYTES;
    }
    trials.add(trial);
    before.add(sums);
  }

  int first() {
    return first;
  }

  int size() {
    return trials.size();
  }

  /** A trial by its index in the group. */
  ProbedTrial trial(int index) {
    return trials.get(index);
  }

  /** The size of the buffer. */
  long bytes() {
    return bytes;
  }

  /** Where an array of a trial begins in the buffer. The index {@link #size} gives the end of the last array of this kind. */
  @SuppressWarnings("EnumOrdinal")
  long offset(TrialArray array, int index) {
    return begins[array.ordinal()] + before.get(index)[array.ordinal()];
  }

  /** The size of an array in the trials from {@code from} to {@code to - 1} together. */
  long bytes(TrialArray array, int from, int to) {
    return offset(array, to) - offset(array, from);
  }
}
