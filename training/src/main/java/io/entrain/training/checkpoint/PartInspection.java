package io.entrain.training.checkpoint;

import io.entrain.files.DataFileException;
import io.entrain.network.Coverage;
import io.entrain.network.NeuronRange;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Checks the parts of a checkpoint before it is published: their files must be on disk, belong to this checkpoint and contain every neuron
 * once.
 */
final class PartInspection {
  private final CheckpointDirectory directory;
  private final CheckpointId id;
  private final String parametersDigest;
  private final VisibilityTimeout timeout;
  private final List<NeuronFile> weights = new ArrayList<>();
  private final List<NeuronFile> covariance = new ArrayList<>();

  private PartInspection(CheckpointDirectory directory, CheckpointId id, String parametersDigest, VisibilityTimeout timeout) {
    this.directory = directory;
    this.id = id;
    this.parametersDigest = parametersDigest;
    this.timeout = timeout;
  }

  /**
   * Checks all parts.
   *
   * @param timeout how long to wait for files of other processes
   * @throws DataFileException if a part is missing, damaged or belongs to another checkpoint, or if a neuron is in no part or in several
   */
  static PartInspection of(
      CheckpointDirectory directory,
      CheckpointId id,
      List<CheckpointPart> parts,
      int neurons,
      String parametersDigest,
      VisibilityTimeout timeout) {
    PartInspection inspection = new PartInspection(directory, id, parametersDigest, timeout);
    inspection.requireEachOnce("parts", parts.stream().map(CheckpointPart::neurons).toList(), neurons);
    for (CheckpointPart part : parts) {
      part.weights().forEach(file -> inspection.weights.add(inspection.inspect(file, CheckpointWriter.WEIGHTS)));
      part.covariance().forEach(file -> inspection.covariance.add(inspection.inspect(file, CheckpointWriter.COVARIANCE)));
    }
    inspection.requireEachOnce("files of weights", ranges(inspection.weights), neurons);
    inspection.requireEachOnce("files of P", ranges(inspection.covariance), neurons);
    return inspection;
  }

  /** The files of the weights, in ascending order of neurons. */
  List<NeuronFile> weights() {
    return ascending(weights);
  }

  /** The files of P, in ascending order of neurons. */
  List<NeuronFile> covariance() {
    return ascending(covariance);
  }

  private NeuronFile inspect(StoredFile file, String table) {
    Path path = directory.path().resolve(file.name());
    if (!CheckpointNames.dataOf(file.name()).equals(Optional.of(id))) {
      throw new DataFileException(path, "belongs to another checkpoint", "must be of loop " + id.loop() + ", epoch " + id.epoch());
    }
    directory.await(file.name(), timeout);
    file.requireSize(directory.path());
    try (LearnedFile open = LearnedFile.open(path, table)) {
      if (open.loop() != id.loop() || !open.parametersDigest().equals(parametersDigest)) {
        throw new DataFileException(
            path,
            "has loop " + open.loop() + " and the parameters digest " + open.parametersDigest(),
            "must have loop " + id.loop() + " and the parameters digest " + parametersDigest);
      }
      return new NeuronFile(file, open.neurons());
    }
  }

  private void requireEachOnce(String what, List<NeuronRange> ranges, int neurons) {
    Coverage.findGapOrOverlap(ranges, neurons)
        .ifPresent(
            flaw -> {
              throw new DataFileException(
                  directory.manifestFile(id), "the " + what + " do not match the network: " + flaw, "each neuron must be in exactly one");
            });
  }

  private static List<NeuronRange> ranges(List<NeuronFile> files) {
    return files.stream().map(NeuronFile::neurons).toList();
  }

  private static List<NeuronFile> ascending(List<NeuronFile> files) {
    return files.stream().sorted(Comparator.comparingInt(file -> file.neurons().from())).toList();
  }
}
