package io.entrain.gpu.driver;

import java.lang.foreign.MemorySegment;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** A stream of a GPU of NVIDIA, by the functions of its driver. */
final class CudaDriver implements GpuDriver {
  /** Copies between the device and the heap of the JVM go through memory that the device can reach. */
  private static final long STAGING_BYTES = 1 << 20;

  /**
   * Errors after which "the process must be terminated and relaunched" to use CUDA again, according to {@code cuda.h}: accesses and
   * instructions that a device refuses, launches that took too long or failed, and errors of other devices and processes.
   */
  private static final Set<Integer> ENDING_CUDA = Set.of(226, 700, 702, 714, 715, 716, 717, 718, 719, 721, 810, 911);

  /** For so long, a thread that waits alone asks the driver again at once; then it pauses in between. */
  private static final long ACTIVE_NANOS = 1_000_000;

  /** A pause is a small part of the time waited so far, so that many waiting threads leave the driver to those that launch kernels. */
  private static final int PAUSE_DIVISOR = 16;

  private static final long MIN_PAUSE_NANOS = 20_000;
  private static final long MAX_PAUSE_NANOS = 1_000_000;

  private final Devices.Device device;
  private final DriverLibrary library;
  private final Context context;
  private final long stream;
  private final MappedBuffer staging;

  /** What the streams of a device share. */
  private static final class Context {
    final long handle;
    final AtomicInteger waitingThreads = new AtomicInteger();
    volatile boolean closed;

    /** Set when a kernel has not ended in time: later calls fail at once. */
    volatile @Nullable GpuException hanging;

    Context(Devices.Device device) {
      long[] created = new long[1];
      check(device.library(), device.library().createContext(created, device.handle()), device.facts().name() + " cannot be opened");
      handle = created[0];
    }
  }

  /** Opens a device, with its default stream. */
  CudaDriver(Devices.Device device) {
    this(device, new Context(device), DriverLibrary.DEFAULT_STREAM);
  }

  private CudaDriver(Devices.Device device, Context context, long stream) {
    this.device = device;
    this.context = context;
    this.stream = stream;
    library = device.library();
    staging = allocateMapped(STAGING_BYTES);
  }

  @Override
  public GpuDriver newStream() {
    enter();
    long[] created = new long[1];
    check(library.createStream(created), "the GPU gives no further stream");
    return new CudaDriver(device, context, created[0]);
  }

  long stream() {
    return stream;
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
    if (!context.closed && buffer.address() != 0) {
      awaitKernels();
      check(library.release(buffer.address()), "memory of the GPU cannot be released");
    }
  }

  @Override
  public void write(MemorySegment source, long address) {
    awaitKernels();
    if (source.isNative()) {
      check(library.copyToDevice(address, source.address(), source.byteSize(), stream), "a copy to the GPU failed");
      awaitKernels();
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
      check(library.copyToHost(target.address(), address, target.byteSize(), stream), "a copy from the GPU failed");
      awaitKernels();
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
    check(library.copy(target, source, bytes, stream), "a copy within the GPU failed");
  }

  @Override
  public void fill(long address, int value, long words) {
    enter();
    check(library.fill(address, value, words, stream), "memory of the GPU cannot be filled");
  }

  @Override
  public KernelModule load(String ptx) {
    enter();
    return new CudaModule(this, ptx);
  }

  @Override
  public boolean busy() {
    enter();
    int result = library.query(stream);
    if (result != DriverLibrary.NOT_READY) {
      check(result, "a kernel failed");
    }
    return result == DriverLibrary.NOT_READY;
  }

  @Override
  public void synchronise() {
    awaitKernels();
  }

  /** Waits until all work of the stream has ended, because functions of CUDA that wait for it do so without a limit. */
  private void awaitKernels() {
    long start = System.nanoTime();
    context.waitingThreads.incrementAndGet();
    try {
      while (busy()) {
        pause(System.nanoTime() - start);
      }
    } finally {
      context.waitingThreads.decrementAndGet();
    }
  }

  private void pause(long waitedNanos) {
    if (waitedNanos > TIMEOUT.toNanos()) {
      GpuException hanging = new GpuException(
          "%s does not answer: a kernel has been running for %d s".formatted(
              device.facts().name(), TimeUnit.NANOSECONDS.toSeconds(waitedNanos)));
      context.hanging = hanging;
      throw hanging;
    } else if (waitedNanos > ACTIVE_NANOS || context.waitingThreads.get() > 1) {
      LockSupport.parkNanos(Math.clamp(waitedNanos / PAUSE_DIVISOR, MIN_PAUSE_NANOS, MAX_PAUSE_NANOS));
    } else {
      Thread.onSpinWait();
    }
  }

  @Override
  public void close() {
    if (!context.closed) {
      context.closed = true;
      // Releases all memory and streams too. A device that has failed cannot say more than it has said before.
      if (context.hanging == null) {
        library.destroyContext(context.handle);
      }
    }
  }

  /** Makes this device the one that the following calls of this thread mean. */
  void enter() {
    if (context.closed) {
      throw new IllegalStateException("the GPU is closed");
    }
    GpuException hanging = context.hanging;
    if (hanging != null) {
      throw new GpuException(String.valueOf(hanging.getMessage()), hanging);
    }
    check(library.enter(context.handle), "the GPU cannot be used");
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
