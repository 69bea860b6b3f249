package io.entrain.gpu.batch;

import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.kernel.Device;

/** Memory of a device that one group of trials after the other uses, because allocating it takes about as long as simulating them. */
final class GrowingBuffer {
  /** If there is room, a new buffer is larger by this part, so that a slightly larger group fits, too. */
  private static final int SPARE_PARTS = 8;

  private final Device device;
  private DeviceBuffer buffer;

  GrowingBuffer(Device device) {
    this.device = device;
    buffer = device.integers(0);
  }

  /** Returns a buffer of at least this size. If it has to grow, its contents are lost. */
  DeviceBuffer atLeast(long bytes) {
    if (bytes > buffer.bytes()) {
      device.free(buffer);
      long generous = bytes + bytes / SPARE_PARTS;
      buffer = device.integers(Math.ceilDiv(device.hasRoomFor(2 * generous) ? generous : bytes, Integer.BYTES));
    }
    return buffer;
  }

  /** The buffer that {@link #atLeast} has returned last. */
  DeviceBuffer buffer() {
    return buffer;
  }
}
