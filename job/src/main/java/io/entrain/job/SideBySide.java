package io.entrain.job;

import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.NetworkMemory;
import io.entrain.engine.simulation.NetworkSize;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** How many networks of a job run at the same time, each with one thread. Networks that are divided among several GPUs take turns. */
public final class SideBySide {
  /** The threads of a job that has not been given a number, if they mostly wait for a GPU. */
  private static final int THREADS_FOR_GPU = 64;

  /** Networks that have ended keep their memory for a while, and trials need some, too. */
  private static final int MEMORY_FACTOR = 2;

  private SideBySide() {}

  /**
   * The threads for networks that need little besides their simulation.
   *
   * @param sizes the sizes of the networks; computed only if there is a GPU
   */
  public static int networks(JobContext context, int count, Supplier<Stream<NetworkSize>> sizes) {
    Backend gpu = sharedGpu(context).orElse(null);
    NetworkSize largest = gpu == null ? null : sizes.get().max(Comparator.comparingLong(gpu::minDeviceBytes)).orElse(null);
    if (gpu == null || largest == null) {
      return context.insistsOnGpus() ? 1 : context.parallelism();
    }
    int threads = context.threads() == null ? Math.max(context.parallelism(), Math.min(count, THREADS_FOR_GPU)) : context.parallelism();
    int fitting = Math.min(threads, room(gpu, gpu.deviceMemory(largest, 1).map(NetworkMemory::total).orElse(0L)));
    if (context.insistsOnGpus()) {
      return fitting;
    }
    Workload all = Workload.of(largest, Integer.MAX_VALUE, context.sharedBy(fitting));
    boolean usesGpu = gpu.unsupported(largest.config()).or(() -> all.reasonForProcessors(gpu)).isEmpty();
    return usesGpu ? Math.max(fitting, context.parallelism()) : context.parallelism();
  }

  /** The number of fits, each of which needs so many bytes of the heap, and is assumed to need no more of a GPU. */
  public static int fits(JobContext context, long bytes) {
    int onHost = Math.clamp(Runtime.getRuntime().maxMemory() / bytes, 1, context.parallelism());
    return context.insistsOnGpus() ? Math.min(onHost, sharedGpu(context).map(gpu -> room(gpu, bytes)).orElse(1)) : onHost;
  }

  private static Optional<Backend> sharedGpu(JobContext context) {
    Integer gpus = context.gpus();
    if (gpus == null || gpus > 1) {
      return Optional.empty();
    }
    return HardwareChoice.offered(context).map(all -> all.using(1)).filter(gpu -> gpu.unavailable().isEmpty());
  }

  private static int room(Backend gpu, long bytes) {
    return Math.clamp(gpu.deviceBytes() / Math.max(1, MEMORY_FACTOR * bytes), 1, Integer.MAX_VALUE);
  }
}
