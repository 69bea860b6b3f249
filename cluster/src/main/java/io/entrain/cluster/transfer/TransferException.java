package io.entrain.cluster.transfer;

/** A request to send or fetch files is valid, but cannot be carried out. */
public final class TransferException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final Reason reason;

  /** Why the request is refused. */
  public enum Reason {
    /** There is no such upload or directory. */
    NOT_FOUND,
    /** The directory belongs to somebody else. */
    FORBIDDEN,
    /** The name is taken, or the file has changed. */
    CONFLICT,
    /** The files exceed the limit, or the free space. */
    TOO_LARGE
  }

  TransferException(Reason reason, String message) {
    super(message);
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }
}
