package io.entrain.gpu.kernel;

import io.entrain.gpu.driver.GpuDriver;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A queue of work on a device, which runs beside that of other streams. One thread at a time uses a stream, and holds its monitor
 * meanwhile. Several networks may have the same stream; they then take turns.
 */
final class DeviceStream {
  private final Supplier<GpuDriver> opener;
  private @Nullable GpuDriver driver;

  /** The number of calls that have begun and not ended. */
  private final AtomicInteger calls = new AtomicInteger();

  /** When the stream was last used, in the order of {@link SharedDevice}. */
  private volatile long lastUse;

  DeviceStream(Supplier<GpuDriver> opener) {
    this.opener = opener;
  }

  synchronized <T> T call(Supplier<T> work) {
    calls.incrementAndGet();
    try {
      return work.get();
    } finally {
      calls.decrementAndGet();
    }
  }

  boolean isInUse() {
    return calls.get() > 0;
  }

  void usedAt(long time) {
    lastUse = time;
  }

  long lastUse() {
    return lastUse;
  }

  /** Opens the stream if this is its first use. */
  synchronized GpuDriver driver() {
    GpuDriver open = driver;
    if (open == null) {
      open = opener.get();
      driver = open;
    }
    return open;
  }
}
