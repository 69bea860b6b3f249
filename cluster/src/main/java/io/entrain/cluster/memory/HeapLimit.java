package io.entrain.cluster.memory;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the heap of this process below its maximum while the process of a job needs the rest of the memory. The parallel collector lets
 * garbage fill the whole heap before it collects, and has no soft limit. So a full collection is requested whenever the heap has grown
 * beyond the limit. It returns memory to the operating system only with {@code -XX:+UseAdaptiveSizePolicyWithSystemGC}, which the script
 * {@code entrain} sets for nodes. Thread-safe.
 */
public final class HeapLimit implements AutoCloseable {
  private static final long CHECK_INTERVAL_MS = 100;
  /** If a collection could not reach the limit, the next one follows only after the heap has grown by this factor. */
  private static final double GROWTH = 1.1;

  /** The limits that apply. There are several only if several nodes share a process. */
  private static final Set<HeapLimit> OPEN = ConcurrentHashMap.newKeySet();

  private final long bytes;
  private final ScheduledExecutorService checks =
      Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("entrain-heap-limit").factory());
  private volatile long afterCollection;

  private HeapLimit(long bytes) {
    this.bytes = bytes;
  }

  /** Returns unused heap, and applies a limit until it is closed. Does nothing if the maximum heap is no larger. */
  public static HeapLimit open(long bytes) {
    HeapLimit limit = new HeapLimit(bytes);
    if (bytes < Runtime.getRuntime().maxMemory()) {
      OPEN.add(limit);
      System.gc(); // shards that have just ended may still be reachable, so the first check may collect again
      var _ = limit.checks.scheduleWithFixedDelay(limit::check, CHECK_INTERVAL_MS, CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS);
    }
    return limit;
  }

  /** The heap that this process may use at the moment. */
  public static long currentBytes() {
    return OPEN.stream().mapToLong(limit -> limit.bytes).min().orElse(Runtime.getRuntime().maxMemory());
  }

  private void check() {
    if (Runtime.getRuntime().totalMemory() > Math.max(bytes, (long) (GROWTH * afterCollection))) {
      System.gc();
      afterCollection = Runtime.getRuntime().totalMemory();
    }
  }

  @Override
  public void close() {
    OPEN.remove(this);
    checks.shutdown();
  }
}
