package io.entrain.engine.simulation;

/**
 * A device that simulates partitions, such as a GPU, has failed: it reported an error, did not answer in time, or has too little memory. It
 * is thrown when a network is created, during a trial, and when weights or P are read or written.
 *
 * <p>The network cannot be used any more, and what was learned since the last checkpoint is lost, as after a {@link
 * NetworkPartLostException}. The process can go on: its {@link Backend} does not use the device again, and {@link Backend#unavailable}
 * gives the reason when no other device is left. A new network then needs another backend, for example processors. A device that only
 * {@linkplain #isOutOfMemory ran out of memory} stays in use for other networks.
 */
public final class DeviceFailedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String device;
  private final boolean outOfMemory;

  /**
   * @param device number and name of the device, as in {@code GPU 1 (NVIDIA H200)}
   * @param reason what failed, without a full stop at the end
   * @param cause the error that shows it
   */
  public DeviceFailedException(String device, String reason, Throwable cause) {
    this(device, " has failed: " + reason, cause, false);
  }

  private DeviceFailedException(String device, String predicate, Throwable cause, boolean outOfMemory) {
    super(device + predicate, cause);
    this.device = device;
    this.outOfMemory = outOfMemory;
  }

  /** As the constructor, for a device that works but has too little memory for a network. */
  public static DeviceFailedException outOfMemory(String device, String reason, Throwable cause) {
    return new DeviceFailedException(device, " has too little memory: " + reason, cause, true);
  }

  /** Whether the device still works, and only has too little memory for this network. */
  public boolean isOutOfMemory() {
    return outOfMemory;
  }

  /** Number and name of the device. */
  public String device() {
    return device;
  }
}
