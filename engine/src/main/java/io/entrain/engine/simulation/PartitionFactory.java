package io.entrain.engine.simulation;

import io.entrain.engine.synapse.TraceUpdater;
import io.entrain.network.NeuronRange;

/**
 * Creates the partitions of one network. The parameter {@code index} is the number of a partition in this process, from 0; if a backend has
 * several devices, it determines the device.
 */
public interface PartitionFactory {
  /** Creates a partition with initial covariances P. */
  TrainablePartition forTraining(NeuronRange range, int index);

  /** Creates a partition for trials without learning. Such partitions of the same range may share their weights. */
  Partition withoutLearning(NeuronRange range, int index);

  /** Creates the updater of the spike traces of neurons that no partition of this process simulates. */
  TraceUpdater traceUpdater(NeuronRange range);
}
