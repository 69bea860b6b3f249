package io.entrain.parallel;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** Limits the number of threads that work for one job at the same time. It has no queue, so no task waits for another. Thread-safe. */
public final class JobExecutor implements Executor {
  static final ScopedValue<JobExecutor> CURRENT = ScopedValue.newInstance();

  private static final Executor POOL = Executors.newCachedThreadPool(Thread.ofPlatform().name("entrain-worker-", 1).daemon().factory());

  /** For code that runs outside of any job. */
  private static final JobExecutor DEFAULT = new JobExecutor(Runtime.getRuntime().availableProcessors());

  private final int threads;
  private final AtomicInteger spare;

  /** The thread that runs the job is one of the {@code threads}. */
  JobExecutor(int threads) {
    this.threads = Math.max(1, threads);
    spare = new AtomicInteger(this.threads - 1);
  }

  static JobExecutor current() {
    return CURRENT.orElse(DEFAULT);
  }

  int threads() {
    return threads;
  }

  @Override
  public void execute(Runnable task) {
    if (reserve()) {
      start(task, () -> {});
    } else {
      ScopedValue.where(CURRENT, this).run(task);
    }
  }

  /** Takes a spare thread for {@link #start}, and returns whether there was one. */
  boolean reserve() {
    return spare.get() > 0 && spare.getAndUpdate(count -> count > 0 ? count - 1 : count) > 0;
  }

  /** Runs a task on the thread that was reserved. {@code ended} is called when this thread is spare again, also if it cannot start. */
  void start(Runnable task, Runnable ended) {
    Runnable release = () -> {
      spare.incrementAndGet();
      ended.run();
    };
    try {
      POOL.execute(() -> {
        try {
          ScopedValue.where(CURRENT, this).run(task);
        } finally {
          release.run();
        }
      });
    } catch (RuntimeException | Error e) {
      release.run();
      throw e;
    }
  }

  /** Waits for a result. Meanwhile, other work may take the place of the calling thread. */
  public <T> T await(CompletableFuture<T> result) {
    spare.incrementAndGet();
    try {
      return result.join();
    } finally {
      spare.decrementAndGet();
    }
  }
}
