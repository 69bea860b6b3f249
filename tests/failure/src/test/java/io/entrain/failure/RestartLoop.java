package io.entrain.failure;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** Restarts all nodes that have ended, as a service manager does. */
final class RestartLoop {
  private static final long INTERVAL_NANOS = Duration.ofMillis(300).toNanos();

  private final List<NodeProcess> nodes;
  private volatile boolean active;
  private Thread thread;

  RestartLoop(List<NodeProcess> nodes) {
    this.nodes = nodes;
  }

  void start() {
    active = true;
    thread = Thread.ofVirtual().start(() -> {
      while (active) {
        nodes.stream().filter(node -> !node.alive()).forEach(NodeProcess::start);
        LockSupport.parkNanos(INTERVAL_NANOS);
      }
    });
  }

  /** Stops restarting nodes. No node is started after this method has returned. */
  void stop() {
    active = false;
    if (thread == null) {
      return;
    }
    try {
      thread.join();
      thread = null;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
