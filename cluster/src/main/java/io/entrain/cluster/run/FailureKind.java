package io.entrain.cluster.run;

import io.entrain.config.ConfigException;
import io.entrain.engine.learning.DivergenceException;
import io.entrain.engine.simulation.DeviceFailedException;
import io.entrain.engine.simulation.NetworkPartLostException;
import io.entrain.files.DataFileException;
import io.entrain.files.RunLockedException;
import io.entrain.job.FailedFitException;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeoutException;

/**
 * Kinds of failures, by their meaning for the run: whether trying again can help. A kind that says more about the cause comes before one
 * that says less.
 */
public enum FailureKind {
  /** Another process has taken over the run. Stop and write nothing, not even this failure. */
  CLAIM_LOST(false, Cause.NODE_LOST),
  /** The weights or currents diverged. This would happen again. */
  DIVERGED(false, Cause.DIVERGED),
  /** Not enough memory for the node's part of the network, or for a job. */
  OUT_OF_MEMORY(false, Cause.INPUT),
  /** The disk is full, or a quota is exceeded. */
  STORAGE_FULL(false, Cause.DISK),
  /** The file system is read-only, or permission is denied. */
  STORAGE_REFUSED(false, Cause.DISK),
  /** The file system did not respond properly, for example because its server is restarting. */
  STORAGE_UNREACHABLE(true, Cause.DISK),
  /** The parameters or a file cannot be used. */
  BAD_INPUT(false, Cause.INPUT),
  /** A message of the run cannot be serialised. This would happen again. */
  UNSENDABLE(false, Cause.DEFECT),
  /** Another process is working on the run. It may finish soon. */
  OCCUPIED(true, Cause.NODE_LOST),
  /** The node that led the run was shut down, so another one leads it. */
  HANDED_OVER(true, Cause.PREEMPTED),
  /** A GPU has failed. */
  DEVICE(true, Cause.DEVICE_LOST),
  /** The process of a job was killed, has crashed or hangs. This may be the fault of its machine. */
  PROCESS_LOST(true, Cause.NODE_LOST),
  /** A node was lost, or the connection to it. */
  LOSS(true, Cause.NODE_LOST),
  /** Anything else, that is, a defect of the program. */
  DEFECT(false, Cause.DEFECT);

  private static final List<String> FULL = List.of("no space left", "quota exceeded", "not enough space", "file too large");
  private static final List<String> REFUSED = List.of("read-only file system", "permission denied", "operation not permitted");
  private static final List<String> UNREACHABLE =
      List.of("stale file handle", "stale nfs file handle", "input/output error", "timed out", "temporarily unavailable", "not connected");

  private final boolean retried;
  private final Cause cause;

  FailureKind(boolean retried, Cause cause) {
    this.retried = retried;
    this.cause = cause;
  }

  /** Whether the run is tried again after such a failure, within its {@link RetryBudget}. */
  public boolean retried() {
    return retried;
  }

  /** The cause that events about such a failure name. */
  public Cause cause() {
    return cause;
  }

  /**
   * The kind of a failure, from the exception and all its causes. The kind that says most about the cause is returned. Messages of the
   * operating system are recognised in English only; the script {@code entrain} sets the locale for this. In other languages, a full disk
   * counts as {@link #BAD_INPUT}, which is not tried again either.
   */
  public static FailureKind of(Throwable failure) {
    return causes(failure).stream().map(FailureKind::byItself).min(Comparator.naturalOrder()).orElse(DEFECT);
  }

  /** The kind of one exception without its causes; {@link #DEFECT} if nothing is known about it. */
  private static FailureKind byItself(Throwable failure) {
    return switch (failure) {
      case ClaimLostException _ -> CLAIM_LOST;
      case DivergenceException _ -> DIVERGED;
      case OutOfMemoryError _ -> OUT_OF_MEMORY;
      case DataFileException _, FailedFitException _ -> BAD_INPUT;
      case ConfigException refusal -> refusal.getCause() instanceof RunLockedException ? OCCUPIED : BAD_INPUT;
      case DeviceFailedException _ -> DEVICE;
      case NetworkPartLostException _ -> LOSS;
      case RunLockedException _ -> OCCUPIED;
      case SocketException _ -> LOSS;
      case SocketTimeoutException _ -> LOSS;
      case UnknownHostException _ -> LOSS;
      case ClosedChannelException _ -> LOSS;
      case EOFException _ -> LOSS;
      case TimeoutException _ -> LOSS;
      case AccessDeniedException _ -> STORAGE_REFUSED;
      case FileSystemException file -> byMessage(file, BAD_INPUT);
      case IOException io -> byMessage(io, LOSS);
      default -> DEFECT;
    };
  }

  private static FailureKind byMessage(IOException failure, FailureKind otherwise) {
    String message = String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT);
    if (FULL.stream().anyMatch(message::contains)) {
      return STORAGE_FULL;
    }
    if (REFUSED.stream().anyMatch(message::contains)) {
      return STORAGE_REFUSED;
    }
    return UNREACHABLE.stream().anyMatch(message::contains) ? STORAGE_UNREACHABLE : otherwise;
  }

  private static List<Throwable> causes(Throwable failure) {
    Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    List<Throwable> causes = new ArrayList<>();
    for (Throwable cause = failure; cause != null && seen.add(cause); cause = cause.getCause()) {
      causes.add(cause);
    }
    return causes;
  }
}
