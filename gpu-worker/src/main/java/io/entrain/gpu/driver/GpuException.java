package io.entrain.gpu.driver;

/** A device, its driver or a kernel failed. The message is a sentence for the user. */
public final class GpuException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final boolean endsCuda;
  private final boolean outOfMemory;

  /** @param message what failed, and where */
  public GpuException(String message) {
    this(message, false);
  }

  /**
   * @param message what failed, and where
   * @param endsCuda whether no device can be used in this process any more
   */
  public GpuException(String message, boolean endsCuda) {
    this(message, endsCuda, false);
  }

  private GpuException(String message, boolean endsCuda, boolean outOfMemory) {
    super(message);
    this.endsCuda = endsCuda;
    this.outOfMemory = outOfMemory;
  }

  /**
   * @param message what failed, and where
   * @param cause the error that shows it
   */
  public GpuException(String message, Throwable cause) {
    super(message, cause);
    endsCuda = cause instanceof GpuException gpu && gpu.endsCuda;
    outOfMemory = false;
  }

  /** A call has failed for lack of memory. The device still works. */
  public static GpuException outOfMemory(String message) {
    return new GpuException(message, false, true);
  }

  /** Whether only this call has failed, for lack of memory. */
  public boolean isOutOfMemory() {
    return outOfMemory;
  }

  /** Whether no device can be used in this process any more, also none that has not failed. */
  public boolean endsCuda() {
    return endsCuda;
  }
}
