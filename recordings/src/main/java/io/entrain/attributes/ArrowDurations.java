package io.entrain.attributes;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

/**
 * Finds the columns of durations in a Parquet file. Parquet has no such type, so pandas and polars store whole numbers, and name their unit
 * in an Arrow schema beside them. That is a FlatBuffers message; the numbers below are those of Schema.fbs of Apache Arrow.
 */
final class ArrowDurations {
  private static final int MESSAGE_HEADER = 2;
  private static final int SCHEMA_FIELDS = 1;
  private static final int FIELD_NAME = 0;
  private static final int FIELD_KIND = 2;
  private static final int FIELD_TYPE = 3;
  private static final int DURATION = 18;
  private static final int MILLISECONDS = 1;

  private final ByteBuffer bytes;

  private ArrowDurations(byte[] message) {
    bytes = ByteBuffer.wrap(message).order(ByteOrder.LITTLE_ENDIAN);
  }

  /** For each column of durations, the number of decimals of a second that its unit has. */
  static Map<String, Integer> decimals(Map<String, String> metadata) {
    String schema = metadata.get("ARROW:schema");
    return schema == null ? Map.of() : new ArrowDurations(Base64.getMimeDecoder().decode(schema)).decimals();
  }

  private Map<String, Integer> decimals() {
    int root = target(bytes.getInt(0) == -1 ? 2 * Integer.BYTES : Integer.BYTES); // after a marker and the length
    int fields = target(field(target(field(root, MESSAGE_HEADER)), SCHEMA_FIELDS));
    Map<String, Integer> decimals = new HashMap<>();
    for (int i = 1; i <= bytes.getInt(fields); i++) {
      int column = target(fields + i * Integer.BYTES);
      int kind = field(column, FIELD_KIND);
      if (kind > 0 && bytes.get(kind) == DURATION) {
        int name = target(field(column, FIELD_NAME));
        int unit = field(target(field(column, FIELD_TYPE)), 0);
        decimals.put(
            new String(bytes.array(), name + Integer.BYTES, bytes.getInt(name), StandardCharsets.UTF_8),
            3 * (unit == 0 ? MILLISECONDS : bytes.getShort(unit)));
      }
    }
    return decimals;
  }

  private int target(int reference) {
    return reference + bytes.getInt(reference);
  }

  /** The position of a field of a table; 0 if it has its default value. */
  private int field(int table, int number) {
    int offsets = table - bytes.getInt(table);
    int entry = Short.BYTES * (2 + number);
    return entry >= bytes.getShort(offsets) || bytes.getShort(offsets + entry) == 0 ? 0 : table + bytes.getShort(offsets + entry);
  }
}
