package io.entrain.training.checkpoint;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.entrain.config.ConfigException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Selects the checkpoint to restore. */
public sealed interface RestorePoint {
  /** The checkpoint after a loop, counted from 1. */
  record Loop(int loop) implements RestorePoint {}

  /** The checkpoint with the highest correlation. */
  record Best() implements RestorePoint {}

  /** The intact checkpoint that was saved last, which need not be that of the highest loop. */
  record Latest() implements RestorePoint {}

  /** The name that users and files give it: {@code latest}, {@code best}, or the number of the loop. */
  @JsonValue
  default String text() {
    return switch (this) {
      case Latest() -> "latest";
      case Best() -> "best";
      case Loop(int loop) -> Integer.toString(loop);
    };
  }

  /**
   * Inverse of {@link #text}.
   *
   * @throws ConfigException for any other text
   */
  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  static RestorePoint of(String text) {
    return parse(text).orElseThrow(() -> new ConfigException("checkpoint " + text + ": must be latest, best, or the number of a loop"));
  }

  /** The checkpoint that an option names; null if the option is not given. */
  static @Nullable RestorePoint ofOption(@Nullable String text) {
    return text == null
        ? null
        : parse(text).orElseThrow(() -> new ConfigException("restore = " + text + ": must be latest, best, or the number of a loop"));
  }

  /** Inverse of {@link #text}; empty for any other text. */
  static Optional<RestorePoint> parse(String text) {
    return switch (text) {
      case "latest" -> Optional.of(new Latest());
      case "best" -> Optional.of(new Best());
      default -> text.matches("[1-9][0-9]{0,8}") ? Optional.of(new Loop(Integer.parseInt(text))) : Optional.empty();
    };
  }
}
