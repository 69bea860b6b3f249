package io.entrain.job;

import io.entrain.checkpoint.CheckpointStore;
import io.entrain.checkpoint.RestorePoint;
import io.entrain.experiment.ExperimentDirectory;
import io.entrain.provenance.Provenance;
import io.entrain.provenance.ProvenanceFile;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Chooses the checkpoint that a job uses. */
public final class Checkpoints {
  private Checkpoints() {}

  /** The checkpoint that is asked for; without one, the one that a fit has selected, unless the network was trained since. */
  static Optional<RestorePoint> chosen(ExperimentDirectory directory, @Nullable RestorePoint requested) {
    return Optional.ofNullable(requested).or(
        () -> ProvenanceFile.stored(directory.path()).map(Provenance::selection)
            .filter(selection -> selection.appliesTo(store(directory).list())).map(selection -> new RestorePoint.Loop(selection.loop())));
  }

  /** As {@link #chosen}, and otherwise the newest. */
  public static RestorePoint chosenOrLatest(ExperimentDirectory directory, @Nullable RestorePoint requested) {
    return chosen(directory, requested).orElseGet(RestorePoint.Latest::new);
  }

  public static CheckpointStore store(ExperimentDirectory directory) {
    return new CheckpointStore(directory.path(), directory.loaded().experiment().digest());
  }
}
