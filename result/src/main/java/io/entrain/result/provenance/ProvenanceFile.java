package io.entrain.result.provenance;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.config.upgrade.EarlierFits;
import io.entrain.files.AtomicFile;
import io.entrain.files.ChecksummedJson;
import io.entrain.files.DamagedFileException;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import io.entrain.files.Json;
import io.entrain.request.FitSpec;
import io.entrain.request.InitSources;
import io.entrain.training.experiment.ExperimentFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Stores the {@link Provenance} of a data directory. Paths in the file are relative to the directory, so that it can be moved together with
 * its recording. {@value ExperimentFiles#OPTIONS} has the sources too, with absolute paths of the files outside of the directory. It helps
 * if the directory alone was moved, or has no provenance.
 */
public final class ProvenanceFile {
  /** File in a data directory with the rates that a fit has estimated from the trials to be learned. */
  public static final String ESTIMATED_RATES = "estimated-rates.h5";

  /** File in a data directory with the verdict and the warnings of a fit. */
  public static final String FIT_SUMMARY = "fit.json";

  /** The file has other names for two options of a fit. */
  private static final String FIT = "fit";
  private static final String COUPLINGS = "couplings";
  private static final String MAX_LOOPS = "max_loops";

  private static final Path WORKING_DIRECTORY = Path.of("");

  private ProvenanceFile() {}

  /** Returns what writes both files as part of a new initialisation of a directory. */
  public static Consumer<ExperimentFiles> writer(Provenance provenance, Path directory) {
    return files -> write(provenance.created(files.config().seed()), directory, files);
  }

  private static void write(Provenance provenance, Path directory, ExperimentFiles files) {
    write(provenance, directory, files.path(ExperimentFiles.PROVENANCE));
    if (provenance.sources() != null) {
      Path base = real(directory);
      List<String> lines =
          provenance.sources().withFiles(WORKING_DIRECTORY, file -> real(file).startsWith(base) ? relative(base, file) : real(file))
              .flags();
      AtomicFile.writeText(files.path(ExperimentFiles.OPTIONS), lines.stream().map(line -> line + "\n").collect(Collectors.joining()));
    }
  }

  /** Replaces the provenance of an initialised directory. */
  public static void replace(Provenance provenance, Path directory) {
    write(provenance, directory, directory.resolve(ExperimentFiles.PROVENANCE));
  }

  private static void write(Provenance provenance, Path directory, Path file) {
    ObjectNode json = Json.of(relativeTo(directory, provenance));
    FitSpec fit = provenance.fit();
    if (fit != null) {
      json.withObjectProperty(FIT).remove(List.of("fold", "seed", "set", "no_couplings", "loops")).put(COUPLINGS, !fit.noCouplings)
          .put(MAX_LOOPS, fit.loops).put("variability", fit.hasVariability());
    }
    AtomicFile.writeText(file, ChecksummedJson.render(json));
  }

  private static Provenance parse(ObjectNode json) {
    if (json.get(FIT) instanceof ObjectNode fit) {
      fit.put("no_couplings", !fit.path(COUPLINGS).asBoolean()).replace("loops", fit.get(MAX_LOOPS));
      fit.remove(List.of(COUPLINGS, MAX_LOOPS));
    }
    return Json.read(json, Provenance.class);
  }

  /** The same provenance with paths that are relative to a directory. */
  public static Provenance relativeTo(Path directory, Provenance provenance) {
    Path base = real(directory);
    return provenance.withFiles(WORKING_DIRECTORY, file -> relative(base, file));
  }

  /** On Windows, no relative path leads to another drive. */
  private static Path relative(Path base, Path file) {
    Path absolute = real(file);
    return Objects.equals(absolute.getRoot(), base.getRoot()) ? base.relativize(absolute) : absolute;
  }

  /** The absolute path without links to directories, behind which {@code ..} would lead elsewhere. */
  private static Path real(Path path) {
    Path absolute = path.toAbsolutePath();
    Path parent = absolute.getParent();
    try {
      return Files.isDirectory(absolute) || parent == null ? absolute.toRealPath() : parent.toRealPath().resolve(absolute.getFileName());
    } catch (IOException _) {
      return absolute.normalize(); // the job that needs the file reports that it is missing
    }
  }

  /**
   * Reads the provenance as it is stored, with relative paths; empty if the directory has none.
   *
   * @throws DataFileException if the file is damaged
   */
  public static Optional<Provenance> stored(Path directory) {
    Path file = directory.resolve(ExperimentFiles.PROVENANCE);
    try {
      return ChecksummedJson.read(file).map(json -> parse(EarlierFits.provenance(json.node())));
    } catch (DamagedFileException | IllegalArgumentException e) {
      throw new DataFileException(
          file, "is damaged", "restore it, or delete it to go on without the checkpoint and the options that it has recorded", e);
    }
  }

  /** Reads what is known of a directory. Paths are absolute. */
  public static Provenance read(Path directory) {
    Optional<Provenance> stored = stored(directory);
    if (stored.isEmpty()) {
      return ofOptions(directory);
    }
    Provenance provenance = stored.get().withFiles(real(directory), located(directory));
    return provenance.sources() == null || provenance.sources().allFilesExist()
        ? provenance
        : options(directory).filter(InitSources::allFilesExist).map(provenance::withSources).orElse(provenance);
  }

  /** Says where a file is that the provenance of a directory names. */
  private static UnaryOperator<Path> located(Path directory) {
    Optional<SentDirectory> sent = SentDirectory.around(real(directory));
    return stored -> {
      Path file = EarlierFits.file(stored).normalize();
      return sent.map(confined -> confined.confine(file)).orElse(file);
    };
  }

  private static Provenance ofOptions(Path directory) {
    Optional<InitSources> options = options(directory);
    if (options.isEmpty()) {
      return Provenance.of(Files.exists(directory.resolve(ExperimentFiles.RATES)) ? null : new InitSources(), null, null);
    }
    // Without a fold among the options, the files may still have been computed from some of the trials only.
    return Provenance.of(options.get(), null, options.get().fold);
  }

  private static Optional<InitSources> options(Path directory) {
    Path file = directory.resolve(ExperimentFiles.OPTIONS);
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    try {
      List<String> lines = Files.readAllLines(file).stream().filter(line -> !line.isBlank()).toList();
      return Optional.of(InitSources.ofLines(lines).withFiles(real(directory), located(directory)));
    } catch (IOException e) {
      throw IoFailures.reading(file, e);
    } catch (IllegalArgumentException e) {
      throw new DataFileException(file, "cannot be read", "must have one option of 'entrain init' a line, such as --rates=FILE", e);
    }
  }
}
