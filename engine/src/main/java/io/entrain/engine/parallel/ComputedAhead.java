package io.entrain.engine.parallel;

import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** A function whose value for the next index is computed by a spare thread while the caller uses the last one. Thread-safe. */
public final class ComputedAhead<T> implements IntFunction<T> {
  private final int count;
  private final IntFunction<T> function;
  private @Nullable CompletableFuture<T> ahead;
  private int next;

  /** {@code function} is defined from 0 to {@code count - 1}. It must have no effects, and may be called by two threads at once. */
  public ComputedAhead(int count, IntFunction<T> function) {
    this.count = count;
    this.function = function;
  }

  @Override
  public synchronized T apply(int index) {
    JobExecutor executor = JobExecutor.current();
    CompletableFuture<T> begun = index == next ? ahead : null;
    next = index + 1;
    ahead = next < count && executor.threads() > 1 ? CompletableFuture.supplyAsync(() -> function.apply(index + 1), executor) : null;
    // A failure is repeated on this thread, so that the caller gets it unwrapped.
    T value = begun == null ? null : executor.finish(begun.exceptionally(_ -> null));
    return value == null ? function.apply(index) : value;
  }
}
