package io.entrain.engine.simulation;

import io.entrain.engine.parallel.Parallel;
import java.util.List;
import java.util.stream.IntStream;

/** Measures how fast processors copy arrays that do not fit into their caches. */
final class CopyRate {
  private static final int BYTES = 64 << 20;
  private static final int REPETITIONS = 8;

  private CopyRate() {}

  /** Returns bytes per second, where reading a byte and writing it count as two. All threads copy at the same time. */
  static double ofProcessors(int threads) {
    List<byte[][]> arrays = IntStream.range(0, threads).mapToObj(_ -> new byte[2][BYTES / threads]).toList();
    double best = 0;
    for (int repetition = 0; repetition < REPETITIONS; repetition++) {
      long start = System.nanoTime();
      Parallel.forEach(threads, i -> System.arraycopy(arrays.get(i)[0], 0, arrays.get(i)[1], 0, BYTES / threads));
      best = Math.max(best, 2.0 * threads * (BYTES / threads) / (System.nanoTime() - start) * 1e9);
    }
    return best;
  }
}
