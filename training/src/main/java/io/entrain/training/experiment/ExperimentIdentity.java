package io.entrain.training.experiment;

import io.entrain.files.AtomicFile;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/**
 * A random identifier of an experiment. It distinguishes experiments that use the same directory name one after the other. It is created
 * when a directory is initialised, and copied with the directory. Results do not depend on it.
 */
public record ExperimentIdentity(UUID value) {
  /** Name of the file in the data directory that contains the identifier. */
  public static final String FILE = "experiment.id";

  /**
   * Inverse of {@link #toString}.
   *
   * @throws IllegalArgumentException if {@code text} is not an identifier
   */
  public static ExperimentIdentity of(String text) {
    return new ExperimentIdentity(UUID.fromString(text));
  }

  /**
   * Reads the identity of a directory; empty if it has none or does not exist.
   *
   * @throws DataFileException if the file cannot be read or is damaged
   */
  public static Optional<ExperimentIdentity> read(Path directory) {
    Path file = directory.resolve(FILE);
    try {
      return Optional.of(of(Files.readString(file).strip()));
    } catch (NoSuchFileException _) {
      return Optional.empty();
    } catch (IOException e) {
      throw new DataFileException(file, "cannot be read", IoFailures.reason(e), e);
    } catch (IllegalArgumentException e) {
      throw new DataFileException(
          file, "is damaged", "delete it; a new one is created when the experiment is trained or submitted", e);
    }
  }

  /**
   * Reads the identity of a directory. Creates one if there is none, as in directories that are not initialised yet or come from an earlier
   * release.
   *
   * @throws DataFileException if the file cannot be read or written, or is damaged
   */
  public static ExperimentIdentity readOrCreate(Path directory) {
    return read(directory).orElseGet(() -> create(directory));
  }

  /** Creates a new identity, because the directory will contain another experiment. */
  public static ExperimentIdentity create(Path directory) {
    ExperimentIdentity drawn = new ExperimentIdentity(UUID.randomUUID());
    AtomicFile.writeText(directory.resolve(FILE), drawn + "\n");
    return drawn;
  }

  /**
   * Whether a directory contains this experiment.
   *
   * @throws DataFileException as {@link #read}
   */
  public boolean isIn(Path directory) {
    return read(directory).filter(this::equals).isPresent();
  }

  /**
   * Checks that a directory still contains this experiment. To be called before writing to it.
   *
   * @throws DataFileException if it does not, or if its identity cannot be read
   */
  public void requireIn(Path directory) {
    if (!isIn(directory)) {
      throw new DataFileException(
          directory, "was removed, or now holds another experiment", "training stops, and nothing more is written there");
    }
  }

  @Override
  public String toString() {
    return value.toString();
  }
}
