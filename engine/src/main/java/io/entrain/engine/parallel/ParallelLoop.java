package io.entrain.engine.parallel;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** One loop of {@link Parallel}. Its threads take chunks of indices in ascending order, and recruit a spare thread while chunks remain. */
final class ParallelLoop {
  /** So many chunks for each thread even out indices of different cost. */
  private static final int CHUNKS_PER_THREAD = 16;

  private final JobExecutor executor;
  private final int count;
  private final int chunk;
  private final IntConsumer body;
  private final AtomicLong next = new AtomicLong();
  private final AtomicInteger workers = new AtomicInteger(1);
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
  private @Nullable Throwable failure;
  private long failedIndex = Long.MAX_VALUE;

  ParallelLoop(JobExecutor executor, int count, IntConsumer body) {
    this.executor = executor;
    this.count = count;
    this.body = body;
    chunk = Math.max(1, count / CHUNKS_PER_THREAD / executor.threads());
  }

  void run() {
    work();
    if (workers.decrementAndGet() > 0) {
      executor.await(ended::join);
    }
    rethrow();
  }

  private void work() {
    for (long first = next.getAndAdd(chunk); first < count; first = next.getAndAdd(chunk)) {
      try {
        recruit();
        for (int index = (int) first; index < Math.min(count, first + chunk); index++) {
          body.accept(index);
        }
      } catch (RuntimeException | Error e) {
        fail(first, e);
      }
    }
  }

  private void recruit() {
    if (next.get() < count && executor.reserve()) {
      workers.incrementAndGet();
      executor.start(this::work, () -> {
        if (workers.decrementAndGet() == 0) {
          ended.complete(true);
        }
      });
    }
  }

  private synchronized void fail(long index, Throwable thrown) {
    next.set(count);
    if (index < failedIndex) {
      failedIndex = index;
      failure = thrown;
    }
  }

  private synchronized void rethrow() {
    if (failure instanceof RuntimeException exception) {
      throw exception;
    }
    if (failure instanceof Error error) {
      throw error;
    }
  }
}
