package io.entrain.training.experiment;

import io.entrain.attributes.AttributeTable;
import io.entrain.files.AtomicFile;
import io.entrain.files.Sha256;
import io.entrain.files.TextFile;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Tells the columns of {@value NeuronAttributes#FILE} that an initialisation has written from those of the user. */
public final class ColumnOrigins {
  /** Has a checksum for each column that the last initialisation has written. Any other column is the user's. */
  public static final String FILE = "recorded-columns.txt";

  /** Takes the place of the checksums until a copy is initialised. */
  private static final String COPY = "0000000000000000 (a copy of another directory's table)";

  private static final Pattern DECIMAL = Pattern.compile("-?[0-9]+(\\.[0-9]+([eE][-+]?[0-9]{1,3})?|[eE][-+]?[0-9]{1,3})");

  /** Programs that read and save a table change the last digits of its numbers. */
  private static final MathContext KEPT_DIGITS = new MathContext(12);

  private final List<String> lines;
  private final boolean initialised;

  ColumnOrigins(Path directory) {
    Path file = directory.resolve(FILE);
    lines = Files.exists(file) ? TextFile.read(file).lines().toList() : List.of();
    initialised = Files.exists(directory.resolve(ExperimentFiles.PARAMETERS));
  }

  /** Notes these columns of the table, as it is read from its file. */
  static void note(Path directory, AttributeTable table, List<String> columns) {
    AtomicFile.writeText(directory.resolve(FILE), columns.stream().map(column -> line(table, column) + "\n").collect(Collectors.joining()));
  }

  /** Notes that the table of a directory is a copy, so that the first initialisation may replace its columns. */
  public static void noteCopy(Path directory) {
    if (Files.exists(directory.resolve(NeuronAttributes.FILE))) {
      AtomicFile.writeText(directory.resolve(FILE), COPY + "\n");
    }
  }

  /** Whether it is not known which columns are the user's: in a copy, and in a directory that was initialised without checksums. */
  public static boolean areUnknownIn(Path directory) {
    ColumnOrigins origins = new ColumnOrigins(directory);
    return origins.isCopy() || origins.initialised && origins.lines.isEmpty();
  }

  boolean isCopy() {
    return lines.contains(COPY);
  }

  boolean hasChecksums() {
    return !lines.isEmpty() && !isCopy();
  }

  /** The columns that are still as the last initialisation has written them. */
  List<String> unchangedIn(AttributeTable table) {
    return table.columns().stream().filter(column -> hasChecksums() && lines.contains(line(table, column))).toList();
  }

  private static String line(AttributeTable table, String column) {
    return Sha256.fingerprint(String.join("\n", values(table, column))) + " " + column;
  }

  /** The cells of a column, in a form that stays the same if a program such as pandas saves the table again. */
  static List<String> values(AttributeTable table, String column) {
    return table.texts(column).stream().map(ColumnOrigins::value).toList();
  }

  private static String value(String cell) {
    if (AttributeTable.isMissing(cell)) {
      return "";
    } else if (DECIMAL.matcher(cell).matches()) {
      return new BigDecimal(cell).round(KEPT_DIGITS).stripTrailingZeros().toPlainString();
    }
    String lower = cell.toLowerCase(Locale.ROOT);
    return lower.equals("true") || lower.equals("false") ? lower : cell;
  }
}
