package io.entrain.gpu.ptx;

import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.DeviceFacts;
import io.entrain.gpu.driver.GpuDriver;
import io.entrain.gpu.driver.GpuException;
import io.entrain.gpu.driver.Kernel;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.driver.KernelModule;
import io.entrain.gpu.driver.Launch;
import io.entrain.gpu.driver.MappedBuffer;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A device for tests. It runs kernels on a thread of its own, so that the host can exchange data with them through mapped memory.
 *
 * <p>
 * A kernel that does what it must not do ends with a {@link GpuException} that names kernel, line of the PTX, block and thread.
 */
public final class PtxDriver implements GpuDriver {
  private static final int MULTIPROCESSORS = 16;
  private static final int SHARED_BYTES = 227 << 10;
  private static final int MAX_THREADS = 1024;
  private static final long DEFAULT_MEMORY = 1L << 30;

  /** What was read already, by its text. Large modules take a second. */
  private static final Map<String, Map<String, Program>> MODULES = new ConcurrentHashMap<>();

  private final long memoryBytes;
  private final DeviceMemory memory;
  private final SplittableRandom random;
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(task -> Thread.ofPlatform().daemon().name("ptx-device").unstarted(task));
  private @Nullable Future<?> last;
  private @Nullable GpuException failure;
  private final Map<String, Work> work = new ConcurrentHashMap<>();
  private final Map<String, Integer> launches = new ConcurrentHashMap<>();
  private int copies;
  private int waits;

  /** Whether a kernel was launched since the host last waited. */
  private boolean launched;

  private boolean watchdog;
  private volatile boolean refusing;
  private final AtomicInteger refusals = new AtomicInteger();

  /** A device with 1 GB of memory. */
  public PtxDriver(long seed) {
    this(seed, DEFAULT_MEMORY);
  }

  /**
   * Creates a device.
   *
   * @param seed determines the order in which warps and blocks run
   * @param memoryBytes the memory that can be allocated
   */
  public PtxDriver(long seed, long memoryBytes) {
    this.memoryBytes = memoryBytes;
    this.memory = new DeviceMemory(memoryBytes);
    this.random = new SplittableRandom(seed);
  }

  /** Makes this a device that says that its kernels must not run for long. */
  public PtxDriver withWatchdog() {
    watchdog = true;
    return this;
  }

  /** What each kernel has done so far, by its name. */
  public synchronized Map<String, Work> work() {
    await();
    return Map.copyOf(work);
  }

  /** How often the kernels whose names begin in this way were launched. */
  public int launches(String prefix) {
    return launches.entrySet().stream().filter(kernel -> kernel.getKey().startsWith(prefix)).mapToInt(Map.Entry::getValue).sum();
  }

  /** Whether allocations fail although memory is reported as free, as if another process took it first. */
  public void refuseAllocations(boolean refuse) {
    refusing = refuse;
  }

  /** Number of allocations that have failed for this reason. */
  public int refusals() {
    return refusals.get();
  }

  /** How often the host has waited for a copy from or to the device. */
  public synchronized int copies() {
    return copies;
  }

  /** How often the host would have waited for the kernels of a real device, where fills and copies within the device do not wait. */
  public synchronized int waits() {
    return waits;
  }

  @Override
  public DeviceFacts facts() {
    return new DeviceFacts("PTX interpreter", memoryBytes, MULTIPROCESSORS, SHARED_BYTES, 90, watchdog);
  }

  /** The work of all streams runs in the order of the calls, which is one of the orders that a device may choose. */
  @Override
  public GpuDriver newStream() {
    return this;
  }

  @Override
  public synchronized long freeBytes() {
    return memory.free();
  }

  @Override
  public synchronized DeviceBuffer allocate(long bytes) {
    synchronise();
    if (refusing) {
      refusals.incrementAndGet();
      throw GpuException.outOfMemory(bytes + " bytes are needed");
    }
    return new DeviceBuffer(this, memory.allocate(bytes), bytes);
  }

  @Override
  public synchronized MappedBuffer allocateMapped(long bytes) {
    synchronise();
    MemorySegment host = Arena.ofAuto().allocate(bytes, Long.BYTES);
    return new MappedBuffer(host, memory.map(host));
  }

  @Override
  public synchronized long address(MappedBuffer buffer) {
    synchronise();
    return memory.map(buffer.memory());
  }

  @Override
  public synchronized void free(DeviceBuffer buffer) {
    await();
    memory.release(buffer.address());
  }

  @Override
  public synchronized void write(MemorySegment source, long address) {
    synchronise();
    copies++;
    memory.find(address, source.byteSize()).write((int) DeviceMemory.offset(address), source);
  }

  @Override
  public synchronized void read(long address, MemorySegment target) {
    synchronise();
    copies++;
    Allocation allocation = memory.find(address, target.byteSize());
    int at = (int) DeviceMemory.offset(address);
    long unwritten = allocation.firstUnwritten(at, target.byteSize());
    if (unwritten >= 0) {
      throw new GpuException(
          "a copy of " + target.byteSize() + " bytes reads what nobody has written: byte " + (unwritten - at) + " of the copy, byte "
              + unwritten
              + " of an allocation of " + allocation.bytes);
    }
    target.copyFrom(allocation.view(at, target.byteSize()));
  }

  @Override
  public synchronized void copy(long source, long target, long bytes) {
    awaitSuccess();
    memory.find(source, bytes)
        .copyTo(memory.find(target, bytes), (int) DeviceMemory.offset(source), (int) DeviceMemory.offset(target), Math.toIntExact(bytes));
  }

  @Override
  public synchronized void fill(long address, int value, long words) {
    awaitSuccess();
    memory.find(address, words * Integer.BYTES).fill((int) DeviceMemory.offset(address), Math.toIntExact(words), value);
  }

  @Override
  public KernelModule load(String ptx) {
    Map<String, Program> programs;
    try {
      programs = MODULES.computeIfAbsent(ptx, PtxParser::parse);
    } catch (IllegalArgumentException e) {
      throw new GpuException(String.valueOf(e.getMessage()), e);
    }
    return new Module(programs);
  }

  @Override
  public synchronized boolean busy() {
    if (last != null && !last.isDone()) {
      return true;
    }
    synchronise();
    return false;
  }

  @Override
  public synchronized void synchronise() {
    waits += launched ? 1 : 0;
    launched = false;
    awaitSuccess();
  }

  private void awaitSuccess() {
    await();
    if (failure != null) {
      throw failure;
    }
  }

  @Override
  public synchronized void close() {
    await();
    thread.shutdown();
  }

  private synchronized void await() {
    if (last == null) {
      return;
    }
    try {
      last.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new GpuException("interrupted while a kernel runs", e);
    } catch (ExecutionException e) {
      // The same trace as of a real device: of the caller; the cause says more.
      Throwable cause = e.getCause();
      while (cause instanceof ExecutionException before) {
        cause = before.getCause();
      }
      failure = new GpuException(String.valueOf(cause.getMessage()), cause);
    }
    last = null;
  }

  private synchronized void launch(Program program, int permittedBytes, Launch launch, KernelArguments arguments) {
    if (failure != null) {
      throw failure;
    }
    long bytes = arguments.structure().byteSize();
    if (bytes != program.parameterBytes()) {
      throw new GpuException("kernel " + program.name() + " expects " + program.parameterBytes() + " bytes of arguments, not " + bytes);
    }
    if (launch.blocks() < 1 || launch.threads() < 1 || launch.threads() > program.maxThreads() || launch.sharedBytes() > permittedBytes) {
      throw new GpuException("kernel " + program.name() + " cannot be started with " + launch);
    }
    if (launch.cooperative() && launch.blocks() > MULTIPROCESSORS * residentBlocks(launch.threads(), launch.sharedBytes())) {
      throw new GpuException("kernel " + program.name() + ": too many blocks to run at the same time: " + launch);
    }
    ParameterMemory parameters = new ParameterMemory(arguments.structure());
    SplittableRandom order = random.split();
    launched = true;
    launches.merge(program.name(), 1, Integer::sum);
    Future<?> before = last;
    last = thread.submit(() -> {
      if (before != null) {
        before.get();
      }
      // Only now is it known when the kernel before this one has ended.
      Grid grid = new Grid(program, launch, memory, parameters, order);
      try {
        grid.run();
      } finally {
        work.merge(program.name(), grid.counter().work(), Work::plus);
      }
      return null;
    });
  }

  private static int residentBlocks(int threads, int sharedBytes) {
    return Math.min(2 * MAX_THREADS / threads, sharedBytes == 0 ? Integer.MAX_VALUE : SHARED_BYTES / sharedBytes);
  }

  private final class Module implements KernelModule {
    private final Map<String, Program> programs;
    private final Map<String, Entry> entries = new ConcurrentHashMap<>();

    Module(Map<String, Program> programs) {
      this.programs = programs;
    }

    @Override
    public Kernel kernel(String name) {
      Program program = programs.get(name);
      if (program == null) {
        throw new GpuException("there is no kernel " + name + ", but " + programs.keySet());
      }
      return entries.computeIfAbsent(name, _ -> new Entry(program));
    }

    @Override
    public void close() {
      await();
    }
  }

  private final class Entry implements Kernel {
    private final Program program;
    private int permittedBytes = DEFAULT_SHARED_BYTES;

    Entry(Program program) {
      this.program = program;
    }

    @Override
    public String name() {
      return program.name();
    }

    @Override
    public Kernel in(GpuDriver stream) {
      return this;
    }

    @Override
    public void permitSharedBytes(int bytes) {
      if (bytes > SHARED_BYTES) {
        throw new GpuException("kernel " + program.name() + " gets no " + bytes + " bytes of shared memory");
      }
      permittedBytes = bytes;
    }

    @Override
    public void launch(Launch launch, KernelArguments arguments) {
      PtxDriver.this.launch(program, permittedBytes, launch, arguments);
    }
  }
}
