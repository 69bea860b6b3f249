package io.entrain.session.reading;

import io.entrain.config.ConfigException;
import java.util.Optional;

/** The cause of a refusal that does not rule out a way to read a file: the user must only add an option. */
public final class MissingOption extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private MissingOption(String option) {
    super(option);
  }

  /** Refuses to read without an option such as {@code --source-bin}. */
  public static ConfigException refusal(String option, String example, String reason) {
    return new ConfigException(option + ": must be given, such as " + example + ", because " + reason, new MissingOption(option));
  }

  /** Returns the option whose absence has caused a failure, if that is its cause. */
  public static Optional<String> of(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof MissingOption) {
        return Optional.ofNullable(cause.getMessage());
      }
    }
    return Optional.empty();
  }
}
