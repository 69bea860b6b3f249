package io.entrain.perturbation;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.files.AtomicFile;
import io.entrain.files.Directories;
import io.entrain.files.IoFailures;
import io.entrain.files.JsonFields;
import io.entrain.files.RetryingFiles;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.training.output.ResultFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The folders of a data directory with the results of many perturbations. Each result is whole in one file in HDF5, which appears only when
 * all of its trials are complete. Its tables and its figure follow from this file.
 */
public enum BatchFolder {
  SCANS(ResultFiles.SCANS, ResultFiles::scan),
  SCREENS(ResultFiles.SCREENS, ResultFiles::screen);

  private static final String ENDING = ".h5";
  private static final String TITLES = "titles";
  private static final String DOCUMENT = "document";

  private final String folder;
  @SuppressWarnings("ImmutableEnumChecker") // both functions are static methods
  private final Function<String, ResultFiles> files;

  BatchFolder(String folder, Function<String, ResultFiles> files) {
    this.folder = folder;
    this.files = files;
  }

  /**
   * What a report shows of a result.
   *
   * @param titles each perturbation with its period
   * @param document the result for people
   */
  public record Summary(List<String> titles, JsonNode document) {
    public static Summary read(Path file) {
      try (Hdf5File stored = Hdf5File.open(file)) {
        return new Summary(stored.texts(TITLES), JsonFields.parse(file, stored.text(DOCUMENT)).node());
      }
    }
  }

  /** The kind of folder that a file is in; empty for other folders. */
  public static Optional<BatchFolder> of(Path file) {
    return Arrays.stream(values()).filter(kind -> Directories.of(file).endsWith(kind.folder)).findFirst();
  }

  public Path in(Path directory) {
    return directory.resolve(folder);
  }

  /** The main file of a result. */
  public Path file(Path directory, String name) {
    return in(directory).resolve(name + ENDING);
  }

  public ResultFiles files(String name) {
    return files.apply(name);
  }

  /** The main files of all results in a data directory, in alphabetical order. Files of another kind are left out. */
  public List<Path> stored(Path directory) {
    return Directories.names(in(directory)).stream().filter(name -> name.endsWith(ENDING)).sorted().map(in(directory)::resolve)
        .filter(files("").files().getFirst().kind()::isAt).toList();
  }

  /** The tables and figures that go with a main file, which need not exist. Any other file has none. */
  public List<Path> dependentFiles(Path file) {
    String name = String.valueOf(file.getFileName());
    return name.endsWith(ENDING)
        ? files(name.substring(0, name.length() - ENDING.length())).in(Directories.of(file)).stream()
            .filter(other -> !other.endsWith(name)).toList()
        : List.of();
  }

  /** Replaces a result, and returns its main file. The earlier one stays whole until the new numbers are on the disk. */
  Path write(Path directory, String name, Hdf5Writer numbers, Summary summary) {
    Directories.create(in(directory));
    Path file = file(directory, name);
    Path fresh = file.resolveSibling("." + name + ".new");
    numbers.texts(TITLES, summary.titles).text(DOCUMENT, summary.document.toString()).write(fresh);
    try {
      dependentFiles(file).forEach(Directories::remove);
      RetryingFiles.move(fresh, file);
      AtomicFile.forceDirectory(in(directory));
    } catch (IOException e) {
      throw IoFailures.writing(file, e);
    }
    return file;
  }
}
