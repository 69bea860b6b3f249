package io.entrain.engine.simulation;

import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Barrier at which the threads of a process meet after every round. A waiting thread first spins, which makes a round cheap, and then
 * yields, so that other threads can run on a busy machine. If a thread fails, the barrier is broken and no longer blocks.
 *
 * <p>A thread learns in stages that all others have arrived: first from the three before it, then from those 4, 8 and 12 before it, which
 * have by then heard of their three, and so on. So each of 64 threads reads 9 counters, not 63.
 */
class StepBarrier {
  private static final int SPINS = 400;

  /** Each stage multiplies the number of threads of which one has heard by this. */
  private static final int FAN = 4;

  /** More than the stages of a round. A counter has the round times this number, plus the stage. */
  private static final int STAGES = 16;

  private final int threads;
  private final ThreadCounters rounds;
  private final AtomicReference<Throwable> cause = new AtomicReference<>();

  StepBarrier(int threads) {
    this.threads = threads;
    rounds = new ThreadCounters(threads);
  }

  /**
   * Arrives at the barrier and waits for the other threads.
   *
   * @param thread index of the calling thread, from 0
   * @param stride 1: all threads meet; otherwise, those whose index is a multiple of this number. All must give the same number
   * @param round number of the round; must increase by one from call to call
   * @return false if the barrier is broken
   */
  boolean await(int thread, int stride, long round) {
    int members = stride == 1 ? threads : Math.ceilDiv(threads, stride);
    long stage = round * STAGES;
    for (int step = 1; step < members; step *= FAN) {
      rounds.set(thread, ++stage);
      for (int distance = step; distance < Math.min(FAN * step, members); distance += step) {
        int other = thread - distance * stride;
        if (!awaitStage(other < 0 ? other + members * stride : other, stage)) {
          return false;
        }
      }
    }
    return cause.get() == null;
  }

  /** Waits until another thread has reached a stage. Returns false if the barrier is broken. */
  boolean awaitStage(int other, long stage) {
    int spins = 0;
    while (rounds.get(other) < stage) {
      if (cause.get() != null) {
        return false;
      }
      if (++spins < SPINS) {
        Thread.onSpinWait();
      } else {
        Thread.yield();
      }
    }
    return true;
  }

  /** Breaks the barrier permanently. Only the first cause is kept. */
  void abort(Throwable thrown) {
    cause.compareAndSet(null, thrown);
  }

  /** Why the barrier is broken; null if it is not. */
  @Nullable
  Throwable cause() {
    return cause.get();
  }
}
