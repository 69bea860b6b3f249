package io.entrain.cli.plot;

/** A figure cannot be drawn or written on this machine. The message says why and what to do, and is shown to the user unchanged. */
public final class FigureException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  FigureException(String message, Throwable cause) {
    super(message, cause);
  }
}
