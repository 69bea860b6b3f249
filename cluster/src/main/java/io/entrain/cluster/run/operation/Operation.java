package io.entrain.cluster.run.operation;

import com.fasterxml.jackson.annotation.JsonValue;
import io.entrain.cluster.run.RunId;
import java.time.Instant;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * An operation on a run that was accepted and is carried out later. Clients ask for its state by its id.
 *
 * @param detail result, or why it failed; empty while pending
 * @param began when it was accepted
 * @param ended when it was done or failed; null while pending
 * @param key chosen by the client, which may repeat its request with it; null: none
 */
public record Operation(
    String id,
    OperationKind kind,
    RunId run,
    State state,
    String detail,
    Instant began,
    @Nullable Instant ended,
    @Nullable String key) {
  /** State of an operation. */
  public enum State {
    PENDING, DONE, FAILED;

    /** The name in JSON. */
    @JsonValue
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  Operation ending(State end, String result, Instant now) {
    return new Operation(id, kind, run, end, result, began, now, key);
  }
}
