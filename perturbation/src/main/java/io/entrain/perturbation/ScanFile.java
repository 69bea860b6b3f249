package io.entrain.perturbation;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import io.entrain.files.Sha256;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Writes and reads the file with all perturbations of a table. Its dataset {@code scanned} has their names. The groups {@code 1}, {@code 2}
 * and so on have the content of a {@link PerturbationResultsFile} each, and the verdicts and warnings as JSON in the text {@code review}.
 *
 * <p>The attributes {@code spikes_sha256} and {@code intracellular_sha256} of a group tell whether the kept trials in the folder of its
 * perturbation are still those of the row.
 */
public final class ScanFile {
  private static final String NAMES = "scanned";

  private ScanFile() {}

  /**
   * A perturbation of a scan.
   *
   * @param periodS its beginning and its end, in seconds after the event that the recorded trials are aligned to
   * @param trials the files in HDF5 with its spikes and potentials. A later call may replace them, so the scan stores their checksums
   */
  public record Row(PerturbationResults results, JsonNode review, double[] periodS, List<Path> trials) {}

  /** A perturbation in a stored scan, and the beginning of the names of its datasets. */
  record Stored(PerturbationChoice choice, Path file, String group) {}

  /** The name of the scan of a table. */
  public static String nameOf(Path table) {
    return String.valueOf(table.getFileName()).replaceFirst("\\.[^.]*$", "");
  }

  /** Replaces the scan of this name in a data directory, and returns its file. */
  public static Path write(Path directory, String name, List<Row> rows, BatchFolder.Summary summary) {
    PerturbationResults first = rows.getFirst().results;
    Hdf5Writer writer = first.weights().addTo(new Hdf5Writer(FileHeader.current(first.parametersDigest())).compressed())
        .attribute("/", "trials", first.trials()).texts(NAMES, rows.stream().map(row -> row.results.choice().fileName()).toList());
    for (int index = 0; index < rows.size(); index++) {
      Row row = rows.get(index);
      writer.inGroup(String.valueOf(index + 1), () -> {
        PerturbationResultsFile.addNumbers(writer, row.results);
        writer.text("review", row.review.toString()).doubles("period_s", row.periodS);
        row.trials.forEach(kept -> writer.attribute("/", nameOf(kept) + "_sha256", checksum(kept)));
      });
    }
    Path file = BatchFolder.SCANS.write(directory, name, writer, summary);
    PerturbationResultsFile.removeScanList(directory, name);
    return file;
  }

  private static String checksum(Path file) {
    try {
      return Sha256.fingerprint(file);
    } catch (IOException e) {
      throw IoFailures.reading(file, e);
    }
  }

  /** The perturbations of all scans in a data directory. */
  static List<Stored> perturbations(Path directory) {
    return BatchFolder.SCANS.stored(directory).stream().flatMap(file -> perturbationsIn(file).stream()).toList();
  }

  private static List<Stored> perturbationsIn(Path file) {
    try (Hdf5File scan = Hdf5File.open(file)) {
      List<String> names = scan.texts(NAMES);
      return IntStream.rangeClosed(1, names.size()).mapToObj(row -> {
        String text = scan.textAttribute(String.valueOf(row), PerturbationResultsFile.PERTURBATION);
        return new Stored(PerturbationChoice.parse(names.get(row - 1), text), file, row + "/");
      }).toList();
    } catch (DataFileException _) {
      return List.of(); // a damaged scan must not keep other perturbations from running, nor its own repetition
    }
  }
}
