package io.entrain.attributes;

import dev.hardwood.InputFile;
import dev.hardwood.metadata.LogicalType;
import dev.hardwood.reader.ParquetFileReader;
import dev.hardwood.reader.RowReader;
import dev.hardwood.schema.SchemaNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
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
      List<SchemaNode.PrimitiveNode> columns = parquet.getFileSchema().getRootNode().children().stream()
          .filter(node -> node instanceof SchemaNode.PrimitiveNode && node.maxRepetitionLevel() == 0)
          .map(SchemaNode.PrimitiveNode.class::cast).toList();
      Map<String, Integer> durations = ArrowDurations.decimals(parquet.getFileMetaData().keyValueMetadata());
      rows.accept(columns.stream().map(SchemaNode::name).toList());
      while (reader.hasNext()) {
        reader.next();
        rows.accept(columns.stream().map(column -> text(reader.getValue(column.name()), column, durations)).toList());
      }
    }
  }

  /** Times and durations become seconds. */
  private static String text(@Nullable Object value, SchemaNode.PrimitiveNode column, Map<String, Integer> durations) {
    boolean unsigned = column.logicalType() instanceof LogicalType.IntType type && !type.isSigned();
    return switch (value) {
      case null -> "";
      case Byte number when unsigned -> Integer.toString(Byte.toUnsignedInt(number));
      case Short number when unsigned -> Integer.toString(Short.toUnsignedInt(number));
      case Integer number when unsigned -> Integer.toUnsignedString(number);
      case Long number when unsigned -> Long.toUnsignedString(number);
      case Long number -> BigDecimal.valueOf(number, durations.getOrDefault(column.name(), 0)).stripTrailingZeros().toPlainString();
      case LocalTime time -> AttributeTable.cell(time.toNanoOfDay() / 1e9);
      case Double number -> AttributeTable.cell(number);
      case Float number -> AttributeTable.cell(Double.parseDouble(number.toString()));
      case Boolean truth -> truth ? "1" : "0";
      case byte[] bytes -> new String(bytes, StandardCharsets.UTF_8);
      default -> value.toString();
    };
  }
}
