package io.entrain.experiment;

import io.entrain.files.DataFileException;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.input.TrialCurrents;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;

/** The file with the {@link TrialCurrents} of a network. Networks without such currents do not have it. */
final class TrialCurrentsFile {
  private static final String GROUP = "group";
  private static final String LOADINGS = "loadings";
  private static final String PRIVATE = "private";

  private TrialCurrentsFile() {}

  static void write(ExperimentFiles files, TrialCurrents currents) {
    new Hdf5Writer(FileHeader.current(files.config().digest())).ints(GROUP, currents.groups()).array(LOADINGS, currents.loadings())
        .doubles(PRIVATE, currents.privateDeviations()).write(files.path(ExperimentFiles.TRIAL_CURRENTS));
  }

  /** Reads and checks the file, if it exists. */
  static Optional<TrialCurrents> read(ExperimentFiles files) {
    Path path = files.path(ExperimentFiles.TRIAL_CURRENTS);
    if (!Files.exists(path)) {
      return Optional.empty();
    }
    int neurons = files.config().population().neurons();
    try (Hdf5File file = ExperimentFiles.open(path, files.config().digest())) {
      long[] shape = file.shape(LOADINGS);
      double[][] loadings = file.array(double[][].class, LOADINGS, neurons, shape.length == 2 ? shape[1] : 1);
      double[] deviations = file.array(double[].class, PRIVATE, neurons);
      if (!Stream.concat(Arrays.stream(loadings), Stream.of(deviations)).flatMapToDouble(Arrays::stream).allMatch(Double::isFinite)) {
        throw new DataFileException(path, "datasets " + LOADINGS + " and " + PRIVATE, "must contain only finite numbers");
      }
      return Optional.of(new TrialCurrents(file.array(int[].class, GROUP, neurons), loadings, deviations));
    }
  }
}
