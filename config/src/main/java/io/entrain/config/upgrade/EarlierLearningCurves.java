package io.entrain.config.upgrade;

import io.entrain.files.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Upgrades the learning curves of networks that were initialised before 0.2.0. Their explained variance had another definition, so it
 * cannot be compared with that of further loops. Releases up to 0.8.0 marked such loops with a 1 in a last column.
 */
public final class EarlierLearningCurves {
  /** Keeps the table as it was stored, with the values of the other definition. The table beside it is then in today's form. */
  static final String KEPT = "learning-curve-earlier.csv";

  private static final String DEFINITION = "validation_definition";
  private static final String EXPLAINED = "validation_explained";

  private EarlierLearningCurves() {}

  /**
   * Returns what converts each line of a table, also its header, to today's form: without the values of the other definition, and without
   * the column that marks them.
   */
  public static UnaryOperator<String> lines(Path directory, Path table, String header) throws IOException {
    if (!isEarlier(directory, table)) {
      return UnaryOperator.identity();
    }
    List<String> columns = List.of(header.split(",", -1));
    return line -> line.equals(header) ? header.replace("," + DEFINITION, "") : row(line, columns);
  }

  private static String row(String line, List<String> columns) {
    List<String> cells = new ArrayList<>(List.of(line.split(",", -1)));
    boolean otherDefinition = !columns.getLast().equals(DEFINITION) || cells.removeLast().equals("1");
    for (int column = 0; otherDefinition && column < Math.min(cells.size(), columns.size()); column++) {
      if (columns.get(column).startsWith(EXPLAINED)) {
        cells.set(column, "");
      }
    }
    return String.join(",", cells);
  }

  /** Keeps a copy of a stored table if training is about to replace it by its upgrade. */
  public static void keep(Path directory, Path table) throws IOException {
    if (wasInitialisedEarlier(directory) && !Files.exists(directory.resolve(KEPT))) {
      AtomicFile.copy(table, directory.resolve(KEPT));
    }
  }

  /** The copy equals the table if the training was interrupted before it had replaced that. */
  private static boolean isEarlier(Path directory, Path table) throws IOException {
    Path kept = directory.resolve(KEPT);
    return wasInitialisedEarlier(directory) && (!Files.exists(kept) || Files.mismatch(kept, table) < 0);
  }

  /** The parameter {@code learning} came with the present definition. */
  private static boolean wasInitialisedEarlier(Path directory) throws IOException {
    Path parameters = directory.resolve("param.json");
    return Files.exists(parameters) && !Files.readString(parameters, StandardCharsets.ISO_8859_1).contains("\"learning\"");
  }
}
