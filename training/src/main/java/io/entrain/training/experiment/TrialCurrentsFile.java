package io.entrain.training.experiment;

import io.entrain.files.DataFileException;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.input.TimeCourse;
import io.entrain.input.TrialCurrents;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;

/** The file with the {@link TrialCurrents} of a network. Networks without such currents do not have it. */
public final class TrialCurrentsFile {
  private static final String GROUP = "group";
  private static final String LOADINGS = "loadings";
  private static final String PRIVATE = "private";
  private static final String CONSTANT_SHARE = "constant_share";
  private static final String TAU = "tau_ms";

  private TrialCurrentsFile() {}

  static void write(ExperimentFiles files, TrialCurrents currents) {
    writer(files, currents.timeCourse()).ints(GROUP, currents.groups()).array(LOADINGS, currents.loadings())
        .doubles(PRIVATE, currents.privateDeviations()).write(files.path(ExperimentFiles.TRIAL_CURRENTS));
  }

  /** Reads and checks the file, if it exists. */
  public static Optional<TrialCurrents> read(ExperimentFiles files) {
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
      return Optional.of(new TrialCurrents(file.array(int[].class, GROUP, neurons), loadings, deviations, timeCourse(file, path)));
    }
  }

  /** Begins a file that has a time course in its attributes. */
  public static Hdf5Writer writer(ExperimentFiles files, TimeCourse course) {
    Hdf5Writer writer = new Hdf5Writer(FileHeader.current(files.config().digest()));
    return course.isConstant() ? writer : writer.attribute("/", CONSTANT_SHARE, course.constantShare()).attribute("/", TAU, course.tauMs());
  }

  /** Reads and checks the attributes of {@link #writer}. Without them, the currents are constant. */
  public static TimeCourse timeCourse(Hdf5File file, Path path) {
    if (!file.hasAttribute("/", TAU)) {
      return TimeCourse.CONSTANT;
    }
    double share = file.number("/", CONSTANT_SHARE);
    double tauMs = file.number("/", TAU);
    if (!(share >= 0 && share <= 1 && tauMs > 0 && Double.isFinite(tauMs))) {
      throw new DataFileException(
          path, "attributes %s = %s, %s = %s".formatted(CONSTANT_SHARE, share, TAU, tauMs), "must be 0 to 1, and a finite number above 0");
    }
    return new TimeCourse(share, tauMs);
  }
}
