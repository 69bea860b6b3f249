package io.entrain.config;

/** The cause of a refusal if an option names a column that its table lacks. Callers that know why it is missing can then say so. */
public final class UnknownColumnException extends Exception {
  private static final long serialVersionUID = 1L;

  public UnknownColumnException(String column) {
    super(column);
  }

  /** Whether a failure has such a cause, however deeply it is wrapped. */
  public static boolean isCauseOf(Throwable failure) {
    Throwable cause = failure.getCause();
    return cause != null && (cause instanceof UnknownColumnException || isCauseOf(cause));
  }
}
