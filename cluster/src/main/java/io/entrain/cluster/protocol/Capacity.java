package io.entrain.cluster.protocol;

/**
 * The hardware with which a node simulates.
 *
 * @param threads number of threads that simulate if there are no GPUs
 * @param usedGpus number of GPUs that simulate; if there are any, they simulate all neurons of the node
 * @param threadsPerGpu number of threads that are about as fast as one GPU
 * @param gpuBytes memory of the smallest of these GPUs; 0: not known
 * @param gpusRequired whether the node refuses networks that its GPUs cannot simulate
 */
public record Capacity(int threads, int usedGpus, int threadsPerGpu, long gpuBytes, boolean gpusRequired) {
  /** A node without GPUs. */
  public static Capacity ofThreads(int threads) {
    return new Capacity(threads, 0, 1, 0, false);
  }

  /** Whether GPUs simulate the part of the node. {@code possible}: whether GPUs can simulate the network. */
  public boolean useGpus(boolean possible) {
    return possible && usedGpus > 0;
  }

  /** Speed of the node as a number of threads. {@code gpusPossible}: whether GPUs can simulate the network. */
  public long speed(boolean gpusPossible) {
    return useGpus(gpusPossible) ? (long) usedGpus * threadsPerGpu : threads;
  }
}
