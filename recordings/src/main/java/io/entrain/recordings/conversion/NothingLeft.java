package io.entrain.recordings.conversion;

import io.entrain.config.ConfigException;

/** The cause of a refusal that is no mistake in the files or options: a session has too few units or trials of the kind that is wanted. */
final class NothingLeft extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private NothingLeft(String message) {
    super(message);
  }

  static ConfigException refusal(String message) {
    return new ConfigException(message, new NothingLeft(message));
  }
}
