package io.entrain.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The results that one call has to itself, from when it writes or reads their files until its caller has used them. Other calls wait for
 * them. A job, its steps and its interface share one object, and the last of them to close it releases all. Thread-safe.
 *
 * <p>So that no two calls wait for each other, a call holds first the directory that it makes, then perturbations, and then the
 * {@linkplain Name#resultsIn other results}.
 */
public final class HeldResults implements AutoCloseable {
  /** Calls side by side often wait for a moment, which is not worth a message. */
  private static final Duration SILENT_WAIT = Duration.ofMillis(Long.getLong("entrain.silent-wait-ms", 2000));

  private final SequencedMap<Path, ResultLock> locks = new LinkedHashMap<>();
  private int users = 1;

  /** What can be held. {@code shown}: its path in messages. */
  public record Name(Path shown, Path lockFile, boolean shared) {
    /** A file or a directory, which need not exist. Its lock is beside it. */
    public static Name of(Path path) {
      Path absolute = path.toAbsolutePath();
      Path parent = absolute.getParent();
      Path real = parent == null || Files.isDirectory(path) ? real(absolute) : real(parent).resolve(absolute.getFileName());
      return new Name(path, real.resolveSibling("." + real.getFileName() + ".lock").toAbsolutePath(), false);
    }

    /** The last test in a folder, and what shows or follows from it: figures, comparisons, the analysis and the report. */
    public static Name resultsIn(Path folder) {
      return new Name(folder, real(folder.toAbsolutePath()).resolve(".results-lock"), false);
    }

    /**
     * The same for the processes of a cluster, which take turns with commands but not with each other. A cluster gives a directory to one
     * job at a time, and there a process that hangs must not keep out its successor.
     */
    public Name ofCluster() {
      return new Name(shown, lockFile, true);
    }

    /** The path without links, as far as it exists. */
    private static Path real(Path absolute) {
      try {
        return absolute.toRealPath();
      } catch (IOException _) {
        Path parent = absolute.getParent();
        return parent == null ? absolute : real(parent).resolve(absolute.getFileName()).normalize();
      }
    }
  }

  /** Returns this object for one more user, who must close it. */
  public synchronized HeldResults share() {
    users++;
    return this;
  }

  /**
   * Adds results, as soon as no other call holds them.
   *
   * @param waiting receives a message for each holder that this call has to wait for
   * @throws CancellationException if the wait is cancelled, or the thread is interrupted
   */
  public synchronized void hold(Collection<Name> names, Consumer<String> waiting, BooleanSupplier cancelled) {
    for (Name name : names.stream().sorted(Comparator.comparing(Name::lockFile)).toList()) {
      long beganNs = System.nanoTime();
      AtomicReference<String> reported = new AtomicReference<>("");
      locks.computeIfAbsent(name.lockFile, file -> ResultLock.acquire(file, name.shared, holder -> {
        String message = name.shown + ": is in use by " + holder;
        if (cancelled.getAsBoolean() || Thread.currentThread().isInterrupted()) {
          throw new CancellationException("cancelled while waiting: " + message);
        }
        if (System.nanoTime() - beganNs > SILENT_WAIT.toNanos() && !holder.equals(reported.getAndSet(holder))) {
          waiting.accept(message);
        }
      }));
    }
  }

  @Override
  public synchronized void close() {
    if (--users == 0) {
      locks.reversed().values().forEach(ResultLock::close);
      locks.clear();
    }
  }
}
