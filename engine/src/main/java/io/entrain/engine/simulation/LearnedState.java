package io.entrain.engine.simulation;

import io.entrain.engine.learning.LearnedRows;
import io.entrain.network.NeuronRange;
import java.util.List;
import java.util.function.Function;

/**
 * What a network, or a range of its neurons, has learned. This is the content of a checkpoint: together with the loop number, it is all
 * that a training run needs to continue with identical results.
 *
 * @param storesCovariance whether the gain state consists of covariances P; otherwise, of spike traces
 * @param weights plastic weights of each neuron; those from feed-forward neurons come first
 * @param gainState what recursive least squares keeps of earlier updates, see {@link io.entrain.engine.learning.GainState}
 * @param bounds what neurons with bounded weights keep besides them: the weights before they are limited, then a multiplier for each. Set
 *     them after the weights
 */
public record LearnedState(int neurons, boolean storesCovariance, LearnedRows weights, LearnedRows gainState, LearnedRows bounds) {
  /** What a network has learned that is divided into these partitions, in ascending order of neuron. */
  static LearnedState join(int neurons, List<Partition> partitions) {
    List<NeuronRange> ranges = partitions.stream().map(Partition::range).toList();
    List<LearnedState> parts = partitions.stream().map(Partition::learned).toList();
    Function<Function<LearnedState, LearnedRows>, LearnedRows> joined = kind -> new JoinedRows(ranges, parts.stream().map(kind).toList());
    return new LearnedState(
        neurons,
        parts.getFirst().storesCovariance,
        joined.apply(LearnedState::weights),
        joined.apply(LearnedState::gainState),
        joined.apply(LearnedState::bounds));
  }

  /** Number of plastic inputs of a neuron, including those from feed-forward neurons. */
  public int inDegree(int neuron) {
    return weights.length(neuron);
  }

  /** Allocates a copy, which is empty until {@link #copyTo}. It can be read while the network continues to learn. */
  public LearnedState allocateCopy() {
    return new LearnedState(neurons, storesCovariance, weights.allocateCopy(), gainState.allocateCopy(), bounds.allocateCopy());
  }

  /** Copies this state to a copy that {@link #allocateCopy} returned. Must be called between loops. */
  public void copyTo(LearnedState blank) {
    weights.copyTo(blank.weights);
    gainState.copyTo(blank.gainState);
    bounds.copyTo(blank.bounds);
  }
}
