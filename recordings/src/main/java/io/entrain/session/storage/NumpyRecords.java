package io.entrain.session.storage;

import io.entrain.files.DataFileException;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads structured arrays of NumPy: vectors whose elements have several numbers or texts, each with a name. */
public final class NumpyRecords {
  private static final Pattern RECORD = Pattern.compile("'descr'\\s*:\\s*\\[(.*?)\\],?\\s*'fortran_order'");
  private static final Pattern FIELD = Pattern.compile("\\(\\s*'([^']+)',\\s*'([<>|=]?[a-zA-Z]\\d+)'\\s*\\)[,\\s]*");

  private NumpyRecords() {}

  /** The names of all fields; empty if an array is not a structured one, or if a field is an array itself. */
  static List<String> fields(String header) {
    return List.copyOf(types(header).keySet());
  }

  private static Map<String, String> types(String header) {
    Map<String, String> types = new LinkedHashMap<>();
    Matcher record = RECORD.matcher(header);
    if (record.find()) {
      Matcher field = FIELD.matcher(record.group(1));
      int end = 0;
      while (field.find() && field.start() == end) {
        types.put(field.group(1), field.group(2));
        end = field.end();
      }
      if (end < record.group(1).length()) {
        return Map.of();
      }
    }
    return types;
  }

  /** Reads all records of a file {@code .npy}; the result has the numbers of each field. */
  public static Map<String, double[]> read(Path file) throws IOException {
    Map<String, double[]> found = new LinkedHashMap<>();
    List<String> fields;
    try (InputStream in = Files.newInputStream(file)) {
      fields = fields(NumpyArray.headerText(file, "array", in));
    }
    if (fields.isEmpty()) {
      throw new DataFileException(file, "array", "must be a structured array");
    }
    for (String field : fields) {
      try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
        found.put(field, field(file, "array", in, Files.size(file), field).numbers());
      }
    }
    return found;
  }

  /**
   * Reads one field of all records.
   *
   * @param limit number of bytes that the stream can have at most
   */
  static NumpyArray field(Path file, String what, InputStream in, long limit, String name) throws IOException {
    Map<String, String> types = types(NumpyArray.headerText(file, what, in));
    int size = 0;
    int offset = 0;
    for (Map.Entry<String, String> field : types.entrySet()) {
      offset = field.getKey().equals(name) ? size : offset;
      size += NumpyArray.elementBytes(file, "field " + field.getKey(), field.getValue());
    }
    String type = types.getOrDefault(name, "");
    int bytes = NumpyArray.elementBytes(file, "field " + name, type);
    byte[] record = new byte[size];
    ByteArrayOutputStream values = new ByteArrayOutputStream();
    long records = 0;
    while (size > 0 && (records + 1) * size <= limit && in.readNBytes(record, 0, size) == size) {
      values.write(record, offset, bytes);
      records++;
    }
    return NumpyArray.read(
        file, what + ", field " + name, type, new long[] {records}, new ByteArrayInputStream(values.toByteArray()));
  }
}
