package io.entrain.attributes;

import dev.hardwood.InputFile;
import dev.hardwood.metadata.LogicalType;
import dev.hardwood.reader.ColumnReader;
import dev.hardwood.reader.ParquetFileReader;
import dev.hardwood.reader.RowReader;
import dev.hardwood.row.PqList;
import dev.hardwood.schema.ColumnProjection;
import dev.hardwood.schema.SchemaNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalTime;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the columns of a Parquet file that have one value in each row. A list of spike times gives a row for each spike. */
final class ParquetRows implements TypedRows {
  /** The library would tell on standard error which vectors it uses. Loggers keep their level only while something refers to them. */
  private static final Logger LIBRARY_LOG = Logger.getLogger("dev.hardwood");

  /** Larger whole numbers, such as ids, would lose digits. */
  private static final long MAX_EXACT = 999_999_999_999_999L;

  private final ParquetFileReader parquet;
  private final RowReader reader;
  private final Map<String, TextColumn> texts = new HashMap<>();
  private final List<SchemaNode.PrimitiveNode> columns;
  private final Map<String, Integer> durations;
  /** The column with a list of spike times for each unit; there is at most one. */
  private final List<String> lists;
  private Object[] values = new Object[0];
  private Iterator<Object> spikes = Collections.emptyIterator();
  private boolean named;

  private ParquetRows(ParquetFileReader parquet) throws IOException {
    this.parquet = parquet;
    columns = parquet.getFileSchema().getRootNode().children().stream()
        .filter(node -> node instanceof SchemaNode.PrimitiveNode && node.maxRepetitionLevel() == 0)
        .map(SchemaNode.PrimitiveNode.class::cast).toList();
    boolean ofUnits = columns.stream().anyMatch(column -> column.name().matches("(?i)(unit|cluster|neuron|cell).*|id"));
    lists = parquet.getFileSchema().getRootNode().children().stream()
        .filter(node -> ofUnits && node instanceof SchemaNode.GroupNode group && group.isList()).map(SchemaNode::name)
        .filter(name -> name.matches("(?i)spike.?time.*|spikes|times|timestamps")).limit(1).toList();
    durations = ArrowDurations.decimals(parquet.getFileMetaData().keyValueMetadata());
    List<String> others =
        columns.stream().filter(column -> !(column.logicalType() instanceof LogicalType.StringType)).map(SchemaNode::name).toList();
    // A projection would take a name with a dot for a path.
    if (others.isEmpty() || !lists.isEmpty()
        || columns.stream().map(SchemaNode::name).anyMatch(name -> name.isBlank() || name.contains("."))) {
      reader = parquet.rowReader();
      return;
    }
    reader = parquet.buildRowReader().projection(ColumnProjection.columns(others.toArray(String[]::new))).build();
    for (SchemaNode.PrimitiveNode column : columns) {
      if (!others.contains(column.name())) {
        texts.put(column.name(), new TextColumn(parquet, column));
      }
    }
  }

  /** Texts are read in small batches. A reader of rows takes so many at once that long texts would fill the heap. */
  private static final class TextColumn {
    private static final int BATCH = 4096;

    private final ColumnReader reader;
    private String[] batch = new String[0];
    private int position;

    TextColumn(ParquetFileReader parquet, SchemaNode.PrimitiveNode column) throws IOException {
      reader = parquet.buildColumnReader(column.columnIndex()).batchSize(BATCH).build();
    }

    String next() throws IOException {
      while (position == batch.length) {
        if (!reader.nextBatch()) {
          throw new IllegalStateException("a column of texts ends before the others");
        }
        batch = reader.getStrings();
        position = 0;
      }
      return Objects.requireNonNullElse(batch[position++], "");
    }
  }

  /** The first row has the names of the columns. */
  static ParquetRows open(Path file) throws IOException {
    LIBRARY_LOG.setLevel(Level.OFF);
    ParquetFileReader parquet = ParquetFileReader.open(InputFile.of(file));
    try {
      return new ParquetRows(parquet);
    } catch (IOException | RuntimeException e) {
      parquet.close();
      throw e;
    }
  }

  @Override
  public @Nullable List<Object> next() throws IOException {
    if (!named) {
      named = true;
      return Stream.<Object>concat(columns.stream().map(SchemaNode::name), lists.stream()).toList();
    }
    while (!spikes.hasNext()) {
      if (!reader.hasNext()) {
        return null;
      }
      reader.next();
      values = new Object[columns.size()];
      for (int i = 0; i < values.length; i++) {
        values[i] = value(columns.get(i));
      }
      if (lists.isEmpty()) {
        return Arrays.asList(values);
      } else if (reader.getValue(lists.getFirst()) instanceof PqList list) {
        spikes = list.values().iterator();
      }
    }
    Object[] row = Arrays.copyOf(values, values.length + 1);
    Object time = spikes.next();
    row[values.length] = time instanceof Double ? time : Objects.toString(time, "");
    return Arrays.asList(row);
  }

  @Override
  public long count() {
    return parquet.getFileMetaData().numRows();
  }

  @Override
  public void close() throws IOException {
    try (parquet) {
      for (TextColumn column : texts.values()) {
        column.reader.close();
      }
      reader.close();
    }
  }

  private Object value(SchemaNode.PrimitiveNode column) throws IOException {
    TextColumn ofTexts = texts.get(column.name());
    Object value = ofTexts == null ? reader.getValue(column.name()) : ofTexts.next();
    return switch (value) {
      case Double number when Double.isFinite(number) -> number;
      case Integer number when number >= 0 -> number.doubleValue();
      case Long number when number >= 0 && number <= MAX_EXACT && !durations.containsKey(column.name()) -> number.doubleValue();
      case null, default -> text(value, column, durations);
    };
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
