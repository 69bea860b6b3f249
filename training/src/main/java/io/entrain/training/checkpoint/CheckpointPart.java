package io.entrain.training.checkpoint;

import io.entrain.network.NeuronRange;
import java.util.List;

/**
 * The files that one process wrote for the neurons {@code fromNeuron .. toNeuron-1}, after a training loop or after the initial pass.
 *
 * @param activity files with the measurements of the initial pass; empty after a training loop
 */
public record CheckpointPart(
    int fromNeuron, int toNeuron, List<StoredFile> weights, List<StoredFile> covariance, List<StoredFile> activity) {
  public CheckpointPart {
    weights = List.copyOf(weights);
    covariance = List.copyOf(covariance);
    activity = List.copyOf(activity);
  }

  /** The part of a checkpoint after a training loop. */
  public static CheckpointPart ofLoop(NeuronRange range, List<StoredFile> weights, List<StoredFile> covariance) {
    return new CheckpointPart(range.from(), range.to(), weights, covariance, List.of());
  }

  /** The measurements of the initial pass. */
  public static CheckpointPart ofInitialPass(NeuronRange range, StoredFile activity) {
    return new CheckpointPart(range.from(), range.to(), List.of(), List.of(), List.of(activity));
  }

  public NeuronRange neurons() {
    return new NeuronRange(fromNeuron, toNeuron);
  }
}
