package io.entrain.engine.simulation;

import io.entrain.engine.linalg.CacheLine;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * A number for each thread, which it writes in every step. Each has its own pair of cache lines: numbers side by side would move from one
 * processor to the other all the time. A thread that gets a number sees what was written before it was set.
 */
final class ThreadCounters {
  private static final VarHandle VALUES = MethodHandles.arrayElementVarHandle(long[].class);
  private static final int STRIDE = 2 * CacheLine.BYTES / Long.BYTES;

  private final long[] values;

  ThreadCounters(int threads) {
    values = new long[(threads + 2) * STRIDE];
  }

  long get(int thread) {
    return (long) VALUES.getAcquire(values, (thread + 1) * STRIDE);
  }

  void set(int thread, long value) {
    VALUES.setRelease(values, (thread + 1) * STRIDE, value);
  }
}
