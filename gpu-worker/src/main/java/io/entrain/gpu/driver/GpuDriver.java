package io.entrain.gpu.driver;

import java.lang.foreign.MemorySegment;
import java.time.Duration;

/**
 * One stream of a device. Launches, fills and copies take effect in the order of the calls, whichever thread makes them; one thread at a
 * time may call. A kernel may still run when {@link Kernel#launch} returns. Copies wait for all kernels before them in this stream, so that
 * what they read is complete.
 *
 * <p> A kernel that fails is reported by a {@link GpuException} of a later call, at the latest by {@link #synchronise}. The device cannot
 * be used after that.
 */
public interface GpuDriver extends AutoCloseable {
  /**
   * The longest time for which the host waits for kernels, of which those of the largest networks take seconds. The system property {@code
   * entrain.gpu.timeout} sets it, in seconds.
   */
  Duration TIMEOUT = Duration.ofSeconds(Long.getLong("entrain.gpu.timeout", 120));

  DeviceFacts facts();

  /**
   * Opens another stream of this device, whose work runs beside that of the others, in no order. It has the same memory and kernels, and
   * another thread may call it meanwhile. It lives as long as the first stream, and is not closed by itself.
   */
  GpuDriver newStream();

  /** Bytes of device memory that can be allocated now, roughly. */
  long freeBytes();

  /**
   * Allocates device memory. Its contents are undefined.
   *
   * @param bytes may be zero; the buffer then has the address zero
   * @throws GpuException if there is too little memory
   */
  DeviceBuffer allocate(long bytes);

  /**
   * Allocates memory of the host that kernels can read and write while the host does. Its contents are zero. It lives as long as this
   * driver: {@code cuMemFreeHost} can wait for the kernels of all devices, while these wait for a launch on this one.
   *
   * @param bytes at least one
   * @throws GpuException if there is too little memory
   */
  MappedBuffer allocateMapped(long bytes);

  /** The address at which kernels of this device see mapped memory, which another device of the process may have allocated. */
  long address(MappedBuffer buffer);

  /** Releases device memory after all work before this call. {@link DeviceBuffer#close} calls it. */
  void free(DeviceBuffer buffer);

  /**
   * Copies from the host to the device. Returns when the source may change again. {@link DeviceBuffer#write} calls it with checked bounds.
   *
   * @param source any memory of the host, also an array of the heap
   * @param address where it begins on the device
   */
  void write(MemorySegment source, long address);

  /**
   * Copies from the device to the host. {@link DeviceBuffer#read} calls it with checked bounds.
   *
   * @param address where it begins on the device
   * @param target any memory of the host, also an array of the heap; it is filled
   */
  void read(long address, MemorySegment target);

  /** Copies within the device. {@link DeviceBuffer#copyTo} calls it with checked bounds. */
  void copy(long source, long target, long bytes);

  /**
   * Sets words of the device. {@link DeviceBuffer#fill} calls it with checked bounds.
   *
   * @param address a multiple of four
   * @param words number of 32-bit words
   */
  void fill(long address, int value, long words);

  /**
   * Compiles kernels for the device.
   *
   * @param ptx text of NVIDIA's intermediate language
   * @throws GpuException with the messages of the compiler
   */
  KernelModule load(String ptx);

  /** Whether kernels are still running. A failed kernel is reported here too. */
  boolean busy();

  /**
   * Waits until all work of this stream is done.
   *
   * @throws GpuException if a kernel has failed
   */
  void synchronise();

  /** Waits for running kernels and releases all memory of this driver. */
  @Override
  void close();
}
