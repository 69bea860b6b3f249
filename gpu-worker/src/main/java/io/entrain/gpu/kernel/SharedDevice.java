package io.entrain.gpu.kernel;

import io.entrain.engine.simulation.DeviceFailedException;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.GpuDriver;
import io.entrain.gpu.driver.GpuException;
import io.entrain.gpu.driver.Kernel;
import io.entrain.gpu.driver.MappedBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A device that all networks of this process share, side by side in {@link DeviceStream}s. It is opened when it is first used. Once it has
 * failed, every later use fails too; what is in its memory stays there until the process ends. Lack of memory fails only the call that
 * needs it. A thread that holds the monitor of this device never waits for that of a stream.
 */
public final class SharedDevice {
  /** Bytes that are copied to measure the speed, and how often. */
  private static final long MOST_COPIED = 2L << 30;

  private static final int COPIES = 10;

  /** How often the garbage collector runs if memory is short, and how long each run waits for memory to be released. */
  private static final int MAX_COLLECTIONS = 5;

  private static final int WAIT_MS = 200;

  /** More networks than this share streams. */
  private static final int MAX_STREAMS = 128;

  private static final String SMALL_KERNEL = "digest_f32";

  private final String name;
  private final Supplier<GpuDriver> opener;
  private final String ptx;
  private final Duration waitLimit;
  private final Map<String, Kernel> kernels = new HashMap<>();

  /** Mapped memory that no network uses any more. It cannot be freed, see {@link GpuDriver#allocateMapped}. */
  private final List<MappedBuffer> unusedMapped = new ArrayList<>();

  /** The stream of the networks that are divided among devices, and of work that belongs to no network. */
  private final DeviceStream common = new DeviceStream(this::open);

  private final List<DeviceStream> streams = new CopyOnWriteArrayList<>();
  private final AtomicLong clock = new AtomicLong();

  /** Arrays that no kernel uses any more. To free one, the driver may wait for the kernels of all streams, and stop them meanwhile. */
  private final Queue<DeviceBuffer> retired = new ConcurrentLinkedQueue<>();

  private @Nullable GpuDriver driver;
  private volatile @Nullable GpuException failure;

  /**
   * @param name number and name, as in {@code GPU 0 (NVIDIA H200)}
   * @param ptx the kernels, usually {@link Device#ptx}
   * @param waitLimit longest time that a kernel waits for an answer of another block or device
   */
  public SharedDevice(String name, Supplier<GpuDriver> opener, String ptx, Duration waitLimit) {
    this.name = name;
    this.opener = opener;
    this.ptx = ptx;
    this.waitLimit = waitLimit;
  }

  public String name() {
    return name;
  }

  public Duration waitLimit() {
    return waitLimit;
  }

  /**
   * Uses the common stream of the device while no other thread does.
   *
   * @throws DeviceFailedException if the device fails, has failed before, or has too little memory for the work
   */
  public <T> T call(Supplier<T> work) {
    return call(common, work);
  }

  <T> T call(DeviceStream stream, Supplier<T> work) {
    return stream.call(() -> {
      stream.usedAt(clock.incrementAndGet());
      GpuException before = failure;
      if (before != null) {
        throw failed(before);
      }
      try {
        return work.get();
      } catch (GpuException e) {
        throw e.isOutOfMemory() ? DeviceFailedException.outOfMemory(name, String.valueOf(e.getMessage()), e) : failed(e);
      }
    });
  }

  DeviceStream commonStream() {
    return common;
  }

  /** A stream for a new network: a new one, or at last the one that was not used for the longest time. */
  synchronized DeviceStream nextStream() {
    if (streams.size() < MAX_STREAMS) {
      streams.add(new DeviceStream(() -> open().newStream()));
    }
    DeviceStream next = Collections.min(streams, Comparator.comparing(DeviceStream::isInUse).thenComparingLong(DeviceStream::lastUse));
    next.usedAt(clock.incrementAndGet());
    return next;
  }

  /** Frees arrays of a stream after its kernels. While other streams work, this is put off until they have ended, or memory is short. */
  void free(DeviceStream stream, Collection<DeviceBuffer> arrays) {
    try {
      call(stream, () -> {
        stream.driver().synchronise();
        retired.addAll(arrays);
        if (streams.stream().noneMatch(other -> other != stream && other.isInUse())) {
          freeRetired(stream);
        }
        stream.notifyAll();
        return true;
      });
    } catch (DeviceFailedException _) {
      // Whoever uses the device next is told.
    }
  }

  private void freeRetired(DeviceStream stream) {
    for (DeviceBuffer array = retired.poll(); array != null; array = retired.poll()) {
      stream.driver().free(array);
    }
  }

  /** As {@link #call}, without a result. */
  public void run(Runnable work) {
    call(() -> {
      work.run();
      return true;
    });
  }

  /**
   * Bytes of its memory that can be allocated now. Also compiles a kernel, so that a device that refuses it is known early.
   *
   * @param wanted if fewer bytes are free, this waits for up to a second for the arrays of networks to which nobody refers any more
   * @throws DeviceFailedException as {@link #call}
   */
  public long freeBytes(long wanted) {
    return call(() -> {
      kernel(SMALL_KERNEL);
      collectGarbage(common, wanted);
      return driver().freeBytes() + retired.stream().mapToLong(DeviceBuffer::bytes).sum();
    });
  }

  /** Collects garbage until so many bytes are free. Only for work in this stream; other threads may run theirs in it meanwhile. */
  void collectGarbage(DeviceStream stream, long bytes) {
    for (int run = 0; !hasRoomFor(stream, bytes) && run < MAX_COLLECTIONS && bytes <= stream.driver().facts().memoryBytes(); run++) {
      System.gc();
      try {
        stream.wait(WAIT_MS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }

  /** Whether so many bytes can be allocated now. Only for work in this stream. */
  boolean hasRoomFor(DeviceStream stream, long bytes) {
    if (bytes <= stream.driver().freeBytes()) {
      return true;
    }
    freeRetired(stream);
    return bytes <= stream.driver().freeBytes();
  }

  /** Mapped memory of at least this size, filled with zeros: the smallest that is unused, or new. Only for work in this stream. */
  MappedBuffer takeMapped(DeviceStream stream, long bytes) {
    MappedBuffer buffer = takeUnused(bytes).orElseGet(() -> stream.driver().allocateMapped(bytes));
    buffer.memory().fill((byte) 0);
    return buffer;
  }

  private synchronized Optional<MappedBuffer> takeUnused(long bytes) {
    Optional<MappedBuffer> smallest = unusedMapped.stream().filter(unused -> unused.memory().byteSize() >= bytes)
        .min(Comparator.comparingLong(unused -> unused.memory().byteSize()));
    smallest.ifPresent(unusedMapped::remove);
    return smallest;
  }

  /** Takes back memory of {@link #takeMapped} that neither the host nor a kernel uses any more. */
  synchronized void recycle(MappedBuffer buffer) {
    unusedMapped.add(buffer);
  }

  /** Measures how many bytes a second the device reads and writes when it copies an array; both count. */
  public double copyRate() {
    return call(() -> {
      long bytes = Math.min(MOST_COPIED, driver().freeBytes() / 4) / Integer.BYTES * Integer.BYTES;
      try (DeviceBuffer from = driver().allocate(bytes); DeviceBuffer to = driver().allocate(bytes)) {
        from.fill(0);
        from.copyTo(to);
        driver().synchronise();
        long start = System.nanoTime();
        for (int copy = 0; copy < COPIES; copy++) {
          from.copyTo(to);
        }
        driver().synchronise();
        return 2.0 * COPIES * bytes / (System.nanoTime() - start) * 1e9;
      }
    });
  }

  /** Notes that the device has failed, and returns the exception for the caller. May be called while another thread uses the device. */
  public DeviceFailedException failed(GpuException cause) {
    if (failure == null) {
      failure = cause;
    }
    return new DeviceFailedException(name, String.valueOf(cause.getMessage()), cause);
  }

  /** Why the device cannot be used any more, as a sentence; empty if it has not failed. */
  public Optional<String> failure() {
    return Optional.ofNullable(failure).map(cause -> failed(cause).getMessage() + ".");
  }

  /** Whether its failure is one after which no device can be used in this process. */
  public boolean endedCuda() {
    GpuException cause = failure;
    return cause != null && cause.endsCuda();
  }

  /** The common stream. Only for work that {@link #call} runs. */
  private GpuDriver driver() {
    return common.driver();
  }

  private synchronized GpuDriver open() {
    GpuDriver open = driver;
    if (open == null) {
      open = opener.get();
      driver = open;
    }
    return open;
  }

  /** Compiles a kernel, which all networks share. Only for work in a stream. */
  synchronized Kernel kernel(String kernelName) {
    return kernels.computeIfAbsent(kernelName, _ -> {
      Kernel kernel = open().load(Ptx.ofKernel(ptx, kernelName)).kernel(kernelName);
      // The limit belongs to the kernel, so it must suit every network.
      kernel.permitSharedBytes(open().facts().sharedBytesPerBlock());
      return kernel;
    });
  }
}
