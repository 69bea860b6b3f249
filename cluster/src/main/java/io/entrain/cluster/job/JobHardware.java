package io.entrain.cluster.job;

import io.entrain.cluster.memory.HeapBudget;
import io.entrain.engine.simulation.Backend;
import io.entrain.job.JobContext;
import io.entrain.job.JobListener;
import io.entrain.job.OtherNodes;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What the jobs of a node may use.
 *
 * @param threads null: as many as are useful
 * @param gpus the number of GPUs of the node
 * @param gpuIds their numbers in the machine; empty: the first ones
 * @param gpusRequired whether a job must use all of them; otherwise it takes as few as its network needs, or else processors
 * @param heaps how the node and the process of a job share the memory
 */
public record JobHardware(@Nullable Integer threads, int gpus, List<Integer> gpuIds, boolean gpusRequired, HeapBudget heaps) {
  /** The GPUs of the node; empty if it has none, or if this installation does not support them. */
  public Optional<Backend> devices() {
    return gpus == 0
        ? Optional.empty()
        : Backend.named(System.getProperty(Backend.PROPERTY, Backend.GPU))
            .map(machine -> (gpuIds.isEmpty() ? machine : machine.restrictedTo(gpuIds)).using(gpus)).map(this::withinVisible);
  }

  /** A process can see fewer GPUs than a batch system counts, for example only one instance of MIG. */
  private Backend withinVisible(Backend wanted) {
    int visible = wanted.deviceNames().size();
    return gpusRequired || visible == 0 || visible >= gpus ? wanted : wanted.using(visible);
  }

  /** The context of a job on this hardware. */
  public JobContext context(JobContext.Trainer trainer, OtherNodes otherNodes, JobListener listener) {
    Integer wanted = gpus == 0 ? null : Integer.valueOf(gpusRequired ? gpus : 0);
    return new JobContext(threads, wanted, trainer, listener, 1, devices().orElse(null), otherNodes);
  }
}
