package io.entrain.simulation;

import io.entrain.linalg.CacheLine;

/**
 * A number for each thread, which it writes in every step. Each has its own pair of cache lines: numbers side by side would move from one
 * processor to the other all the time. Not synchronised.
 */
final class ThreadCounters {
  private static final int STRIDE = 2 * CacheLine.BYTES / Long.BYTES;

  private final long[] values;

  ThreadCounters(int threads) {
    values = new long[(threads + 2) * STRIDE];
  }

  long get(int thread) {
    return values[(thread + 1) * STRIDE];
  }

  void set(int thread, long value) {
    values[(thread + 1) * STRIDE] = value;
  }
}
