package io.entrain.recordings.session.storage;

import io.entrain.attributes.AttributeTable;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import io.entrain.files.TextBytes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntToDoubleFunction;

/**
 * An array in NumPy's format {@code .npy}, or a field of a structured one.
 *
 * @param file file that contains it; for messages
 * @param what name of the array, if the file has several; for messages
 * @param elements all elements in C order: {@code double[]} or {@code String[]}
 * @param exact by their position, the digits of whole numbers that have more of them than a {@code double}
 */
public record NumpyArray(Path file, String what, long[] shape, Object elements, Map<Integer, String> exact) {
  private static final int CHUNK_BYTES = 1 << 13;

  /** Reads a file {@code .npy}. */
  public static NumpyArray read(Path file) {
    return read(file, "");
  }

  /** Reads a field of a structured array. */
  public static NumpyArray read(Path file, String field) {
    try (InputStream in = Files.newInputStream(file)) {
      return read(NumpyHeader.read(file, "array", in), field, in, Files.size(file));
    } catch (IOException e) {
      throw IoFailures.reading(file, e);
    }
  }

  /**
   * Reads the elements that follow a header.
   *
   * @param field empty if the array is not structured
   * @param limit number of bytes that the stream can have at most
   * @throws DataFileException if they are neither numbers nor texts
   */
  static NumpyArray read(NumpyHeader header, String field, InputStream in, long limit) throws IOException {
    String type = header.type(field);
    int size = header.bytes(field);
    long elementBytes = header.types().keySet().stream().mapToLong(header::bytes).sum();
    int length = header.length(elementBytes, limit);
    int stride = (int) elementBytes;
    int offset = header.types().keySet().stream().takeWhile(other -> !other.equals(field)).mapToInt(header::bytes).sum();
    boolean bigEndian = header.types().getOrDefault(field, "").startsWith(">");
    boolean whole = type.equals("i8") || type.equals("u8");
    String[] texts = new String[header.isText(field) ? length : 0];
    double[] numbers = new double[length - texts.length];
    Map<Integer, String> exact = new HashMap<>();
    int perChunk = CHUNK_BYTES / (stride + 1) + 1;
    for (int from = 0; from < length; from += perChunk) {
      int count = Math.min(perChunk, length - from);
      byte[] chunk = NumpyHeader.exactly(header.file(), header.what(), in, count * stride);
      ByteBuffer bytes = ByteBuffer.wrap(chunk).order(bigEndian ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN);
      if (texts.length > 0) {
        for (int i = from, at = offset; i < from + count; i++, at += stride) {
          texts[i] = text(header, type, Arrays.copyOfRange(chunk, at, at + size), bigEndian);
        }
        continue;
      }
      copy(number(type, bytes, chunk), offset, stride, numbers, from, count);
      for (int i = from, at = offset; whole && i < from + count; i++, at += stride) {
        if (Math.abs(numbers[i]) >= 1L << 53) {
          exact.put(i, type.equals("i8") ? Long.toString(bytes.getLong(at)) : Long.toUnsignedString(bytes.getLong(at)));
        }
      }
    }
    double[] ordered = header.fortran() && numbers.length > 0 ? AxisOrder.reverse(numbers, AxisOrder.reversed(header.shape())) : numbers;
    return new NumpyArray(header.file(), header.what(), header.shape(), header.isText(field) ? texts : ordered, exact);
  }

  private static void copy(IntToDoubleFunction number, int offset, int stride, double[] numbers, int from, int count) {
    for (int i = 0; i < count; i++) {
      numbers[from + i] = number.applyAsDouble(offset + i * stride);
    }
  }

  private static String text(NumpyHeader header, String type, byte[] bytes, boolean bigEndian) {
    try {
      return type.startsWith("U")
          ? new String(bytes, bigEndian ? StandardCharsets.UTF_32BE : StandardCharsets.UTF_32LE).replace("\0", "")
          : TextBytes.decode(bytes);
    } catch (IOException e) {
      throw new DataFileException(header.file(), header.what(), IoFailures.reason(e), e);
    }
  }

  /** Returns the number at a position of some bytes. Single bytes are read faster from their array, {@code chunk}. */
  private static IntToDoubleFunction number(String type, ByteBuffer bytes, byte[] chunk) {
    return switch (type) {
      case "f8" -> bytes::getDouble;
      case "f4" -> bytes::getFloat;
      case "f2" -> at -> Float.float16ToFloat(bytes.getShort(at));
      case "i8" -> bytes::getLong;
      case "u8" -> at -> bytes.getLong(at) >= 0 ? bytes.getLong(at) : (bytes.getLong(at) >>> 1) * 2.0;
      case "i4" -> bytes::getInt;
      case "u4" -> at -> Integer.toUnsignedLong(bytes.getInt(at));
      case "i2" -> bytes::getShort;
      case "u2" -> at -> Short.toUnsignedInt(bytes.getShort(at));
      case "i1" -> at -> chunk[at];
      default -> at -> chunk[at] & 0xFF;
    };
  }

  /**
   * Joins arrays along their first dimension.
   *
   * @throws DataFileException if they differ in type or in another dimension
   */
  public static NumpyArray joined(List<NumpyArray> parts) {
    NumpyArray first = parts.getFirst();
    long[] shape = first.shape.clone();
    shape[0] = parts.stream().mapToLong(part -> part.shape.length == 0 ? 1 : part.shape[0]).sum();
    if (parts.stream().anyMatch(part -> part.isText() != first.isText())
        || parts.stream().mapToLong(NumpyArray::length).sum() != AxisOrder.size(shape)) {
      throw new DataFileException(first.file, first.what, "must have the same dimensions as the other parts of this array");
    }
    Object elements = first.isText()
        ? parts.stream().flatMap(part -> Arrays.stream(part.texts())).toArray(String[]::new)
        : parts.stream().flatMapToDouble(part -> Arrays.stream(part.numbers())).toArray();
    return new NumpyArray(first.file, first.what, shape, elements, Map.of());
  }

  public int length() {
    return (int) AxisOrder.size(shape);
  }

  boolean isText() {
    return elements instanceof String[];
  }

  /** All elements in C order. Not copied. */
  public double[] numbers() {
    if (elements instanceof double[] numbers) {
      return numbers;
    }
    throw new DataFileException(file, what + " contains texts", "must be numbers");
  }

  /** All elements in C order, as texts. */
  public String[] texts() {
    if (elements instanceof String[] texts) {
      return texts;
    }
    String[] cells = AttributeTable.cells(numbers());
    exact.forEach((position, digits) -> cells[position] = digits);
    return cells;
  }
}
