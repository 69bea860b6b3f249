package io.entrain.cluster.control;

import io.entrain.cluster.security.AccessList.Caller;
import io.entrain.cluster.security.AccessToken;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Browsers that are logged in to this node, and codes with which they can log in. A code works once, and only for a minute, because links
 * stay in the history of browsers. Thread-safe.
 */
final class Sessions {
  static final Duration CODE_LIFE = Duration.ofMinutes(1);
  static final Duration SESSION_LIFE = Duration.ofHours(12);
  private static final int MOST = 10_000;

  private final LongSupplier nanoTime;
  private final Map<String, Entry> codes = new HashMap<>();
  private final Map<String, Entry> sessions = new HashMap<>();

  private record Entry(Caller caller, long begin) {}

  /** {@code nanoTime}: a monotonic clock. */
  Sessions(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Creates a code for somebody. */
  synchronized String code(Caller caller) {
    return add(codes, CODE_LIFE, caller);
  }

  /** Returns who got the code, if it is valid. It cannot be used again. */
  synchronized Optional<Caller> redeem(String code) {
    expire(codes, CODE_LIFE);
    return Optional.ofNullable(codes.remove(code)).map(Entry::caller);
  }

  /** Begins a session. Returns the secret that the browser sends from now on. */
  synchronized String begin(Caller caller) {
    return add(sessions, SESSION_LIFE, caller);
  }

  /** Whose session this is, if it has not ended. */
  synchronized Optional<Caller> find(String session) {
    expire(sessions, SESSION_LIFE);
    return Optional.ofNullable(sessions.get(session)).map(Entry::caller);
  }

  synchronized void end(String session) {
    sessions.remove(session);
  }

  private String add(Map<String, Entry> entries, Duration life, Caller caller) {
    expire(entries, life);
    if (entries.size() >= MOST) {
      throw Problem.later("too many browsers are logged in");
    }
    String secret = AccessToken.random().reveal();
    entries.put(secret, new Entry(caller, nanoTime.getAsLong()));
    return secret;
  }

  private void expire(Map<String, Entry> entries, Duration life) {
    long now = nanoTime.getAsLong();
    entries.values().removeIf(entry -> now - entry.begin() >= life.toNanos());
  }
}
