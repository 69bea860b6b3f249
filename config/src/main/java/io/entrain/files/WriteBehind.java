package io.entrain.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Forces a large file to disk in the background while it is written. Otherwise the disk would be idle until the end, and the writer would
 * then wait for all of it.
 */
public final class WriteBehind implements AutoCloseable {
  private static final long MIN_FORCED_BYTES = 32 << 20;

  private final FileChannel channel;
  private CompletableFuture<?> forcing = CompletableFuture.completedFuture(null);
  private long unforced;

  public WriteBehind(FileChannel channel) {
    this.channel = channel;
  }

  /** Writes the whole buffer. */
  public void write(ByteBuffer buffer) throws IOException {
    unforced += buffer.remaining();
    AtomicFile.writeFully(channel, buffer);
    if (unforced >= MIN_FORCED_BYTES && forcing.isDone()) {
      awaitForcing();
      unforced = 0;
      forcing = CompletableFuture.runAsync(this::force, task -> Thread.ofPlatform().name("entrain-write-behind").daemon().start(task));
    }
  }

  /** Waits for the background. The channel stays open, and its last bytes must still be forced. */
  @Override
  public void close() throws IOException {
    awaitForcing();
  }

  /** The system may report a failure only once, so it must reach the writer. */
  private void awaitForcing() throws IOException {
    try {
      forcing.join();
    } catch (CompletionException e) {
      forcing = CompletableFuture.completedFuture(null);
      if (e.getCause() instanceof UncheckedIOException failure) {
        throw failure.getCause();
      }
      throw e;
    }
  }

  private void force() {
    try {
      channel.force(false);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
