package io.entrain.gpu.driver;

import java.lang.foreign.MemorySegment;
import java.util.Objects;

/** Memory of a device. Offsets and sizes are in bytes. */
public final class DeviceBuffer implements AutoCloseable {
  private final GpuDriver driver;
  private final long address;
  private final long bytes;

  /** Called by a driver for memory that it has allocated. */
  public DeviceBuffer(GpuDriver driver, long address, long bytes) {
    this.driver = driver;
    this.address = address;
    this.bytes = bytes;
  }

  /** The address that kernels use; zero if the buffer is empty. */
  public long address() {
    return address;
  }

  public long bytes() {
    return bytes;
  }

  /**
   * Copies to the device: {@code buffer.write(0, MemorySegment.ofArray(weights))}.
   *
   * @param at where it begins in this buffer
   * @param source copied completely
   */
  public void write(long at, MemorySegment source) {
    Objects.checkFromIndexSize(at, source.byteSize(), bytes);
    if (source.byteSize() > 0) {
      driver.write(source, address + at);
    }
  }

  /**
   * Copies from the device: {@code buffer.read(0, MemorySegment.ofArray(weights))}.
   *
   * @param at where it begins in this buffer
   * @param target filled completely
   */
  public void read(long at, MemorySegment target) {
    Objects.checkFromIndexSize(at, target.byteSize(), bytes);
    if (target.byteSize() > 0) {
      driver.read(address + at, target);
    }
  }

  /** Copies the whole buffer to the beginning of another one on the same device. */
  public void copyTo(DeviceBuffer target) {
    Objects.checkFromIndexSize(0, bytes, target.bytes);
    if (bytes > 0) {
      driver.copy(address, target.address, bytes);
    }
  }

  /** Sets each 32-bit word of the buffer, whose size is a multiple of four. */
  public void fill(int value) {
    if (bytes % Integer.BYTES != 0) {
      throw new IllegalStateException("a buffer of " + bytes + " bytes has no whole number of words");
    }
    if (bytes > 0) {
      driver.fill(address, value, bytes / Integer.BYTES);
    }
  }

  /** Releases the memory. */
  @Override
  public void close() {
    driver.free(this);
  }
}
