package io.entrain.cluster.shard;

import io.entrain.cluster.memory.HeapLimit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides whether the heap has room for a copy of the learned state. A copy may take at most half of the free heap. */
final class CopyMemory {
  private static final Logger LOG = LoggerFactory.getLogger(CopyMemory.class);
  private static final int SHARE = 2;
  private static final double MEBIBYTE = 1 << 20;

  private final LongSupplier free;
  private boolean logged;

  CopyMemory() {
    this(CopyMemory::freeNow);
  }

  /** {@code free}: gives the free heap in bytes. */
  CopyMemory(LongSupplier free) {
    this.free = free;
  }

  /** Garbage that has not been collected yet counts as used. */
  private static long freeNow() {
    Runtime runtime = Runtime.getRuntime();
    return HeapLimit.currentBytes() - (runtime.totalMemory() - runtime.freeMemory());
  }

  /** Whether a copy of this size fits. Logs the first time that it does not. */
  boolean suffices(long bytes) {
    long available = free.getAsLong();
    boolean enough = bytes <= available / SHARE;
    if (!enough && !logged) {
      logged = true;
      LOG.info(
          "training pauses while checkpoints are written: a copy takes {} MiB and may use at most half of the {} MiB of free heap;"
              + " a larger heap avoids this",
          Math.round(bytes / MEBIBYTE),
          Math.round(available / MEBIBYTE));
    }
    return enough;
  }
}
