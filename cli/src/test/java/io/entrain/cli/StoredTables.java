package io.entrain.cli;

import io.entrain.provenance.StoredResults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Reads the columns of tables that an earlier release has written, too. */
final class StoredTables {
  private StoredTables() {}

  /** Each row of a CSV file, with only the columns from {@code from} to {@code to - 1}. */
  static List<String> columns(Path file, int from, int to) throws IOException {
    return select(file, IntStream.range(from, to).toArray());
  }

  /** Each row of a CSV file, with only these columns. */
  static List<String> select(Path file, int... columns) throws IOException {
    return Files.readAllLines(file).stream().map(row -> row.split(",", -1))
        .map(cells -> Arrays.stream(columns).mapToObj(column -> cells[column]).collect(Collectors.joining(","))).toList();
  }

  /** The effects of the only perturbation of a fit, without their verdicts. */
  static List<String> effects(Path fit) throws IOException {
    return columns(fit.resolve(StoredResults.in(fit).verdicts().getFirst().file()), 1, 8);
  }
}
