package io.entrain.cluster.protocol;

import java.time.Instant;
import java.util.List;

/**
 * The process of a node and the machine on which it runs.
 *
 * @param heapBytes maximum heap size
 * @param gpus names of the GPUs that the node may use
 */
public record NodeProcess(int cores, long heapBytes, List<String> gpus, String version, long processId, Instant started) {
  NodeProcess withHeap(long bytes) {
    return new NodeProcess(cores, bytes, gpus, version, processId, started);
  }
}
