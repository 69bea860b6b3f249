package io.entrain.engine.parallel;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.IntToLongFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Parallel loops on the executor of the current job. They take the place of parallel streams, which would use all processors. The calling
 * thread takes part in a loop, and is joined by the threads that the job can spare, so loops can be nested. A loop blocks until all of its
 * work has ended, also after an exception or an interrupt.
 */
public final class Parallel {
  private Parallel() {}

  /**
   * Does work on the calling thread, and lets its loops use at most this number of threads together. Within other work of this kind, the
   * outer limit stays.
   */
  public static <T> T withThreads(int threads, Supplier<T> work) {
    return JobExecutor.CURRENT.isBound() ? work.get() : ScopedValue.where(JobExecutor.CURRENT, new JobExecutor(threads)).call(work::get);
  }

  /**
   * Does work that starts dedicated threads, and counts them against those of the current job.
   *
   * @param work gets the number of threads that it may start, which is at most {@code wanted}
   */
  public static <T> T withSpareThreads(int wanted, IntFunction<T> work) {
    JobExecutor executor = JobExecutor.current();
    int reserved = 0;
    while (reserved < wanted && executor.reserve()) {
      reserved++;
    }
    try {
      return work.apply(reserved);
    } finally {
      executor.release(reserved);
    }
  }

  /** Runs a task on a spare thread of the current job, or later if there is none. */
  public static JobExecutor executor() {
    return JobExecutor.current();
  }

  /**
   * Returns the result of some work, and meanwhile runs a step that may wait for other nodes. Without a spare thread, the work is done
   * during this wait, or else after the step. Both have ended when this method returns or throws.
   */
  public static <T> T beside(Runnable step, Supplier<T> work) {
    JobExecutor executor = JobExecutor.current();
    CompletableFuture<T> result = CompletableFuture.supplyAsync(work, executor);
    try {
      step.run();
    } finally {
      executor.finish(result.exceptionally(_ -> null));
    }
    return switch (result.isCompletedExceptionally() ? result.exceptionNow() : null) {
      case null -> result.join();
      case RuntimeException exception -> throw exception;
      case Error error -> throw error;
      case Throwable other -> throw new CompletionException(other);
    };
  }

  /** Runs the body for each index from 0 to {@code count - 1}. If it throws, the exception of the lowest index is passed on. */
  public static void forEach(int count, IntConsumer body) {
    new ParallelLoop(JobExecutor.current(), count, body).run();
  }

  /** Returns the result for each index, in order. */
  public static <T> List<T> map(int count, IntFunction<T> function) {
    AtomicReferenceArray<T> results = new AtomicReferenceArray<>(count);
    forEach(count, index -> results.set(index, function.apply(index)));
    return IntStream.range(0, count).mapToObj(results::get).toList();
  }

  /** Returns the result for each element, in order. */
  public static <E, T> List<T> map(List<E> elements, Function<E, T> function) {
    return map(elements.size(), index -> function.apply(elements.get(index)));
  }

  /** Returns the sum of the terms of all indices. */
  public static long sum(int count, IntToLongFunction term) {
    long[] terms = new long[count];
    forEach(count, index -> terms[index] = term.applyAsLong(index));
    return Arrays.stream(terms).sum();
  }
}
