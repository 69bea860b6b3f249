package io.entrain.cluster.protocol;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.entrain.cluster.run.FailureKind;
import java.util.Comparator;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * A failure, in a form that can be sent to other nodes.
 *
 * @param kind what the failure means for the run
 * @param cause the exception, in the same process only; null if the failure came from another process
 */
public record Failure(FailureKind kind, String message, @JsonIgnore @Nullable Throwable cause) {
  /** Puts the failure that says more about the cause first. */
  public static final Comparator<Failure> MOST_SPECIFIC_FIRST = Comparator.comparing(Failure::kind);

  @JsonCreator
  static Failure received(@JsonProperty("kind") FailureKind kind, @JsonProperty("message") String message) {
    return new Failure(kind, message, null);
  }

  public static Failure of(Throwable thrown) {
    if (thrown instanceof CompletionException && thrown.getCause() != null) {
      return of(thrown.getCause()); // its own message begins with the name of a class
    }
    FailureKind kind = FailureKind.of(thrown);
    String message = kind == FailureKind.DEFECT ? thrown.toString() : String.valueOf(thrown.getMessage());
    return new Failure(kind, message, thrown);
  }

  /** The message for a process whose heap is full. {@code detail}: follows the size of the heap; may be empty. */
  public static String outOfMemory(long heapBytes, String detail, String advice) {
    return "out of memory: the heap is limited to " + (heapBytes >> 20) + " MiB" + detail + "; " + advice;
  }

  /** The connection to a peer, or the peer itself, was lost. */
  public static Failure loss(String message) {
    return new Failure(FailureKind.LOSS, message, null);
  }

  /** The same failure with another message. */
  public Failure withMessage(String text) {
    return new Failure(kind, text, cause);
  }
}
