package io.entrain.hdf5;

import io.entrain.files.DataFileException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A numeric dataset in an open {@link Hdf5File}. It can be read completely or in parts, in C order. Numbers are converted if they fit into
 * the requested type; otherwise reading fails. Integers beyond 2^53 are rounded when they are read as {@code double}. Not thread-safe.
 */
public final class NumericDataset {
  private static final int BUFFER_BYTES = 1 << 20;

  private final Hdf5File file;
  private final String name;
  private final DatasetHeader header;
  private final NumberFormat format;
  private @Nullable DatasetBytes bytes;

  NumericDataset(Hdf5File file, String name, DatasetHeader header, NumberFormat format) {
    this.file = file;
    this.name = name;
    this.header = header;
    this.format = format;
  }

  static ByteBuffer newBuffer() {
    return ByteBuffer.allocateDirect(BUFFER_BYTES);
  }

  /** Size of each dimension; empty for a scalar. */
  public long[] shape() {
    return header.shape().clone();
  }

  /** Whether it has integers. */
  public boolean isWhole() {
    return !format.floating();
  }

  /** Total number of elements. */
  public long length() {
    return Arrays.stream(header.shape()).reduce(1, Math::multiplyExact);
  }

  /**
   * Checks a number of elements against the file size. To be called before an array of this size is allocated.
   *
   * @throws DataFileException if the file is too small for so many elements, even if it is compressed
   */
  public void requirePlausible(long count) {
    long needed = Math.multiplyExact(count, format.bytes());
    require(
        DatasetBytes.canHold(file.size(), needed),
        "should have " + needed + " bytes, which a file of " + file.size() + " bytes cannot contain");
  }

  /** Reads all elements. The dataset must have 16 or 32 bit floating-point numbers. */
  public float[] floats() {
    float[] values = new float[arrayLength()];
    read(0, values, 0, values.length);
    return values;
  }

  /** Reads all elements of any numeric dataset. */
  public double[] doubles() {
    double[] values = new double[arrayLength()];
    read(0, values, 0, values.length);
    return values;
  }

  /** Reads all elements of an integer dataset. */
  public int[] ints() {
    int[] values = new int[arrayLength()];
    read(0, values, 0, values.length);
    return values;
  }

  /** Reads all elements of an integer dataset. */
  public long[] longs() {
    long[] values = new long[arrayLength()];
    read(0, values, 0, values.length);
    return values;
  }

  /**
   * Reads all elements as nested arrays, such as {@code float[][][]}: the opposite of {@link Hdf5Writer#array}.
   *
   * @param expected size that each dimension must have; negative: any
   */
  public <T> T array(Class<T> type, long... expected) {
    long[] shape = header.shape();
    if (shape.length != expected.length || IntStream.range(0, shape.length).anyMatch(i -> expected[i] >= 0 && expected[i] != shape[i])) {
      throw new DataFileException(
          file.path(), "dataset " + name + " has the shape " + Arrays.toString(shape),
          "must have " + Arrays.toString(expected).replace("-1", "any"));
    }
    Class<?> element = type;
    while (element.isArray()) {
      element = element.getComponentType();
    }
    Object all = switch (ElementType.of(element)) {
      case FLOAT32 -> floats();
      case FLOAT64 -> doubles();
      case INT32 -> ints();
      case INT64 -> longs();
    };
    requirePlausible(Arrays.stream(shape).map(size -> Math.max(1, size)).reduce(1, Math::multiplyExact)); // arrays may be empty
    Object nested = Array.newInstance(element, Arrays.stream(shape).mapToInt(Math::toIntExact).toArray());
    fill(nested, all, 0);
    return type.cast(nested);
  }

  /** Copies the elements of {@code all} from position {@code from} on. Returns the position after the last one. */
  private static int fill(Object nested, Object all, int from) {
    if (!(nested instanceof Object[] parts)) {
      System.arraycopy(all, from, nested, 0, Array.getLength(nested));
      return from + Array.getLength(nested);
    }
    int next = from;
    for (Object part : parts) {
      next = fill(part, all, next);
    }
    return next;
  }

  /** Reads {@code count} elements, starting with element {@code from}, to {@code target[at ..]}. */
  public void read(long from, float[] target, int at, int count) {
    require(format.floating() && format.bytes() <= Float.BYTES, "must contain floating-point numbers of at most 32 bit");
    read(
        from, target, at, count, ValueLayout.JAVA_FLOAT_UNALIGNED,
        (memory, byteAt, i) -> target[i] = (float) format.toDouble(memory, byteAt));
  }

  /** As {@link #read(long, float[], int, int)}. */
  public void read(long from, double[] target, int at, int count) {
    read(from, target, at, count, ValueLayout.JAVA_DOUBLE_UNALIGNED, (memory, byteAt, i) -> target[i] = format.toDouble(memory, byteAt));
  }

  /** As {@link #read(long, float[], int, int)}. */
  public void read(long from, int[] target, int at, int count) {
    require(!format.floating(), "must contain integers");
    read(from, target, at, count, ValueLayout.JAVA_INT_UNALIGNED, (memory, byteAt, i) -> target[i] = toInt(format.toLong(memory, byteAt)));
  }

  /** As {@link #read(long, float[], int, int)}. */
  public void read(long from, long[] target, int at, int count) {
    require(!format.floating(), "must contain integers");
    read(from, target, at, count, ValueLayout.JAVA_LONG_UNALIGNED, (memory, byteAt, i) -> target[i] = format.toLong(memory, byteAt));
  }

  /** Converts one number and stores it in the target array. */
  private interface Conversion {
    void store(MemorySegment memory, long byteAt, int index);
  }

  private void read(long from, Object target, int at, int count, ValueLayout layout, Conversion conversion) {
    if (from < 0 || count < 0 || from + count > length()) {
      throw new IndexOutOfBoundsException(name + ": numbers " + from + " to " + (from + count) + " of " + length());
    }
    boolean same = format.is(layout);
    ValueLayout stored = layout.withOrder(format.order());
    ByteBuffer buffer = file.buffer();
    MemorySegment memory = MemorySegment.ofBuffer(buffer.clear());
    int size = format.bytes();
    int room = buffer.capacity() / size;
    for (int done = 0; done < count;) {
      int now = Math.min(room, count - done);
      fill(buffer, (from + done) * size, now * size);
      if (same) {
        MemorySegment.copy(memory, stored, 0, target, at + done, now);
      } else if (target instanceof int[] ints && format.is(ValueLayout.JAVA_LONG)) {
        narrow(memory.asSlice(0, (long) now * size).toArray(ValueLayout.JAVA_LONG_UNALIGNED.withOrder(format.order())), ints, at + done);
      } else {
        for (int i = 0; i < now; i++) {
          convert(conversion, memory, i * size, at + done + i);
        }
      }
      done += now;
    }
  }

  /** Files have the neurons of millions of spikes in 64 bits, which would be slow to convert one by one. */
  private void narrow(long[] values, int[] target, int at) {
    try {
      for (int i = 0; i < values.length; i++) {
        target[at + i] = toInt(values[i]);
      }
    } catch (ArithmeticException e) {
      throw new DataFileException(file.path(), what(), String.valueOf(e.getMessage()), e);
    }
  }

  private void fill(ByteBuffer buffer, long byteFrom, int byteCount) {
    DatasetBytes data = open();
    LibraryCall.run(file.path(), "dataset " + name, () -> data.read(byteFrom, buffer.clear().limit(byteCount)));
  }

  /** Opens the data when it is first read. */
  private DatasetBytes open() {
    if (bytes == null) {
      bytes = file.bytes(name, header);
    }
    return bytes;
  }

  private void convert(Conversion conversion, MemorySegment memory, int byteAt, int index) {
    try {
      conversion.store(memory, byteAt, index);
    } catch (ArithmeticException e) {
      throw new DataFileException(file.path(), what(), String.valueOf(e.getMessage()), e);
    }
  }

  private static int toInt(long value) {
    if (value != (int) value) {
      throw new ArithmeticException("contains " + value + ", which is too large");
    }
    return (int) value;
  }

  private int arrayLength() {
    open();
    requirePlausible(length());
    require(length() <= Integer.MAX_VALUE - 8, "has " + length() + " elements, too many for one array");
    return (int) length();
  }

  private void require(boolean condition, String rule) {
    if (!condition) {
      throw new DataFileException(file.path(), what(), rule);
    }
  }

  private String what() {
    return "dataset " + name + " (" + Shapes.describe(header.shape()) + ")";
  }
}
