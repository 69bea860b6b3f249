package io.entrain.attributes;

import io.entrain.files.DataFileException;
import io.entrain.files.Directories;
import io.entrain.files.IoFailures;
import io.entrain.files.SafeText;
import io.entrain.files.TextFile;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/** Tells the formats of tables apart, and opens them. */
public final class TableFiles {
  private static final int SIGNATURE_BYTES = 8;
  private static final String PARQUET = "PAR1\u0015";
  private static final String GZIP = "\u001F\u008B";
  private static final String ZIP = "PK\u0003\u0004";
  /** NEST names the file of each thread by a label, the number of the recorder and that of the thread. */
  private static final Pattern PART = Pattern.compile("(.+-\\d+)-\\d+\\.(dat|gdf)");

  /** Formats that are not read, by the first bytes of their files: their names, and the function of pandas that reads them. */
  private static final Map<String, List<String>> OTHERS = Map.of(
      "ARROW1", List.of("a Feather (Arrow) file", "read_feather"),
      "FEA1", List.of("a Feather file", "read_feather"),
      "\u00D0\u00CF\u0011\u00E0", List.of("a workbook of Excel 97 to 2003, or an encrypted one", "read_excel"),
      "\u0080\u0004\u0095", List.of("a pickle of Python, which could run code", "read_pickle"),
      "\u0080\u0005\u0095", List.of("a pickle of Python, which could run code", "read_pickle"));

  private TableFiles() {}

  /** Whether the name of a file is that of a table. */
  public static boolean isTable(Path file) {
    return file.toString().matches("(?i).*\\.((csv|tsv|txt)(\\.gz)?|dat|gdf|xlsx|xlsm|xls|ods|parquet|pqt|feather)");
  }

  /**
   * Opens a text file, the first sheet of an Excel workbook, or a Parquet file, as CSV text.
   *
   * @param notes receives what the user should know about the file
   * @throws DataFileException if it is damaged or has another format
   */
  public static BufferedReader open(Path file, Consumer<String> notes) throws IOException {
    Optional<BinaryTable> table = binary(file, "", notes);
    return table.isPresent() ? table.get().text() : text(file, notes);
  }

  /** The name of the format of a table. */
  public static String formatOf(Path file) {
    try {
      String signature = signature(file);
      return signature.startsWith(PARQUET) ? "Parquet table" : signature.startsWith(ZIP) ? "Excel workbook" : "CSV table";
    } catch (IOException e) {
      throw IoFailures.reading(file, e);
    }
  }

  /** Opens a Parquet file or a workbook; empty for other files. {@code sheet}: the sheet of a workbook; empty for the first one. */
  static Optional<BinaryTable> binary(Path file, String sheet, Consumer<String> notes) throws IOException {
    String signature = signature(file);
    if (signature.startsWith(PARQUET)) {
      return Optional.of(new BinaryTable(file, "a Parquet file", "read_parquet", () -> ParquetRows.open(file)));
    }
    return signature.startsWith(ZIP)
        ? Optional.of(new BinaryTable(file, "a workbook or another zip archive", "read_excel", () -> WorkbookRows.open(file, sheet, notes)))
        : Optional.empty();
  }

  /** Opens a table that is not {@link #binary}. */
  static BufferedReader text(Path file, Consumer<String> notes) throws IOException {
    if (!partsIn(file).isEmpty()) {
      return joined(partsIn(file));
    }
    String signature = signature(file);
    for (Map.Entry<String, List<String>> other : OTHERS.entrySet()) {
      if (signature.startsWith(other.getKey())) {
        throw notRead(file, other.getValue().getFirst(), other.getValue().getLast());
      }
    }
    return signature.startsWith(GZIP) ? decompressed(file) : TextFile.open(file, notes);
  }

  /** Programs that compress tables write UTF-8. Other bytes are an error. */
  private static BufferedReader decompressed(Path file) throws IOException {
    InputStream compressed = new BufferedInputStream(Files.newInputStream(file));
    try {
      return new BufferedReader(new InputStreamReader(new GZIPInputStream(compressed), StandardCharsets.UTF_8.newDecoder()));
    } catch (IOException e) {
      compressed.close();
      throw e;
    }
  }

  private static String signature(Path file) throws IOException {
    if (!partsIn(file).isEmpty()) {
      return "";
    }
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(SIGNATURE_BYTES), StandardCharsets.ISO_8859_1);
    }
  }

  /** The names of the visible sheets of a workbook; none for other files. */
  public static List<String> sheets(Path file) {
    try {
      return signature(file).startsWith(ZIP) ? WorkbookRows.sheets(file) : List.of();
    } catch (IOException | RuntimeException _) {
      return List.of(); // opening the table says what is wrong
    }
  }

  /** The files of one table in a folder, which the threads of a simulator have written; none if it has no such table, or several. */
  public static List<Path> partsIn(Path folder) throws IOException {
    List<String> parts =
        Files.isDirectory(folder) ? Directories.names(folder).stream().filter(PART.asMatchPredicate()).toList() : List.of();
    long tables = parts.stream().map(name -> PART.matcher(name).replaceFirst("$1")).distinct().count();
    return tables == 1 ? parts.stream().map(folder::resolve).toList() : List.of();
  }

  /** Opens each file only when the one before it has ended. */
  private static BufferedReader joined(List<Path> parts) {
    List<InputStream> streams = Indices.view(parts.size(), part -> {
      try {
        return new SequenceInputStream(Files.newInputStream(parts.get(part)), new ByteArrayInputStream(new byte[] {'\n'}));
      } catch (IOException e) {
        throw IoFailures.reading(parts.get(part), e);
      }
    });
    return new BufferedReader(new InputStreamReader(new SequenceInputStream(Collections.enumeration(streams)), StandardCharsets.UTF_8));
  }

  /** The refusal of a format, with the command that converts it. {@code function}: that of pandas which reads it. */
  public static DataFileException notRead(Path file, String format, String function) {
    return new DataFileException(file, "is " + format + ", and is not read", conversion(file, function));
  }

  /** The new file is beside the old one, where the reader of an ALF folder prefers it. */
  static String conversion(Path file, String function) {
    Path converted = file.resolveSibling(String.valueOf(file.getFileName()).replaceFirst("(\\.csv)?\\.\\w+$", "") + ".csv");
    Path target = Files.exists(converted) ? Path.of(file + ".csv") : converted;
    return "save it as CSV: python3 -c \"import sys, pandas; pandas.%s(sys.argv[1]).to_csv(sys.argv[2])\" %s %s"
        .formatted(function, SafeText.shellWord(file), SafeText.shellWord(target));
  }
}
