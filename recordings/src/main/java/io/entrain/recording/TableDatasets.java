package io.entrain.recording;

import io.entrain.files.DataFileException;
import io.entrain.hdf5.Shapes;
import io.entrain.session.format.StoredTables;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Finds the dataset with the recorded tables in a file. */
final class TableDatasets {
  private TableDatasets() {}

  /**
   * Returns the chosen dataset. If the user chose none, returns the one that {@code entrain convert} names, or the only dataset with a
   * table of numbers; strings, single numbers and vectors do not count. (MATLAB writes them with two dimensions.) A vector counts if its
   * size matches.
   *
   * @param fits whether the tables can have this shape
   * @throws DataFileException if the dataset does not exist or has the wrong number of dimensions, or if there is not exactly one table;
   *     the message lists the datasets of the file
   */
  static String choose(StoredTables file, Optional<String> chosen, TableKind kind, Predicate<long[]> fits) {
    Optional<String> named = chosen.or(() -> ConvertedRecording.targets(file.path()));
    if (named.isPresent()) {
      requireTable(file, named.get());
      return named.get();
    }
    List<String> all = file.names();
    List<String> tables = all.stream().filter(candidate -> isTable(file.shape(candidate))).toList();
    if (tables.isEmpty()) {
      throw new DataFileException(file.path(), "no dataset of numbers with 2 or 3 dimensions", "the file has " + list(file, all));
    }
    List<String> plausible = tables.stream().filter(table -> !isVector(file.shape(table)) || fits.test(file.shape(table))).toList();
    List<String> candidates = plausible.isEmpty() ? tables : plausible;
    if (candidates.size() > 1) {
      throw new DataFileException(
          file.path(), "several datasets could be the " + (kind.isTarget() ? "targets" : "rates"),
          kind.datasetAdvice() + ": " + list(file, candidates));
    }
    return candidates.getFirst();
  }

  private static void requireTable(StoredTables file, String name) {
    long[] shape = file.table(name).shape();
    if (!isTable(shape)) {
      throw new DataFileException(
          file.path(), "dataset " + name + " (" + Shapes.describe(shape) + ")",
          "must have 2 dimensions (time and neurons) or 3 (tasks first)");
    }
  }

  private static boolean isTable(long[] shape) {
    return (shape.length == 2 || shape.length == 3) && LongStream.of(shape).noneMatch(extent -> extent == 0);
  }

  private static boolean isVector(long[] shape) {
    return LongStream.of(shape).filter(extent -> extent != 1).count() <= 1;
  }

  private static String list(StoredTables file, List<String> names) {
    if (names.isEmpty()) {
      return "no datasets";
    }
    return names.stream()
        .map(name -> name + " (" + (file.shape(name).length == 0 ? "not numeric" : Shapes.describe(file.shape(name))) + ")")
        .collect(Collectors.joining(", "));
  }
}
