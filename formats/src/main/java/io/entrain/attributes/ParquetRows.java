package io.entrain.attributes;

import dev.hardwood.InputFile;
import dev.hardwood.reader.ParquetFileReader;
import dev.hardwood.reader.RowReader;
import dev.hardwood.schema.SchemaNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Reads the columns of a Parquet file that have one value in each row. */
final class ParquetRows {
  /** The library would tell on standard error which vectors it uses. Loggers keep their level only while something refers to them. */
  private static final Logger LIBRARY_LOG = Logger.getLogger("dev.hardwood");

  private ParquetRows() {}

  /** Passes on the names of the columns, and then each row. */
  static void read(Path file, Consumer<List<String>> rows) throws IOException {
    LIBRARY_LOG.setLevel(Level.OFF);
    try (ParquetFileReader parquet = ParquetFileReader.open(InputFile.of(file)); RowReader reader = parquet.rowReader()) {
      List<String> columns = parquet.getFileSchema().getRootNode().children().stream()
          .filter(node -> node instanceof SchemaNode.PrimitiveNode && node.maxRepetitionLevel() == 0).map(SchemaNode::name).toList();
      rows.accept(columns);
      while (reader.hasNext()) {
        reader.next();
        rows.accept(columns.stream().map(column -> text(reader.getValue(column))).toList());
      }
    }
  }

  private static String text(@Nullable Object value) {
    return switch (value) {
      case null -> "";
      case Double number -> AttributeTable.cell(number);
      case Float number -> AttributeTable.cell(Double.parseDouble(number.toString()));
      case Boolean truth -> truth ? "1" : "0";
      case byte[] bytes -> new String(bytes, StandardCharsets.UTF_8);
      default -> value.toString();
    };
  }
}
