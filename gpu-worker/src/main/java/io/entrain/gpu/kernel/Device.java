package io.entrain.gpu.kernel;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.simulation.DeviceFailedException;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.DeviceFacts;
import io.entrain.gpu.driver.GpuDriver;
import io.entrain.gpu.driver.Kernel;
import io.entrain.gpu.driver.MappedBuffer;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.foreign.MemorySegment;
import java.lang.ref.Cleaner;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntToDoubleFunction;
import java.util.function.Supplier;

/**
 * A stream of a device, with the kernels for networks in one precision. Arrays that it allocates have numbers of this precision, or
 * integers. Only its own kernels may use them, because those of other streams run at the same time.
 *
 * <p>Arrays live until {@link #release}, or as long as somebody refers to them, as arrays of the heap do. If the memory does not suffice,
 * the garbage collector runs first. If it still does not, the arrays are released and all later work fails, so that other networks can use
 * the device. All other methods are for work that {@link #run} or {@link #call} runs.
 */
public final class Device {
  private static final String PTX = "entrain.ptx";
  private static final Cleaner CLEANER = Cleaner.create();

  private final SharedDevice shared;
  private final DeviceStream stream;
  private final Precision precision;

  /** Memory of the arrays that exist. */
  private final Set<DeviceBuffer> arrays;

  /** Why the arrays were released; empty as long as the memory has sufficed. */
  private final AtomicReference<DeviceFailedException> shortage;

  /** For a network that runs beside others. {@code precision}: that of its state. */
  public Device(SharedDevice shared, Precision precision) {
    this(shared, shared.nextStream(), precision, new HashSet<>(), new AtomicReference<>());
  }

  /** For a network whose kernels wait for other devices. The kernels of all such networks run in the order of their launches. */
  public static Device withPeers(SharedDevice shared, Precision precision) {
    return new Device(shared, shared.commonStream(), precision, new HashSet<>(), new AtomicReference<>());
  }

  private Device(
      SharedDevice shared, DeviceStream stream, Precision precision, Set<DeviceBuffer> arrays,
      AtomicReference<DeviceFailedException> shortage) {
    this.shared = shared;
    this.stream = stream;
    this.precision = precision;
    this.arrays = arrays;
    this.shortage = shortage;
  }

  /** All kernels as text, for {@link GpuDriver#load}. */
  public static String ptx() {
    try (InputStream file = Device.class.getResourceAsStream(PTX)) {
      if (file == null) {
        throw new IllegalStateException(PTX + " is missing");
      }
      return new String(file.readAllBytes(), StandardCharsets.US_ASCII);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The device with all its networks. */
  public SharedDevice shared() {
    return shared;
  }

  /** Runs work on the device, see {@link SharedDevice#call}. */
  public void run(Runnable work) {
    call(() -> {
      work.run();
      return true;
    });
  }

  /** Runs work on the device, see {@link SharedDevice#call}. */
  public <T> T call(Supplier<T> work) {
    synchronized (stream) {
      requireArrays();
      try {
        return shared.call(stream, work);
      } catch (DeviceFailedException e) {
        if (e.isOutOfMemory()) {
          shortage.set(e);
          release();
        }
        throw e;
      }
    }
  }

  /** Replicas of a network share its arrays, and their kernels must not use memory that was released. */
  private void requireArrays() {
    DeviceFailedException before = shortage.get();
    if (before != null) {
      throw before;
    }
  }

  public DeviceFacts facts() {
    return stream.driver().facts();
  }

  /** Waits until all kernels have ended. */
  public void synchronise() {
    stream.driver().synchronise();
  }

  public Precision precision() {
    return precision;
  }

  /** The same device for numbers in another precision. */
  public Device in(Precision other) {
    return other == precision ? this : new Device(shared, stream, other, arrays, shortage);
  }

  public int realBytes() {
    return switch (precision) {
      case FLOAT32 -> Float.BYTES;
      case FLOAT64 -> Double.BYTES;
    };
  }

  /** Finds a kernel by its name without the precision. */
  public Kernel kernel(String name) {
    return shared.kernel(name + switch (precision) {
      case FLOAT32 -> "_f32";
      case FLOAT64 -> "_f64";
    }).in(stream.driver());
  }

  /** Allocates an array of zeros. */
  public DeviceBuffer zeros(long count) {
    return allocateZeros(Math.multiplyExact(count, realBytes()));
  }

  /** Allocates an array of {@code count} numbers, each rounded to the precision. */
  public DeviceBuffer reals(int count, IntToDoubleFunction number) {
    RealArray numbers = RealArray.allocate(precision, count);
    for (int i = 0; i < count; i++) {
      numbers.set(i, number.applyAsDouble(i));
    }
    return copyOf(numbers);
  }

  /** Allocates a copy of some numbers, which must have the precision of the device. */
  public DeviceBuffer copyOf(RealArray numbers) {
    return copyOf(numbers.segment());
  }

  /** Allocates an array of {@code count} numbers that have double precision in any case. */
  public DeviceBuffer doubles(int count, IntToDoubleFunction number) {
    double[] numbers = new double[count];
    for (int i = 0; i < count; i++) {
      numbers[i] = number.applyAsDouble(i);
    }
    return copyOf(MemorySegment.ofArray(numbers));
  }

  /** Allocates an array of integers, or of structures that consist of them. */
  public DeviceBuffer copyOf(int[] integers) {
    return copyOf(MemorySegment.ofArray(integers));
  }

  /** As {@link #copyOf(int[])}, for structures with integers of 64 bits. */
  public DeviceBuffer copyOf(long[] integers) {
    return copyOf(MemorySegment.ofArray(integers));
  }

  private DeviceBuffer copyOf(MemorySegment memory) {
    DeviceBuffer buffer = allocate(memory.byteSize());
    buffer.write(0, memory);
    return buffer;
  }

  /** Allocates an array of integers that are zero. */
  public DeviceBuffer integers(long count) {
    return allocateZeros(Math.multiplyExact(count, Integer.BYTES));
  }

  /** Allocates an array of zeros in double precision. */
  public DeviceBuffer doubles(long count) {
    return allocateZeros(Math.multiplyExact(count, Double.BYTES));
  }

  /** Whether this many bytes can be allocated now. */
  public boolean hasRoomFor(long bytes) {
    return shared.hasRoomFor(stream, bytes);
  }

  private DeviceBuffer allocateZeros(long bytes) {
    DeviceBuffer buffer = allocate(bytes);
    buffer.fill(0);
    return buffer;
  }

  private DeviceBuffer allocate(long bytes) {
    GpuDriver driver = stream.driver();
    shared.collectGarbage(stream, bytes);
    requireArrays();
    DeviceBuffer memory = driver.allocate(bytes);
    DeviceBuffer handle = new DeviceBuffer(driver, memory.address(), memory.bytes());
    arrays.add(memory);
    CLEANER.register(handle, release(shared, stream, arrays, memory));
    return handle;
  }

  /** Returns what the cleaner does when the handle of some memory is no longer reachable. */
  private static Runnable release(SharedDevice shared, DeviceStream stream, Set<DeviceBuffer> arrays, DeviceBuffer memory) {
    return () -> {
      synchronized (stream) {
        if (arrays.remove(memory)) {
          shared.free(stream, List.of(memory));
        }
      }
    };
  }

  /** Releases one array after all work before this call, without waiting for the garbage collector. */
  public void free(DeviceBuffer array) {
    arrays.stream().filter(memory -> memory.address() == array.address()).findAny()
        .ifPresent(memory -> release(shared, stream, arrays, memory).run());
  }

  /** Releases all arrays that were allocated here, or by {@link #in} another precision. If the device has failed, they stay there. */
  public void release() {
    synchronized (stream) {
      shared.free(stream, arrays);
      arrays.clear();
    }
  }

  /**
   * Returns at least so many bytes of the host, filled with zeros, that the host and kernels use at the same time. Another network gets
   * them when nobody refers to the result any more.
   *
   * @param users all devices whose kernels use it
   */
  public MappedBuffer mapped(long bytes, List<SharedDevice> users) {
    MappedBuffer memory = shared.takeMapped(stream, bytes);
    MappedBuffer handle = new MappedBuffer(memory.memory(), memory.address());
    CLEANER.register(handle, recycle(shared, stream, memory, List.copyOf(users)));
    return handle;
  }

  private static Runnable recycle(SharedDevice owner, DeviceStream own, MappedBuffer memory, List<SharedDevice> users) {
    return () -> {
      for (SharedDevice user : users) {
        DeviceStream stream = user == owner ? own : user.commonStream();
        try {
          user.call(stream, () -> {
            stream.driver().synchronise();
            return true;
          });
        } catch (DeviceFailedException e) {
          return; // It may still use the memory.
        }
      }
      owner.recycle(memory);
    };
  }

  /** The address at which kernels of this device see mapped memory, which another device may have allocated. */
  public long address(MappedBuffer buffer) {
    return stream.driver().address(buffer);
  }

  /** Copies numbers, which must have the precision of the device, to an array from index {@code at} on. */
  public void write(DeviceBuffer buffer, long at, RealArray source, int from, int count) {
    buffer.write(at * realBytes(), source.segment().asSlice((long) from * realBytes(), (long) count * realBytes()));
  }

  /** Copies numbers of an array from index {@code at} on. */
  public void read(DeviceBuffer buffer, long at, RealArray target, int to, int count) {
    buffer.read(at * realBytes(), target.segment().asSlice((long) to * realBytes(), (long) count * realBytes()));
  }

  /** Copies the first {@code count} numbers of an array. */
  public double[] read(DeviceBuffer buffer, int count) {
    RealArray numbers = RealArray.allocate(precision, count);
    read(buffer, 0, numbers, 0, count);
    double[] out = new double[count];
    Arrays.setAll(out, numbers::get);
    return out;
  }
}
