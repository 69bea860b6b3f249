package io.entrain.training.checkpoint;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The metadata of a checkpoint: the content of {@code ckpt100.json} or {@code ckpt100-r7.json}.
 *
 * @param effectiveEpoch epoch that determines the order of checkpoints: the epoch itself; for epoch 0, the highest that was in the
 *     directory when the writer started
 * @param sequence increases with each checkpoint that is saved in the directory; so the newest one is known even after a restart from an
 *     earlier loop
 * @param experiment digest of synapses, stimulus and targets; empty if its writer did not know it
 */
record Manifest(
    long epoch,
    long effectiveEpoch,
    long sequence,
    Checkpoint checkpoint,
    String parametersDigest,
    Optional<ExperimentDigest> experiment,
    LearnedFormat format,
    Files files) {
  /** The data files of a checkpoint, in ascending order of neurons. */
  record Files(List<NeuronFile> weights, List<NeuronFile> covariance) {
    Files {
      weights = List.copyOf(weights);
      covariance = List.copyOf(covariance);
    }

    Stream<NeuronFile> all() {
      return Stream.concat(weights.stream(), covariance.stream());
    }
  }

  /**
   * The epoch comes first: if a suspended writer continues after it was replaced, its checkpoints do not count as newer than those of its
   * successor.
   */
  static final Comparator<Manifest> NEWEST_FIRST =
      Comparator.comparingLong(Manifest::effectiveEpoch)
          .thenComparingLong(Manifest::sequence)
          .thenComparingLong(Manifest::epoch)
          .reversed();

  CheckpointId id() {
    return new CheckpointId(loop(), epoch);
  }

  int loop() {
    return checkpoint.loop();
  }

  List<NeuronFile> weights() {
    return files.weights();
  }

  List<NeuronFile> covariance() {
    return files.covariance();
  }

  /** The files that contain the requested part of the checkpoint. */
  Stream<NeuronFile> files(CheckpointContent content) {
    return switch (content) {
      case WEIGHTS -> weights().stream();
      case EVERYTHING -> files.all();
    };
  }
}
