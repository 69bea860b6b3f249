package io.entrain.cluster.run.operation;

import com.fasterxml.jackson.annotation.JsonValue;
import io.entrain.cluster.run.RunCommand;
import java.util.Locale;
import java.util.Optional;

/** Operations that users can request. */
public enum OperationKind {
  CHECKPOINT,
  PAUSE,
  RESUME,
  STOP,
  CANCEL;

  /** The name in JSON. */
  @JsonValue
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The change of the state that the operation asks for; empty if it asks for none. */
  public Optional<RunCommand> command() {
    return switch (this) {
      case PAUSE -> Optional.of(RunCommand.PAUSE);
      case RESUME -> Optional.of(RunCommand.RESUME);
      case STOP -> Optional.of(RunCommand.STOP);
      case CANCEL -> Optional.of(RunCommand.CANCEL);
      case CHECKPOINT -> Optional.empty();
    };
  }
}
