package io.entrain.job;

import io.entrain.comparison.RecordingFile;
import io.entrain.config.ConfigException;
import io.entrain.config.loading.ConfigTemplate;
import io.entrain.files.AtomicFile;
import io.entrain.files.Directories;
import io.entrain.recordings.conversion.ExampleSession;
import io.entrain.result.provenance.Release;
import io.entrain.training.checkpoint.Checkpoint;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.output.OutputCheck;
import io.entrain.training.output.ResultFiles;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes what the two quickstarts begin with. */
public final class Examples {
  private Examples() {}

  /**
   * Writes the parameters of the example network, unless the directory has them from an earlier quickstart.
   *
   * @return the loop of its newest checkpoint; 0: there is none
   * @throws ConfigException if the directory has other content
   */
  public static int prepareNetwork(Path directory) {
    if (Files.exists(directory) && !Files.isDirectory(directory)) {
      throw new ConfigException(directory + ": is not a directory");
    }
    if (Files.exists(directory) && !NewParameterFile.isEmpty(directory)
        && !NewParameterFile.isUnchanged(directory, ConfigTemplate.QUICKSTART)) {
      throw new ConfigException(directory + ": is not an unchanged quickstart directory; give another one: entrain quickstart DIR");
    }
    NewParameterFile.writeIfMissing(directory, ConfigTemplate.QUICKSTART);
    return Checkpoints.store(ExperimentDirectory.open(directory)).list().stream().mapToInt(Checkpoint::loop).findFirst().orElse(0);
  }

  /** Writes the synthetic recording unless the file exists. */
  public static void prepareRecording(Path file) {
    if (!Files.exists(file)) {
      writeRecording(file);
    }
  }

  /**
   * Writes the synthetic recording to a new file.
   *
   * @throws ConfigException if the file exists
   */
  public static void writeRecording(Path file) {
    if (Files.exists(file)) {
      throw new ConfigException(file + ": exists already; give the name of a new file");
    }
    Directories.create(Directories.of(file));
    ExampleSession.write(file, Release.signature());
  }

  /**
   * Writes the synthetic recording to a file, which may have a converted recording.
   *
   * @throws ConfigException if it has anything else, or another recording that a trained network has learned
   */
  public static void renewRecording(Path file) {
    OutputCheck.PLAIN.require(file, ResultFiles.RECORDING);
    Path draft = file.resolveSibling("." + file.getFileName() + ".example");
    Directories.remove(draft); // that of a killed process
    try {
      writeRecording(draft);
      RecordingUsers.requireNone(file, new RecordingFile(draft).session(), "give another file");
      AtomicFile.copy(draft, file);
    } finally {
      Directories.remove(draft);
    }
  }
}
