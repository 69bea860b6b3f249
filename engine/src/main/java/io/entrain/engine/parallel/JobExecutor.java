package io.entrain.engine.parallel;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Limits the number of threads that work for one job at the same time. A task that finds no spare thread is deferred until the job waits
 * for something, so its result must be taken with {@link #finish}. Thread-safe.
 */
public final class JobExecutor implements Executor {
  static final ScopedValue<JobExecutor> CURRENT = ScopedValue.newInstance();

  private static final Executor POOL = Executors.newCachedThreadPool(Thread.ofPlatform().name("entrain-worker-", 1).daemon().factory());

  /** For code that runs outside of any job. */
  private static final JobExecutor DEFAULT = new JobExecutor(Runtime.getRuntime().availableProcessors());

  private final int threads;
  private final AtomicInteger spare;
  private final Queue<Runnable> deferred = new ConcurrentLinkedQueue<>();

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
    deferred.add(task);
    startDeferred();
  }

  private void startDeferred() {
    if (!deferred.isEmpty() && reserve()) {
      start(this::runDeferred, () -> {});
    }
  }

  /** Runs the oldest deferred task on this thread, and returns whether there was one. */
  private boolean runDeferred() {
    Runnable task = deferred.poll();
    if (task != null) {
      ScopedValue.where(CURRENT, this).run(task);
    }
    return task != null;
  }

  /** Takes a spare thread for {@link #start}, and returns whether there was one. */
  boolean reserve() {
    return spare.get() > 0 && spare.getAndUpdate(count -> count > 0 ? count - 1 : count) > 0;
  }

  /** Gives back threads that were reserved, but not started. */
  void release(int count) {
    spare.addAndGet(count);
    startDeferred();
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
          startDeferred();
        }
      });
    } catch (RuntimeException | Error e) {
      release.run();
      throw e;
    }
  }

  /** Makes a call that only waits. Meanwhile, other work may take the place of the calling thread. */
  public void await(Runnable waiting) {
    spare.incrementAndGet();
    try {
      startDeferred();
      waiting.run();
    } finally {
      spare.decrementAndGet();
    }
  }

  /** Returns the result of tasks of this executor. The calling thread runs those that are still deferred. */
  public <T> T finish(CompletableFuture<T> result) {
    while (!result.isDone()) {
      if (!runDeferred()) {
        await(result::join);
      }
    }
    return result.join();
  }
}
