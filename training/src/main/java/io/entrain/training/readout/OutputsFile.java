package io.entrain.training.readout;

import io.entrain.files.DataFileException;
import io.entrain.files.Json;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.training.checkpoint.WeightsId;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The file with the outputs and choices of simulated trials: those of the last test, or those that a training has scored. */
public final class OutputsFile {
  public static final String NAME = "outputs.h5";

  private static final String EXAMPLES = "examples";
  private static final String OF_TEST = "of_test";

  private OutputsFile() {}

  /** Writes the trials of a recorder into a folder, and returns the file. */
  public static Path write(Path folder, OutputRecorder recorder, Experiment experiment, WeightsId weights) {
    return write(folder, recorder, experiment, header(experiment, weights));
  }

  /** The same for the trials of the {@code test.h5} in this folder. */
  public static Path writeOfTest(Path folder, OutputRecorder recorder, Experiment experiment, WeightsId weights) {
    return write(folder, recorder, experiment, header(experiment, weights).attribute("/", OF_TEST, 1));
  }

  private static Hdf5Writer header(Experiment experiment, WeightsId weights) {
    return weights.addTo(new Hdf5Writer(FileHeader.current(experiment.config().digest())));
  }

  private static Path write(Path folder, OutputRecorder recorder, Experiment experiment, Hdf5Writer writer) {
    ReadoutTrials trials = recorder.trials();
    trials.addDescription(writer);
    trials.addOutputs(writer, "");
    writer.text(EXAMPLES, Json.exactText(OutputExamples.of(recorder, experiment))).write(folder.resolve(NAME));
    return folder.resolve(NAME);
  }

  /** Reads the trials of the test of a network; empty if it has no readout, or if the file has other trials. */
  public static Optional<ReadoutTrials> readOfTest(ExperimentFiles files) {
    return ReadoutFile.read(files).filter(_ -> Files.exists(files.path(NAME))).flatMap(stored -> {
      try (Hdf5File file = Hdf5File.open(files.path(NAME))) {
        return file.hasAttribute("/", OF_TEST) ? Optional.of(ReadoutTrials.read(file, stored.readout())) : Optional.empty();
      }
    });
  }

  /** Reads what figures show of the file in a folder; empty if there is none. */
  public static Optional<OutputExamples> examples(Path folder) {
    Path path = folder.resolve(NAME);
    if (!Files.exists(path)) {
      return Optional.empty();
    }
    try (Hdf5File file = Hdf5File.open(path)) {
      return Optional.of(Json.readExact(file.text(EXAMPLES), OutputExamples.class));
    } catch (IllegalArgumentException e) {
      throw new DataFileException(path, "dataset " + EXAMPLES, "is damaged; run 'entrain test' again", e);
    }
  }
}
