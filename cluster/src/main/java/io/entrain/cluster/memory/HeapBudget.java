package io.entrain.cluster.memory;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.Optional;

/**
 * Divides the memory of a machine or a container between the heap of a node and that of its job. If they exceeded it together, the
 * operating system might end the node with the job.
 */
public record HeapBudget(long memoryBytes, long nodeHeapBytes) {
  /** The part of the memory that both heaps may take. The script {@code entrain} gives a node half of it. */
  private static final double HEAP_FRACTION = 0.8;

  /** The JVM rounds the size of its heap up. */
  private static final long ROUNDING_BYTES = 64L << 20;

  private static final long MIN_JOB_BYTES = 256L << 20;

  /** The budget of this process. */
  public static HeapBudget ofThisProcess() {
    return new HeapBudget(
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize(),
        Long.parseLong(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class).getVMOption("MaxHeapSize").getValue()));
  }

  /**
   * The heap of a job; 0: the same as that of the node.
   *
   * @param configured 0: as much as the node has, or else what the node leaves
   */
  public long jobHeapBytes(long configured) {
    long left = Math.max(MIN_JOB_BYTES, (long) (HEAP_FRACTION * memoryBytes) - nodeHeapBytes);
    return configured > 0 || left + ROUNDING_BYTES >= nodeHeapBytes ? configured : left;
  }

  /** A warning if the two heaps do not fit into the memory. {@code configured}: as for {@link #jobHeapBytes}. */
  public Optional<String> warning(long configured) {
    long job = jobHeapBytes(configured) == 0 ? nodeHeapBytes : jobHeapBytes(configured);
    String message = "the heaps of this node (%d MiB) and of its jobs (%d MiB) exceed the memory of %d MiB, so a large job may end the "
        .formatted(nodeHeapBytes >> 20, job >> 20, memoryBytes >> 20) + "node; lower -Xmx or entrain.node.job-heap";
    return Optional.of(message).filter(_ -> nodeHeapBytes + job > memoryBytes);
  }
}
