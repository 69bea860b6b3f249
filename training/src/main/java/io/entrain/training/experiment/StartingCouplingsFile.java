package io.entrain.training.experiment;

import io.entrain.files.DataFileException;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import java.nio.file.Files;
import java.util.Objects;
import java.util.Optional;

/**
 * The plastic weights and their penalty with which a calibration began, if it has corrected them for stimulations. Variants of the network
 * begin with these, so that they are corrected once, too.
 */
public final class StartingCouplingsFile {
  static final String NAME = "wpUncorrected.h5";
  private static final String WEIGHTS = "wpWeightIn";

  private StartingCouplingsFile() {}

  /** {@code draft}: has a penalty, and the synapses of the network that these files are for. */
  public static void write(ExperimentFiles files, Experiment draft) {
    ChangePenaltyFile.add(new Hdf5Writer(files.header).compressed(), Objects.requireNonNull(draft.model().changePenalty()))
        .doubles(WEIGHTS, draft.model().plasticSynapses().copyOfWeights()).write(files.path(NAME));
  }

  /**
   * The experiment of these files with those weights and that penalty; empty if they are not stored.
   *
   * @throws DataFileException if the file is damaged
   */
  public static Optional<Experiment> read(ExperimentFiles files, Experiment calibrated) {
    if (!Files.exists(files.path(NAME))) {
      return Optional.empty();
    }
    try (Hdf5File file = Hdf5File.open(files.path(NAME))) {
      double[] weights = file.doubles(WEIGHTS);
      if (weights.length != calibrated.model().plasticSynapses().synapses()) {
        throw new DataFileException(file.path(), "dataset " + WEIGHTS, "must have a weight for each plastic synapse; fit again");
      }
      return Optional.of(
          calibrated.withPlasticSynapses(calibrated.model().plasticSynapses().withWeights(weights))
              .with(ChangePenaltyFile.read(file, calibrated.model().neurons())));
    }
  }
}
