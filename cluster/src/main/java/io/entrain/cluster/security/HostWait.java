package io.entrain.cluster.security;

import io.entrain.config.ConfigException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Waits until a node can listen at its host. After the start of a pod or a machine, DNS may not know the name yet or still give an earlier
 * address, and a network interface may not have its address yet.
 */
public final class HostWait {
  private final Duration timeout;
  private final Duration interval;
  private final Probe probe;

  /** Tries to listen at a host; replaced in tests. */
  @FunctionalInterface
  interface Probe {
    void listen(String host) throws IOException;
  }

  public HostWait(Duration timeout) {
    this(timeout, Duration.ofSeconds(1), host -> new ServerSocket(0, 1, InetAddress.getByName(host)).close());
  }

  HostWait(Duration timeout, Duration interval, Probe probe) {
    this.timeout = timeout;
    this.interval = interval;
    this.probe = probe;
  }

  /**
   * Returns as soon as the host is an address of this machine, or a name of one.
   *
   * @param notices is told once if the node has to wait
   * @throws HostUnavailableException if DNS does not know the name after the timeout
   * @throws ConfigException if the address is still that of another machine then
   * @throws CancellationException if {@code cancelled} becomes true during the wait
   */
  public void await(BindPolicy.Listener listener, Consumer<String> notices, BooleanSupplier cancelled) {
    long began = System.nanoTime();
    Optional<IOException> problem = problem(listener);
    if (problem.isPresent() && timeout.isPositive()) {
      notices.accept(
          describe(listener, problem.get()) + "; the node waits for up to " + timeout.toSeconds() + " s (entrain.node.host-timeout)");
    }
    while (problem.isPresent()) {
      if (cancelled.getAsBoolean()) {
        throw new CancellationException();
      }
      if (System.nanoTime() - began >= timeout.toNanos()) {
        String message = describe(listener, problem.get()) + "; it must be a name or an address of this machine";
        throw problem.get() instanceof UnknownHostException ? new HostUnavailableException(message) : new ConfigException(message);
      }
      LockSupport.parkNanos(interval.toNanos());
      problem = problem(listener);
    }
  }

  private Optional<IOException> problem(BindPolicy.Listener listener) {
    try {
      probe.listen(listener.host());
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(e);
    }
  }

  private static String describe(BindPolicy.Listener listener, IOException problem) {
    return problem instanceof UnknownHostException
        ? listener + ": DNS does not know this name"
        : listener + ": cannot listen at this host: " + problem.getMessage();
  }
}
