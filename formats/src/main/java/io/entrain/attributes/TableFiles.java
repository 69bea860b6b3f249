package io.entrain.attributes;

import de.siegmar.fastcsv.writer.CsvWriter;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import io.entrain.files.SafeText;
import io.entrain.files.TextFile;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.SequenceInputStream;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Enumeration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Opens tables of any format as CSV text, so that one reader finds their headers and numbers. */
public final class TableFiles {
  /** Most characters of a table that is converted in memory. A small file may unpack to very many. */
  private static final int MAX_CHARACTERS = 256 << 20;
  private static final int SIGNATURE_BYTES = 8;
  private static final String ZIP = "PK\u0003\u0004";
  /** NEST names the file of each thread by a label, the number of the recorder and that of the thread. */
  private static final Pattern PART = Pattern.compile("(.+-\\d+)-\\d+\\.(dat|gdf)");

  /** Formats that are not read, by the first bytes of their files: their names, and the function of pandas that reads them. */
  private static final Map<String, List<String>> OTHERS = Map.of(
      "ARROW1", List.of("a Feather (Arrow) file", "read_feather"),
      "FEA1", List.of("a Feather file", "read_feather"),
      "\u00D0\u00CF\u0011\u00E0", List.of("a workbook of Excel 97 to 2003, or an encrypted one", "read_excel"),
      "\u0080\u0004\u0095", List.of("a pickle of Python, which could run code", "read_pickle"),
      "\u0080\u0005\u0095", List.of("a pickle of Python, which could run code", "read_pickle"),
      "\u001F\u008B", List.of("compressed with gzip", "read_csv"));

  private TableFiles() {}

  /** What passes the rows of a binary file on. */
  private interface RowSource {
    void read(Consumer<List<String>> rows) throws IOException;
  }

  /** Whether the name of a file is that of a table. */
  public static boolean isTable(Path file) {
    return file.toString().matches("(?i).*\\.(csv|tsv|txt|dat|gdf|xlsx|xlsm|xls|ods|parquet|pqt|feather)");
  }

  /**
   * Opens a text file, the first sheet of an Excel workbook, or a Parquet file.
   *
   * @param notes receives what the user should know about the file
   * @throws DataFileException if it is damaged or has another format
   */
  public static BufferedReader open(Path file, Consumer<String> notes) throws IOException {
    return open(file, "", notes);
  }

  /** {@code sheet}: the sheet of a workbook; empty for the first one. */
  static BufferedReader open(Path file, String sheet, Consumer<String> notes) throws IOException {
    if (!partsIn(file).isEmpty()) {
      return joined(partsIn(file));
    }
    String signature = signature(file);
    if (signature.startsWith("PAR1\u0015")) {
      return text(file, "a Parquet file", "read_parquet", rows -> ParquetRows.read(file, rows));
    } else if (signature.startsWith(ZIP)) {
      return text(file, "a workbook or another zip archive", "read_excel", rows -> WorkbookRows.read(file, sheet, rows, notes));
    }
    for (Map.Entry<String, List<String>> other : OTHERS.entrySet()) {
      if (signature.startsWith(other.getKey())) {
        throw notRead(file, other.getValue().getFirst(), other.getValue().getLast());
      }
    }
    return TextFile.open(file, notes);
  }

  private static String signature(Path file) throws IOException {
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
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(folder)) {
      List<Path> parts = files.filter(file -> PART.matcher(String.valueOf(file.getFileName())).matches()).sorted().toList();
      long tables = parts.stream().map(file -> PART.matcher(String.valueOf(file.getFileName())).replaceFirst("$1")).distinct().count();
      return tables == 1 ? parts : List.of();
    }
  }

  /** Opens each file only when the one before it has ended. */
  @SuppressWarnings("JdkObsolete") // SequenceInputStream takes only an Enumeration
  private static BufferedReader joined(List<Path> parts) {
    Iterator<Path> files = parts.iterator();
    Enumeration<InputStream> streams = new Enumeration<>() {
      @Override
      public boolean hasMoreElements() {
        return files.hasNext();
      }

      @Override
      public InputStream nextElement() {
        Path file = files.next();
        try {
          return new SequenceInputStream(Files.newInputStream(file), new ByteArrayInputStream(new byte[] {'\n'}));
        } catch (IOException e) {
          throw IoFailures.reading(file, e);
        }
      }
    };
    return new BufferedReader(new InputStreamReader(new SequenceInputStream(streams), StandardCharsets.UTF_8));
  }

  /** The refusal of a format, with the command that converts it. {@code function}: that of pandas which reads it. */
  public static DataFileException notRead(Path file, String format, String function) {
    return new DataFileException(file, "is " + format + ", and is not read", conversion(file, function));
  }

  /** The new file is beside the old one, where the reader of an ALF folder prefers it. */
  private static String conversion(Path file, String function) {
    Path converted = file.resolveSibling(String.valueOf(file.getFileName()).replaceFirst("(\\.csv)?\\.\\w+$", "") + ".csv");
    Path target = Files.exists(converted) ? Path.of(file + ".csv") : converted;
    return "save it as CSV: python3 -c 'import sys, pandas; pandas.%s(sys.argv[1]).to_csv(sys.argv[2])' %s %s"
        .formatted(function, SafeText.shellWord(file), SafeText.shellWord(target));
  }

  private static BufferedReader text(Path file, String format, String function, RowSource source) {
    StringWriter text = new StringWriter();
    try (CsvWriter writer = CsvWriter.builder().build(text)) {
      source.read(row -> {
        writer.writeRecord(row);
        if (text.getBuffer().length() > MAX_CHARACTERS) {
          throw new DataFileException(file, "unpacks to more than " + (MAX_CHARACTERS >> 20) + " MiB", conversion(file, function));
        }
      });
    } catch (DataFileException e) {
      throw e;
    } catch (IOException | RuntimeException | LinkageError e) { // the last one if a native library for decompression cannot be loaded
      String what = "is " + format + " that cannot be read (" + SafeText.printable(IoFailures.rootCause(e)) + ")";
      throw new DataFileException(file, what, "unless it is damaged, " + conversion(file, function), e);
    }
    return new BufferedReader(new StringReader(text.toString()));
  }
}
