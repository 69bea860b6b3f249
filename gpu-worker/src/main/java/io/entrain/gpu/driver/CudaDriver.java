package io.entrain.gpu.driver;

import java.lang.foreign.MemorySegment;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** A GPU of NVIDIA, by the functions of its driver. Everything runs in the default stream, and so in the order of the calls. */
final class CudaDriver implements GpuDriver {
  /** Copies between the device and the heap of the JVM go through memory that the device can reach. */
  private static final long STAGING_BYTES = 4 << 20;

  /**
   * Errors after which "the process must be terminated and relaunched" to use CUDA again, according to {@code cuda.h}: accesses and
   * instructions that a device refuses, launches that took too long or failed, and errors of other devices and processes.
   */
  private static final Set<Integer> ENDING_CUDA = Set.of(226, 700, 702, 714, 715, 716, 717, 718, 719, 721, 810, 911);

  /** For so long, a waiting thread asks the driver again at once; then it pauses in between. */
  private static final long ACTIVE_NANOS = 1_000_000;

  private static final long PAUSE_NANOS = 20_000;

  private final Devices.Device device;
  private final DriverLibrary library;
  private final long context;
  private final MappedBuffer staging;
  private boolean closed;

  /** Set when a kernel has not ended in time: later calls fail at once. */
  private @Nullable GpuException hanging;

  CudaDriver(Devices.Device device) {
    this.device = device;
    library = device.library();
    long[] handle = new long[1];
    check(library.createContext(handle, device.handle()), device.facts().name() + " cannot be opened");
    context = handle[0];
    staging = allocateMapped(STAGING_BYTES);
  }

  DriverLibrary library() {
    return library;
  }

  @Override
  public DeviceFacts facts() {
    return device.facts();
  }

  @Override
  public long freeBytes() {
    enter();
    long[] free = new long[1];
    check(library.free(free), "the free memory of the GPU is unknown");
    return free[0];
  }

  @Override
  public DeviceBuffer allocate(long bytes) {
    awaitKernels();
    long[] address = new long[1];
    if (bytes > 0) {
      int result = library.allocate(address, bytes);
      if (result == DriverLibrary.OUT_OF_MEMORY) {
        throw GpuException.outOfMemory(bytes + " bytes are needed, " + freeBytes() + " are free");
      }
      check(result, "the GPU gives no memory");
    }
    return new DeviceBuffer(this, address[0], bytes);
  }

  @Override
  @SuppressWarnings("restricted") // The size is that of the allocation.
  public MappedBuffer allocateMapped(long bytes) {
    awaitKernels();
    long[] host = new long[1];
    check(library.allocateMapped(host, bytes), "there is no memory of " + bytes + " bytes that host and GPU can share");
    MemorySegment memory = MemorySegment.ofAddress(host[0]).reinterpret(bytes);
    return new MappedBuffer(memory.fill((byte) 0), address(host[0]));
  }

  @Override
  public long address(MappedBuffer buffer) {
    enter();
    return address(buffer.memory().address());
  }

  private long address(long host) {
    long[] address = new long[1];
    check(library.mappedAddress(address, host), "the GPU cannot reach memory of the host");
    return address[0];
  }

  @Override
  public void free(DeviceBuffer buffer) {
    if (!closed && buffer.address() != 0) {
      awaitKernels();
      check(library.release(buffer.address()), "memory of the GPU cannot be released");
    }
  }

  @Override
  public void write(MemorySegment source, long address) {
    awaitKernels();
    if (source.isNative()) {
      check(library.copyToDevice(address, source.address(), source.byteSize()), "a copy to the GPU failed");
      return;
    }
    for (long at = 0; at < source.byteSize(); at += STAGING_BYTES) {
      MemorySegment piece = source.asSlice(at, Math.min(STAGING_BYTES, source.byteSize() - at));
      write(staging.memory().asSlice(0, piece.byteSize()).copyFrom(piece), address + at);
    }
  }

  @Override
  public void read(long address, MemorySegment target) {
    awaitKernels();
    if (target.isNative()) {
      check(library.copyToHost(target.address(), address, target.byteSize()), "a copy from the GPU failed");
      return;
    }
    for (long at = 0; at < target.byteSize(); at += STAGING_BYTES) {
      MemorySegment piece = staging.memory().asSlice(0, Math.min(STAGING_BYTES, target.byteSize() - at));
      read(address + at, piece);
      target.asSlice(at, piece.byteSize()).copyFrom(piece);
    }
  }

  @Override
  public void copy(long source, long target, long bytes) {
    enter();
    check(library.copy(target, source, bytes), "a copy within the GPU failed");
  }

  @Override
  public void fill(long address, int value, long words) {
    enter();
    check(library.fill(address, value, words), "memory of the GPU cannot be filled");
  }

  @Override
  public KernelModule load(String ptx) {
    enter();
    return new CudaModule(this, ptx);
  }

  @Override
  public boolean busy() {
    enter();
    int result = library.query();
    if (result != DriverLibrary.NOT_READY) {
      check(result, "a kernel failed");
    }
    return result == DriverLibrary.NOT_READY;
  }

  @Override
  public void synchronise() {
    awaitKernels();
    check(library.synchronise(), "a kernel failed");
  }

  /** Waits until all kernels have ended, because functions of CUDA that wait for them do so without a limit. */
  private void awaitKernels() {
    long start = System.nanoTime();
    while (busy()) {
      long waited = System.nanoTime() - start;
      if (waited > TIMEOUT.toNanos()) {
        hanging =
            new GpuException(
                "%s does not answer: a kernel has been running for %d s".formatted(
                    device.facts().name(), TimeUnit.NANOSECONDS.toSeconds(waited)));
        throw hanging;
      } else if (waited > ACTIVE_NANOS) {
        LockSupport.parkNanos(PAUSE_NANOS);
      } else {
        Thread.onSpinWait();
      }
    }
  }

  @Override
  public void close() {
    if (!closed) {
      closed = true;
      // Releases all memory too. A device that has failed cannot say more than it has said before.
      if (hanging == null) {
        library.destroyContext(context);
      }
    }
  }

  /** Makes this device the one that the following calls of this thread mean. */
  void enter() {
    if (closed) {
      throw new IllegalStateException("the GPU is closed");
    }
    if (hanging != null) {
      throw new GpuException(String.valueOf(hanging.getMessage()), hanging);
    }
    check(library.enter(context), "the GPU cannot be used");
  }

  void check(int result, String message) {
    check(library, result, message);
  }

  /** Throws the error that a function of CUDA has returned. */
  static void check(DriverLibrary library, int result, String message) {
    if (result == DriverLibrary.OUT_OF_MEMORY) {
      throw GpuException.outOfMemory(message + ": " + library.error(result));
    } else if (result != DriverLibrary.SUCCESS) {
      throw new GpuException(message + ": " + DriverErrors.describe(library, result), ENDING_CUDA.contains(result));
    }
  }
}
