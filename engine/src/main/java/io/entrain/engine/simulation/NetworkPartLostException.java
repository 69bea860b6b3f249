package io.entrain.engine.simulation;

import org.jspecify.annotations.Nullable;

/** A trial was aborted because another part of the network failed or was lost. What was learned since the last checkpoint is lost. */
public final class NetworkPartLostException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public NetworkPartLostException(String message) {
    super(message);
  }

  public NetworkPartLostException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
