package io.entrain.cluster.control;

import io.entrain.files.SafeText;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Logs changes and refused requests, one line each, never with the token. To protect the disk, only {@value #REFUSALS} refusals are logged
 * in ten seconds; the next window reports how many were omitted. Thread-safe.
 */
final class AuditLog {
  private static final int REFUSALS = 20;
  private static final long WINDOW_NANOS = 10_000_000_000L;

  private final Consumer<String> log;
  private final LongSupplier nanoTime;
  private long windowStart;
  private int refusals;

  AuditLog(Consumer<String> log, LongSupplier nanoTime) {
    this.log = log;
    this.nanoTime = nanoTime;
    windowStart = nanoTime.getAsLong();
  }

  /** Logs a change. {@code name}: who has requested it; empty for the token of the cluster. */
  void changed(String remote, String name, String request, int status) {
    log.accept(remote + " " + (name.isEmpty() ? "" : name + " ") + SafeText.ascii(request) + ": " + status);
  }

  /** Logs a request that was refused because of its host or token. {@code remote}: the address, and the person if known. */
  void refused(String remote, String request, int status) {
    line(remote, request, status).ifPresent(log);
  }

  private synchronized Optional<String> line(String remote, String request, int status) {
    String omitted = "";
    long now = nanoTime.getAsLong();
    if (now - windowStart >= WINDOW_NANOS) {
      omitted = refusals > REFUSALS ? "(" + (refusals - REFUSALS) + " earlier refusals were not logged) " : "";
      windowStart = now;
      refusals = 0;
    }
    refusals++;
    return refusals > REFUSALS
        ? Optional.empty()
        : Optional.of(omitted + remote + " " + SafeText.ascii(request) + ": refused with " + status);
  }
}
