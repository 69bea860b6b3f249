package io.entrain.cluster.host;

import io.entrain.cluster.protocol.EpochOrder;
import io.entrain.cluster.shard.EpochShards;
import io.entrain.cluster.shard.ShardOpener;
import java.util.concurrent.CompletableFuture;

/** Opens shards on a separate thread that can be interrupted. */
final class ShardStart {
  private final CompletableFuture<EpochShards> result = new CompletableFuture<>();
  private final Thread thread;

  private ShardStart(ShardOpener opener, EpochOrder order) {
    thread = Thread.ofPlatform().daemon().name("entrain-open-" + order.epoch()).unstarted(() -> open(opener, order));
  }

  static ShardStart start(ShardOpener opener, EpochOrder order) {
    ShardStart opening = new ShardStart(opener, order);
    opening.thread.start();
    return opening;
  }

  /** The opened shards. The receiver must close them. */
  CompletableFuture<EpochShards> result() {
    return result;
  }

  /** Interrupts the thread. The shards may be opened nevertheless. */
  void interrupt() {
    thread.interrupt();
  }

  /** Catches errors, too, because another thread waits for the result. */
  private void open(ShardOpener opener, EpochOrder order) {
    try {
      result.complete(opener.open(order));
    } catch (RuntimeException | Error e) {
      result.completeExceptionally(e);
    }
  }
}
