package io.entrain.cluster.memory;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.OperatingSystemMXBean;
import io.entrain.cluster.protocol.NodeMemory;
import java.lang.management.ManagementFactory;
import java.util.Optional;

/**
 * Divides the memory of a machine or a container between the heap of a node and that of its job. If they exceeded it together, the
 * operating system might end the node with the job. Without a job, the node may use its whole heap.
 *
 * @param percent the part of the memory that both heaps may take together
 * @param reserved whether the node keeps its whole heap beside a job, because it was given with {@code -Xmx}
 * @param configuredJobBytes the setting {@code job-heap}; 0: none
 */
public record HeapBudget(long memoryBytes, int percent, long nodeHeapBytes, boolean reserved, long configuredJobBytes) {
  /** The JVM rounds the size of its heap up. */
  private static final long ROUNDING_BYTES = 64L << 20;
  private static final long MIN_JOB_BYTES = 256L << 20;

  /** The budget of this process. */
  public static HeapBudget ofThisProcess(int percent, long configuredJobBytes) {
    long memory = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    return new HeapBudget(
        hasOption("-XX:MaxRAM=") ? option("MaxRAM") : memory, percent, option("MaxHeapSize"),
        hasOption("-Xmx") || hasOption("-XX:MaxHeapSize="), configuredJobBytes);
  }

  private static boolean hasOption(String prefix) {
    return ManagementFactory.getRuntimeMXBean().getInputArguments().stream().anyMatch(option -> option.startsWith(prefix));
  }

  private static long option(String name) {
    return Long.parseLong(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class).getVMOption(name).getValue());
  }

  private long budgetBytes() {
    return memoryBytes * percent / 100;
  }

  /** The heap of a job. By default it is that of the node, but at most half of the budget, or what a reserved heap leaves of it. */
  public long jobHeapBytes() {
    if (configuredJobBytes > 0) {
      return configuredJobBytes;
    }
    long left = Math.max(MIN_JOB_BYTES, reserved ? budgetBytes() - nodeHeapBytes : budgetBytes() / 2);
    return left + ROUNDING_BYTES >= nodeHeapBytes ? nodeHeapBytes : left;
  }

  /** The heap that the node may use while a job runs. */
  public long besideJobBytes() {
    return reserved ? nodeHeapBytes : Math.min(nodeHeapBytes, Math.max(NeuronMemory.BASE, budgetBytes() - jobHeapBytes()));
  }

  /** What the leading node must know of this budget. */
  public NodeMemory describe() {
    return new NodeMemory(jobHeapBytes(), besideJobBytes(), budgetBytes());
  }

  /** A warning if the two heaps do not fit into the memory. */
  public Optional<String> warning() {
    String message = "the heaps of this node (%d MiB) and of its jobs (%d MiB) exceed the memory of %d MiB, so a large job may end the "
        .formatted(besideJobBytes() >> 20, jobHeapBytes() >> 20, memoryBytes >> 20) + "node; lower -Xmx or entrain.node.job-heap";
    return Optional.of(message).filter(_ -> besideJobBytes() + jobHeapBytes() > memoryBytes);
  }

  /**
   * Says how a job that has run out of memory on this node can get more, within the budget.
   *
   * @param neededBytes the least heap that it needs; 0: not known, so that the advice is the largest possible heap
   */
  public String jobAdvice(String node, long neededBytes) {
    long most = budgetBytes() - (reserved ? nodeHeapBytes : Math.max(NeuronMemory.BASE, budgetBytes() / 8));
    if (most < Math.max(neededBytes, jobHeapBytes() + ROUNDING_BYTES)) {
      return "the memory of %s (%d MiB) allows no job-heap that suffices%s; use a machine with more memory, or a smaller network"
          .formatted(node, memoryBytes >> 20, reserved ? " beside the -Xmx of the node" : "");
    }
    long advised = neededBytes == 0 ? most : Math.min(most, 2 * Math.max(neededBytes, jobHeapBytes()));
    return "start %s with a larger job-heap: ENTRAIN_JAVA_OPTS=-Dentrain.node.job-heap=%dM".formatted(node, advised >> 20);
  }
}
