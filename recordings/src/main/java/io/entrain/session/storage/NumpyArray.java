package io.entrain.session.storage;

import io.entrain.attributes.AttributeTable;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import io.entrain.files.TextBytes;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An array in NumPy's format {@code .npy}. Arrays of Python objects are refused, because reading them would execute code.
 *
 * @param file file that contains it; for messages
 * @param what name of the array, if the file has several; for messages
 * @param elements all elements in C order: {@code double[]} or {@code String[]}
 * @param exact whole numbers that have more digits than a {@code double}, as texts; otherwise empty
 */
public record NumpyArray(Path file, String what, long[] shape, Object elements, Optional<String[]> exact) {
  private static final byte[] MAGIC = {(byte) 0x93, 'N', 'U', 'M', 'P', 'Y'};
  private static final int MAX_HEADER = 1 << 16;
  private static final int CHUNK = 1 << 20;
  private static final Pattern TYPE = Pattern.compile("'descr'\\s*:\\s*'([<>|=]?[a-zA-Z]\\d*)'");
  private static final Pattern ORDER = Pattern.compile("'fortran_order'\\s*:\\s*(True|False)");
  /** Python 2 writes an L after the sizes. */
  private static final Pattern SHAPE = Pattern.compile("'shape'\\s*:\\s*\\(([\\d,\\sL]*)\\)");

  /** Reads a file {@code .npy}. */
  public static NumpyArray read(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      return read(file, "array", in, Files.size(file));
    } catch (IOException e) {
      throw IoFailures.reading(file, e);
    }
  }

  /** What comes before the data. */
  private record Header(String type, boolean fortran, long[] shape) {}

  /**
   * Reads an array from a stream.
   *
   * @param limit number of bytes that the stream can have at most
   * @throws DataFileException if it is not an array of numbers or texts
   */
  static NumpyArray read(Path file, String what, InputStream source, long limit) throws IOException {
    InputStream in = new BufferedInputStream(source, CHUNK);
    try {
      Header header = header(file, what, in);
      int size = elementBytes(file, what, header.type);
      long bytes = Math.max(1, size);
      for (long extent : header.shape) {
        bytes = extent > 0 && bytes > limit / extent ? Long.MAX_VALUE : bytes * extent;
      }
      if (bytes > limit) {
        throw new DataFileException(file, what, "is damaged: it is too short for its shape " + Arrays.toString(header.shape));
      }
      if (bytes > Integer.MAX_VALUE - 8) {
        throw new DataFileException(file, what + " has " + (bytes >> 20) + " MiB", "arrays of more than 2 GiB are not supported");
      }
      return elements(file, what, header, in);
    } catch (EOFException e) {
      throw new DataFileException(file, what, "is damaged: it ends too early", e);
    }
  }

  /** Reads a vector of which only the elements are in a stream. {@code type}: as in a header, such as {@code <f8}. */
  static NumpyArray read(Path file, String what, String type, long[] shape, InputStream in) throws IOException {
    return elements(file, what, new Header(type, false, shape), in);
  }

  private static NumpyArray elements(Path file, String what, Header header, InputStream in) throws IOException {
    int size = elementBytes(file, what, header.type);
    String type = header.type.replaceAll("[<>|=]", "");
    ByteOrder order = header.type.startsWith(">") ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN;
    int length = Math.toIntExact(Arrays.stream(header.shape).reduce(1, Math::multiplyExact));
    if (type.startsWith("U") || type.startsWith("S")) {
      Charset wide = order == ByteOrder.BIG_ENDIAN ? StandardCharsets.UTF_32BE : StandardCharsets.UTF_32LE;
      String[] texts = new String[length];
      try {
        for (int i = 0; i < length; i++) {
          byte[] bytes = exactly(in, size);
          texts[i] = type.startsWith("U") ? new String(bytes, wide).replace("\0", "") : TextBytes.decode(bytes);
        }
      } catch (CharacterCodingException e) {
        throw new DataFileException(file, what, IoFailures.reason(e), e);
      }
      return new NumpyArray(file, what, header.shape, texts, Optional.empty());
    }
    WholeNumbers exact = new WholeNumbers(type);
    double[] numbers = numbers(in, length, size, type, order, exact);
    double[] ordered = header.fortran ? AxisOrder.reverse(numbers, AxisOrder.reversed(header.shape)) : numbers;
    return new NumpyArray(file, what, header.shape, ordered, exact.texts());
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
    long length = Arrays.stream(shape).reduce(1, Math::multiplyExact);
    if (parts.stream().anyMatch(part -> part.isText() != first.isText()) || parts.stream().mapToLong(NumpyArray::length).sum() != length) {
      throw new DataFileException(first.file, first.what, "must have the same dimensions as the other parts of this array");
    }
    Object elements = first.isText()
        ? parts.stream().flatMap(part -> Arrays.stream(part.texts())).toArray(String[]::new)
        : parts.stream().flatMapToDouble(part -> Arrays.stream(part.numbers())).toArray();
    return new NumpyArray(first.file, first.what, shape, elements, Optional.empty());
  }

  /** Reads only the size of each dimension. */
  static long[] shape(Path file, String what, InputStream in) throws IOException {
    try {
      return header(file, what, in).shape;
    } catch (EOFException e) {
      throw new DataFileException(file, what, "is damaged: it ends too early", e);
    }
  }

  /** Whether the elements are texts. Reads only the header. */
  static boolean isText(Path file, String what, InputStream in) throws IOException {
    try {
      return header(file, what, in).type.matches("[<>|=]?[US].*");
    } catch (EOFException e) {
      throw new DataFileException(file, what, "is damaged: it ends too early", e);
    }
  }

  /** Reads the text before the data, which is a dictionary of Python. */
  static String headerText(Path file, String what, InputStream in) throws IOException {
    byte[] start = in.readNBytes(8);
    if (start.length < 8 || !Arrays.equals(start, 0, MAGIC.length, MAGIC, 0, MAGIC.length)) {
      throw new DataFileException(file, what, "is not a NumPy array");
    }
    int length = ByteBuffer.wrap(Arrays.copyOf(exactly(in, start[6] == 1 ? 2 : 4), 4)).order(ByteOrder.LITTLE_ENDIAN).getInt();
    if (length < 0 || length > MAX_HEADER) {
      throw new DataFileException(file, what, "is damaged: its header has " + length + " bytes");
    }
    return new String(exactly(in, length), StandardCharsets.ISO_8859_1);
  }

  private static Header header(Path file, String what, InputStream in) throws IOException {
    String header = headerText(file, what, in);
    Matcher type = TYPE.matcher(header);
    Matcher order = ORDER.matcher(header);
    Matcher shape = SHAPE.matcher(header);
    if (!type.find() || !order.find() || !shape.find()) {
      throw new DataFileException(file, what, "must contain plain numbers or texts; save each column as a separate array");
    }
    if (type.group(1).contains("O")) {
      throw new DataFileException(
          file, what,
          "contains Python objects, which are not read; save numbers, or texts with x.astype(str); fill up short trials with NaN");
    }
    long[] extents = Arrays.stream(shape.group(1).split(",")).map(text -> text.replace("L", "").strip()).filter(text -> !text.isEmpty())
        .mapToLong(text -> extent(file, what, text)).toArray();
    return new Header(type.group(1), order.group(1).equals("True"), extents);
  }

  private static long extent(Path file, String what, String text) {
    if (text.length() > 18) {
      throw new DataFileException(file, what, "is damaged: it has a size of " + text);
    }
    return Long.parseLong(text);
  }

  /** Bytes of an element, such as 8 for {@code <f8}. */
  static int elementBytes(Path file, String what, String type) {
    Matcher parts = Pattern.compile("[<>|=]?([a-zA-Z])(\\d{0,6})").matcher(type);
    if (parts.matches() && !parts.group(2).isEmpty()) {
      int size = Integer.parseInt(parts.group(2));
      boolean number = "fiu".contains(parts.group(1)) && (size == 2 || size == 4 || size == 8 || size == 1 && !parts.group(1).equals("f"));
      if (number || parts.group(1).equals("b") && size == 1 || parts.group(1).equals("S")) {
        return size;
      } else if (parts.group(1).equals("U")) {
        return 4 * size;
      }
    }
    throw new DataFileException(file, what + " has the type " + type, "must be numbers or texts");
  }

  /** Reads the bytes in pieces, so that a wrong length does not allocate much memory. */
  private static byte[] exactly(InputStream in, int count) throws IOException {
    byte[] bytes = in.readNBytes(count);
    if (bytes.length < count) {
      throw new EOFException();
    }
    return bytes;
  }

  /** The digits of whole numbers with 64 bits, if a {@code double} loses some. They are kept from the first such number on. */
  private static final class WholeNumbers {
    private final boolean signed;
    private final boolean possible;
    private String[] texts = new String[0];

    WholeNumbers(String type) {
      signed = type.equals("i8");
      possible = signed || type.equals("u8");
    }

    /** Adds some numbers that were also read as {@code double}. */
    void add(double[] numbers, int from, int count, ByteBuffer bytes) {
      if (possible && texts.length == 0 && Arrays.stream(numbers, from, from + count).anyMatch(number -> Math.abs(number) >= 1L << 53)) {
        texts = new String[numbers.length];
        Arrays.setAll(texts, i -> AttributeTable.cell(numbers[i]));
      }
      for (int i = 0; i < count && texts.length > 0; i++) {
        texts[from + i] = signed ? Long.toString(bytes.getLong(8 * i)) : Long.toUnsignedString(bytes.getLong(8 * i));
      }
    }

    Optional<String[]> texts() {
      return texts.length == 0 ? Optional.empty() : Optional.of(texts);
    }
  }

  private static double[] numbers(InputStream in, int length, int size, String type, ByteOrder order, WholeNumbers exact)
      throws IOException {
    byte[] chunk = new byte[Math.min(CHUNK, length * size)];
    ByteBuffer bytes = ByteBuffer.wrap(chunk).order(order);
    IntToDoubleFunction element = element(type, bytes);
    double[] numbers = new double[length];
    for (int from = 0; from < length; from += chunk.length / size) {
      int count = Math.min(chunk.length / size, length - from);
      if (in.readNBytes(chunk, 0, count * size) < count * size) {
        throw new EOFException();
      }
      for (int i = 0; i < count; i++) {
        numbers[from + i] = element.applyAsDouble(i);
      }
      exact.add(numbers, from, count, bytes);
    }
    return numbers;
  }

  /** Returns element i of some bytes as a number. */
  static IntToDoubleFunction element(String type, ByteBuffer bytes) {
    return switch (type) {
      case "f8" -> i -> bytes.getDouble(8 * i);
      case "f4" -> i -> bytes.getFloat(4 * i);
      case "f2" -> i -> Float.float16ToFloat(bytes.getShort(2 * i));
      case "i8" -> i -> bytes.getLong(8 * i);
      case "u8" -> i -> bytes.getLong(8 * i) >= 0 ? bytes.getLong(8 * i) : (bytes.getLong(8 * i) >>> 1) * 2.0;
      case "i4" -> i -> bytes.getInt(4 * i);
      case "u4" -> i -> Integer.toUnsignedLong(bytes.getInt(4 * i));
      case "i2" -> i -> bytes.getShort(2 * i);
      case "u2" -> i -> Short.toUnsignedInt(bytes.getShort(2 * i));
      case "i1" -> i -> bytes.get(i);
      default -> i -> Byte.toUnsignedInt(bytes.get(i));
    };
  }

  public int length() {
    return elements instanceof double[] numbers ? numbers.length : ((String[]) elements).length;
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
    if (exact.isPresent()) {
      return exact.get();
    }
    return elements instanceof String[] texts ? texts : Arrays.stream(numbers()).mapToObj(AttributeTable::cell).toArray(String[]::new);
  }
}
