package io.entrain.cluster.protocol;

/**
 * How a node shares its memory with the process of a job.
 *
 * @param jobHeapBytes the heap of that process
 * @param heapBesideJobBytes the heap that the node may use while that process runs
 * @param maxHeapBytes the largest heap that the node could be started with on its machine
 */
public record NodeMemory(long jobHeapBytes, long heapBesideJobBytes, long maxHeapBytes) {}
