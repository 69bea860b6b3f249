package io.entrain.job;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.config.ConfigException;
import io.entrain.files.Json;
import io.entrain.result.provenance.Provenance;
import io.entrain.result.provenance.ProvenanceFile;
import io.entrain.result.provenance.StoredNetwork;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.checkpoint.RestorePoint;
import io.entrain.training.experiment.ExperimentDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

  /** Refuses the checkpoint that a failed fit has selected, or a failed embedding has ended with, unless the user asks for a checkpoint. */
  static void requireUsable(Path directory, @Nullable RestorePoint requested) {
    if (requested == null && hasFailed(directory.resolve(ProvenanceFile.FIT_SUMMARY))) {
      chosen(StoredNetwork.in(directory).directory(), null).ifPresent(selected -> {
        throw new ConfigException(
            ("%s: its fit has failed, because the network explains much less than the baseline; fit again in a new directory. To use it "
                + "all the same, name a checkpoint with `restore`: latest, or loop %s, which the fit has scored")
                .formatted(directory, selected.text()));
      });
    }
    if (requested == null && EmbedJob.hasFailed(directory)) {
      throw new ConfigException(
          directory + ": its embedding has failed, because the network explains nothing of the recorded rates. To use it all the same, "
              + "name a checkpoint with `restore`: latest");
    }
  }

  private static boolean hasFailed(Path summary) {
    try {
      return Json.readExact(Files.readString(summary), JsonNode.class).path("warnings").findValuesAsText("kind").contains("failed_fit");
    } catch (IOException | IllegalArgumentException _) {
      return false; // no fit is complete
    }
  }

  /** As {@link #chosen}, and otherwise the newest. */
  public static RestorePoint chosenOrLatest(ExperimentDirectory directory, @Nullable RestorePoint requested) {
    return chosen(directory, requested).orElseGet(RestorePoint.Latest::new);
  }

  public static CheckpointStore store(ExperimentDirectory directory) {
    return new CheckpointStore(directory.path(), directory.loaded().experiment().digest());
  }
}
