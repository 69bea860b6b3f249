package io.entrain.training.checkpoint;

import io.entrain.engine.learning.LearnedRows;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.simulation.LearnedState;
import io.entrain.files.DamagedFileException;
import io.entrain.files.DataFileException;
import io.entrain.network.NeuronRange;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Verifies one checkpoint, and copies the state of a range of neurons to a network. */
final class CheckpointReader {
  private final CheckpointDirectory directory;
  private final Manifest manifest;
  private final VisibilityTimeout timeout;

  /**
   * @param timeout how long to wait for files that are not visible yet
   */
  CheckpointReader(CheckpointDirectory directory, Manifest manifest, VisibilityTimeout timeout) {
    this.directory = directory;
    this.manifest = manifest;
    this.timeout = timeout;
  }

  /**
   * Checks that the checkpoint was saved with the present parameters.
   *
   * @throws DataFileException if it was not
   */
  void requireParameters(String parametersDigest) {
    refuse(compareParameters(parametersDigest));
  }

  /**
   * Checks that the checkpoint fits the network.
   *
   * @param present format of the network
   * @throws DataFileException if parameters, precision or number of neurons differ; the message lists all differences
   */
  void requireBelongsTo(String parametersDigest, LearnedFormat present) {
    LearnedFormat saved = manifest.format();
    List<String> differences = compareParameters(parametersDigest);
    compare(differences, "neurons", saved.neurons(), present.neurons());
    compare(differences, "the precision of weights", saved.weights(), present.weights());
    compare(differences, "the precision of P", saved.covariance(), present.covariance());
    refuse(differences);
  }

  /**
   * Checks that the network is still trained with the same synapses, stimulus and targets.
   *
   * @param present current digest
   * @throws DataFileException naming what has changed. A checkpoint without a digest is always accepted
   */
  void requireExperiment(ExperimentDigest present) {
    List<String> changed = new ArrayList<>();
    manifest.experiment().ifPresent(saved -> {
      requireSame(changed, "static synapses", "w0Index.h5 or w0Weights.h5", saved.staticSynapses(), present.staticSynapses());
      requireSame(changed, "plastic synapses", "wpIndexIn.h5", saved.plasticSynapses(), present.plasticSynapses());
      requireSame(changed, "stimulus", "X_stim.h5", saved.stimulus(), present.stimulus());
      requireSame(changed, "targets", "utarg.h5", saved.targets(), present.targets());
    });
    if (!changed.isEmpty()) {
      throw new DataFileException(
          directory.manifestFile(manifest.id()),
          "the checkpoint of loop " + manifest.loop() + " was trained with other data",
          "since then " + String.join("; ", changed) + "; undo the change, or start training again without a checkpoint");
    }
  }

  /** If a cluster initialised the directory, these files do not exist, and plugins generate their content when it is needed. */
  private void requireSame(List<String> changed, String what, String files, long saved, long present) {
    if (saved != present) {
      boolean generated = !Files.exists(directory.path().resolve("wpIndexIn.h5"));
      changed.add(generated ? "the plugin now generates other " + what : files + " was changed (" + what + ")");
    }
  }

  /**
   * Verifies the checksums of all files with data of a range of neurons.
   *
   * @throws DamagedFileException naming the first damaged file
   */
  void verify(NeuronRange range, CheckpointContent content) {
    manifest
        .files(content)
        .filter(file -> file.overlaps(range))
        .forEach(
            file -> {
              directory.await(file.name(), timeout);
              file.file().verify(directory.path());
            });
  }

  /**
   * Copies the state of a range of neurons to {@code state}, which is not modified if the checkpoint does not fit. Call {@link #verify}
   * first.
   *
   * @throws DataFileException if a neuron has another number of plastic inputs
   */
  void restore(NeuronRange range, CheckpointContent content, LearnedState state) {
    requireSameInDegrees(range, content, state);
    copy(manifest.weights(), CheckpointWriter.WEIGHTS, range, state.weights());
    if (content == CheckpointContent.EVERYTHING) {
      copy(manifest.covariance(), CheckpointWriter.COVARIANCE, range, state.gainState());
      // The parameters tell whether weights have bounds, so the checkpoint has this table if the network needs it.
      if (IntStream.range(range.from(), range.to()).anyMatch(neuron -> state.bounds().length(neuron) > 0)) {
        visit(manifest.weights(), CheckpointWriter.BOUNDS, range, (file, neuron) -> {
          if (file.length(neuron) != state.bounds().length(neuron)) {
            throw new DamagedFileException(
                file.path(), "has " + file.length(neuron) + " numbers for the bounds of neuron " + (neuron + 1),
                "must have " + state.bounds().length(neuron));
          }
        });
        copy(manifest.weights(), CheckpointWriter.BOUNDS, range, state.bounds());
      }
    }
  }

  private void copy(List<NeuronFile> files, String table, NeuronRange range, LearnedRows target) {
    RowBuffer buffer = new RowBuffer(target.precision());
    visit(files, table, range, (file, neuron) -> {
      RealArray row = buffer.of((int) file.length(neuron));
      file.read(neuron, row);
      target.set(neuron, row, 0, row.length());
    });
  }

  private void requireSameInDegrees(NeuronRange range, CheckpointContent content, LearnedState state) {
    visit(manifest.weights(), CheckpointWriter.WEIGHTS, range, (file, neuron) -> {
      List<String> differences = new ArrayList<>();
      compare(differences, "plastic inputs of neuron " + (neuron + 1), file.length(neuron), (long) state.inDegree(neuron));
      refuse(differences);
    });
    if (content == CheckpointContent.EVERYTHING && state.storesCovariance()) {
      visit(manifest.covariance(), CheckpointWriter.COVARIANCE, range, (file, neuron) -> {
        long expected = state.inDegree(neuron) * (state.inDegree(neuron) + 1L) / 2;
        if (file.length(neuron) != expected) {
          throw new DamagedFileException(
              file.path(), "has " + file.length(neuron) + " numbers of P of neuron " + (neuron + 1), "must have " + expected);
        }
      });
    }
  }

  /** Called for each neuron, with the open file that contains its data. */
  private interface Visitor {
    void visit(LearnedFile file, int neuron);
  }

  /** Visits every neuron of a range. Reads only files that overlap the range. */
  private void visit(List<NeuronFile> files, String table, NeuronRange range, Visitor visitor) {
    int visited = 0;
    for (NeuronFile listed : files) {
      if (listed.overlaps(range)) {
        try (LearnedFile file = LearnedFile.open(directory.path().resolve(listed.name()), table)) {
          int end = Math.min(range.to(), file.neurons().to());
          for (int neuron = Math.max(range.from(), file.neurons().from()); neuron < end; neuron++) {
            visitor.visit(file, neuron);
            visited++;
          }
        }
      }
    }
    if (visited != range.size()) {
      throw new DamagedFileException(
          directory.manifestFile(manifest.id()),
          "its files of " + table + " contain " + visited + " of the neurons " + (range.from() + 1) + " to " + range.to(),
          "must contain each of them once");
    }
  }

  private List<String> compareParameters(String parametersDigest) {
    List<String> differences = new ArrayList<>();
    if (!manifest.parametersDigest().equals(parametersDigest)) {
      differences
          .add("the parameters have changed (digest " + manifest.parametersDigest() + " in the checkpoint, " + parametersDigest + " now)");
    }
    return differences;
  }

  private void refuse(List<String> differences) {
    if (!differences.isEmpty()) {
      throw new DataFileException(
          directory.manifestFile(manifest.id()),
          "the checkpoint of loop " + manifest.loop() + " does not belong to this network",
          String.join("; ", differences));
    }
  }

  private static void compare(List<String> differences, String what, Object saved, Object present) {
    if (!saved.equals(present)) {
      differences.add(what + ": " + saved + " in the checkpoint, " + present + " in the network");
    }
  }
}
