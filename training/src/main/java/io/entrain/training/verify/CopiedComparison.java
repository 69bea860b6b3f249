package io.entrain.training.verify;

import io.entrain.network.SynapseTable;
import io.entrain.training.checkpoint.CheckpointLocation;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.checkpoint.RestorePoint;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.readout.ReadoutFile;
import io.entrain.training.readout.ReadoutWeights;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Compares two networks with the weights of teachers bit for bit. They have no checkpoints. */
public final class CopiedComparison {
  private CopiedComparison() {}

  /** What differs, one line each. Empty unless both places are the directories of such networks. */
  public static Optional<List<String>> differences(CheckpointLocation first, CheckpointLocation second) {
    return open(first).flatMap(a -> open(second).map(b -> differences(a, b)));
  }

  private static Optional<ExperimentDirectory> open(CheckpointLocation location) {
    return location instanceof CheckpointLocation.InDirectory(Path path, RestorePoint.Latest _)
        && new CheckpointStore(path, "").highestLoop().isEmpty() // checkpoints are compared whatever their parameter file is like
            ? ExperimentDirectory.ifInitialised(path)
                .filter(each -> each.loaded().experiment().dynamics().learning().rule().hasCopiedWeights())
            : Optional.empty();
  }

  private static List<String> differences(ExperimentDirectory first, ExperimentDirectory second) {
    SynapseTable a = Experiment.read(first).model().plasticSynapses();
    SynapseTable b = Experiment.read(second).model().plasticSynapses();
    List<String> lines = new ArrayList<>();
    if (!Arrays.equals(a.offsets(), b.offsets()) || !Arrays.equals(a.partners(), b.partners())) {
      lines.add("synapses: they connect other neurons");
    } else if (a.weights().segment().mismatch(b.weights().segment()) >= 0) {
      lines.add("weights: they differ");
    }
    if (!Arrays.deepEquals(readout(first), readout(second))) {
      lines.add("readouts: they differ");
    }
    return lines;
  }

  /** The weights and constants of a task's readout. A decoder is no part of its network. */
  private static Object[] readout(ExperimentDirectory directory) {
    return ReadoutFile.read(directory.files()).map(file -> file.readout().weights()).orElse(null) instanceof ReadoutWeights.Traces traces
        ? new Object[] {traces.weights(), traces.constants()}
        : new Object[0];
  }
}
