package io.entrain.engine.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Runs several partitions, each on its own thread. */
final class PartitionThreads {
  private PartitionThreads() {}

  /**
   * Calls {@code work} with the indices of {@code count} partitions, starting at {@code first}: the first call is made on the calling
   * thread, each other one on a new thread. Returns when all calls have returned, and rethrows the failure that aborted the lockstep.
   */
  static void run(int first, int count, Lockstep lockstep, IntConsumer work) {
    List<Thread> others = new ArrayList<>();
    try {
      for (int partition = first + 1; partition < first + count; partition++) {
        others.add(start(lockstep, work, partition));
      }
      runGuarded(lockstep, work, first);
    } catch (OutOfMemoryError noThread) {
      lockstep.abort(noThread);
    }
    join(others);
    rethrow(lockstep.failure());
  }

  /** Throws the failure of another thread; does nothing if there was none. */
  static void rethrow(@Nullable Throwable failure) {
    switch (failure) {
      case null -> {}
      case RuntimeException exception -> throw exception;
      case Error error -> throw error;
      case Throwable other -> throw new IllegalStateException(other);
    }
  }

  private static Thread start(Lockstep lockstep, IntConsumer work, int partition) {
    return Thread.ofPlatform().name("entrain-partition-" + partition).daemon().start(() -> runGuarded(lockstep, work, partition));
  }

  private static void runGuarded(Lockstep lockstep, IntConsumer work, int partition) {
    try {
      work.accept(partition);
    } catch (RuntimeException | Error thrown) {
      lockstep.abort(thrown);
    }
  }

  private static void join(List<Thread> threads) {
    boolean interrupted = false;
    for (Thread thread : threads) {
      while (thread.isAlive()) {
        try {
          thread.join();
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
