package io.entrain.job;

import io.entrain.training.RemoteTrials;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** What a job can leave to the other nodes of a cluster, besides training. None of this changes its result. */
public interface OtherNodes {
  /** For a job that runs in one process. */
  OtherNodes NONE = new OtherNodes() {
    @Override
    public boolean isCluster() {
      return false;
    }
  };

  /** Whether a cluster runs the job. It may use several processes, and it repeats work that has found a directory locked. */
  default boolean isCluster() {
    return true;
  }

  /**
   * The shards that simulate the trials of the network in a data directory; null if it fits into this process.
   *
   * @param fitsDevice whether it fits into one of the GPUs that are to simulate it, if there are any
   */
  default @Nullable RemoteTrials shardsFor(Path directory, boolean fitsDevice) {
    return null;
  }

  /** Whether to {@link #distribute} the next step of the job, which one thread would do in about this time. */
  default boolean isWorthDividing(double seconds) {
    return false;
  }

  /** Whether a process on another node has begun the job, so that this one starts with its tasks. */
  default boolean haveBegunJob() {
    return false;
  }

  /**
   * Runs tasks together with the other nodes. This returns in one process only, which must run the tasks that are still not complete and
   * collect the results. For a step of a job, that is the calling one. Without other nodes, it returns at once.
   *
   * @throws java.util.concurrent.CancellationException if the job was stopped, or goes on without this process
   */
  default void distribute(JobTasks tasks) {}

  /** Tells users how to give this process more memory. {@code neededBytes}: a heap that should suffice, with a margin. */
  default String memoryAdvice(long neededBytes) {
    return "set a higher limit, for example ENTRAIN_JAVA_OPTS=-Xmx" + Math.ceilDiv(neededBytes, 1L << 30) + "g";
  }

  /** The message for work that does not fit into the heap of this process. {@code estimatedBytes}: what it needs; 0: not known. */
  default String outOfMemory(long estimatedBytes) {
    long heap = Runtime.getRuntime().maxMemory();
    return "out of memory: the heap is limited to " + (heap >> 20) + " MiB; " + memoryAdvice(2 * Math.max(estimatedBytes, heap));
  }
}
