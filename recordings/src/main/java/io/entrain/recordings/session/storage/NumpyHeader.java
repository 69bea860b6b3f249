package io.entrain.recordings.session.storage;

import io.entrain.files.DataFileException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What comes before the elements of an array in NumPy's format.
 *
 * @param file file that contains the array; for messages
 * @param what name of the array; for messages
 * @param types the type of each field of a structured array, such as {@code <f8}; a plain array has one field without a name
 */
record NumpyHeader(Path file, String what, Map<String, String> types, boolean fortran, long[] shape) {
  private static final String MAGIC = "\u0093NUMPY";
  private static final int MAX_BYTES = 1 << 16;
  private static final String FIELD = "\\(\\s*'([^']+)',\\s*'([<>|=]?[a-zA-Z]\\d+)'\\s*\\)[,\\s]*";
  private static final Pattern TYPE = Pattern.compile("'descr'\\s*:\\s*(?:'([<>|=]?[a-zA-Z]\\d*)'|\\[((?:" + FIELD + ")++)])");
  private static final Pattern ORDER = Pattern.compile("'fortran_order'\\s*:\\s*(True|False)");

  /** Python 2 writes an L after the sizes. */
  private static final Pattern SHAPE = Pattern.compile("'shape'\\s*:\\s*\\(([\\d,\\sL]*)\\)");

  /** Arrays of Python objects are refused, because reading them would execute code. */
  static NumpyHeader read(Path file, String what, InputStream in) throws IOException {
    String start = new String(in.readNBytes(8), StandardCharsets.ISO_8859_1);
    if (start.length() < 8 || !start.startsWith(MAGIC)) {
      throw new DataFileException(file, what, "is not a NumPy array");
    }
    byte[] digits = exactly(file, what, in, start.charAt(6) == 1 ? 2 : 4);
    int length = ByteBuffer.wrap(Arrays.copyOf(digits, 4)).order(ByteOrder.LITTLE_ENDIAN).getInt();
    if (length < 0 || length > MAX_BYTES) {
      throw new DataFileException(file, what, "is damaged: its header has " + length + " bytes");
    }
    String text = new String(exactly(file, what, in, length), start.charAt(6) < 3 ? StandardCharsets.ISO_8859_1 : StandardCharsets.UTF_8);
    Matcher type = TYPE.matcher(text);
    Matcher order = ORDER.matcher(text);
    Matcher shape = SHAPE.matcher(text);
    if (!type.find() || !order.find() || !shape.find()) {
      throw notPlain(file, what);
    }
    Map<String, String> types = new LinkedHashMap<>();
    if (type.group(1) == null) {
      Pattern.compile(FIELD).matcher(type.group(2)).results().forEach(field -> types.put(field.group(1), field.group(2)));
    } else if (type.group(1).contains("O")) {
      throw new DataFileException(
          file, what,
          "contains Python objects, which are not read; save numbers, or texts with x.astype(str); fill up short trials with NaN");
    } else {
      types.put("", type.group(1));
    }
    long[] extents = Pattern.compile("\\d+").matcher(shape.group(1)).results().mapToLong(size -> {
      if (size.group().length() > 18) {
        throw new DataFileException(file, what, "is damaged: it has a size of " + size.group());
      }
      return Long.parseLong(size.group());
    }).toArray();
    return new NumpyHeader(file, what, types, order.group(1).equals("True"), extents);
  }

  private static DataFileException notPlain(Path file, String what) {
    return new DataFileException(file, what, "must contain plain numbers or texts; save each column as a separate array");
  }

  static byte[] exactly(Path file, String what, InputStream in, int count) throws IOException {
    byte[] bytes = new byte[count];
    if (in.readNBytes(bytes, 0, count) < count) {
      throw new DataFileException(file, what, "is damaged: it ends too early");
    }
    return bytes;
  }

  /** The type of a field without its byte order, such as {@code f8}. */
  String type(String field) {
    if (!types.containsKey(field)) {
      throw field.isEmpty()
          ? notPlain(file, what)
          : new DataFileException(file, what, "must be a structured array with the field " + field);
    }
    return types.get(field).replaceAll("[<>|=]", "");
  }

  boolean isTruthValues(String field) {
    return type(field).equals("b1");
  }

  boolean isText(String field) {
    return type(field).matches("[US].*");
  }

  /** The bytes that a field has in each element. */
  int bytes(String field) {
    String type = type(field);
    if (!type.matches("[fiu][248]|[iub]1|[SU]\\d{1,6}")) {
      throw new DataFileException(
          file, (field.isEmpty() ? what : "field " + field) + " has the type " + types.get(field), "must be numbers or texts");
    }
    return Integer.parseInt(type.substring(1)) * (type.startsWith("U") ? 4 : 1);
  }

  /**
   * The number of elements.
   *
   * @param limit number of bytes that the array can have at most
   */
  int length(long elementBytes, long limit) {
    double bytes = Arrays.stream(shape).asDoubleStream().reduce((double) Math.max(1, elementBytes), (product, extent) -> product * extent);
    if (bytes > limit) {
      throw new DataFileException(file, what, "is damaged: it is too short for its shape " + Arrays.toString(shape));
    } else if (bytes > Integer.MAX_VALUE - 8) {
      throw new DataFileException(file, what + " has " + ((long) bytes >> 20) + " MiB", "arrays of more than 2 GiB are not supported");
    }
    return (int) (bytes / Math.max(1, elementBytes));
  }
}
