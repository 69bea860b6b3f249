package io.entrain.hdf5;

import io.jhdf.object.datatype.BitField;
import io.jhdf.object.datatype.DataType;
import io.jhdf.object.datatype.EnumDataType;
import io.jhdf.object.datatype.FixedPoint;
import io.jhdf.object.datatype.FloatingPoint;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;
import java.util.Map;
import java.util.Optional;

/** The format of stored numbers. */
record NumberFormat(Kind kind, int bytes, ByteOrder order) {
  private static final Map<Integer, String> TRUTH_VALUES = Map.of(0, "FALSE", 1, "TRUE");

  enum Kind {
    FLOATING,
    SIGNED,
    UNSIGNED
  }

  /**
   * The format of a plain number; empty for all other types, such as strings, compounds, references and numbers with unused bits. Truth
   * values are the numbers 0 and 1: Julia stores them as bit fields, h5py as an enumeration of FALSE and TRUE.
   */
  static Optional<NumberFormat> of(DataType type) {
    return switch (type) {
      case FloatingPoint real when isIeee(real) -> Optional.of(new NumberFormat(Kind.FLOATING, real.getSize(), real.getByteOrder()));
      case FixedPoint integer when isPlain(integer) ->
          Optional.of(new NumberFormat(integer.isSigned() ? Kind.SIGNED : Kind.UNSIGNED, integer.getSize(), integer.getByteOrder()));
      case BitField bits when isPower(bits.getSize()) -> Optional.of(new NumberFormat(Kind.UNSIGNED, bits.getSize(), bits.getByteOrder()));
      case EnumDataType names when names.getEnumMapping().equals(TRUTH_VALUES) -> of(names.getBaseType());
      default -> Optional.empty();
    };
  }

  private static boolean isIeee(FloatingPoint type) {
    if (type.getBitOffset() != 0 || type.getBitPrecision() != 8 * type.getSize()) {
      return false;
    }
    return switch (type.getSize()) {
      case 2 -> type.getExponentSize() == 5 && type.getExponentBias() == 15;
      case 4 -> type.getExponentSize() == 8 && type.getExponentBias() == 127;
      case 8 -> type.getExponentSize() == 11 && type.getExponentBias() == 1023;
      default -> false;
    };
  }

  private static boolean isPlain(FixedPoint type) {
    int size = type.getSize();
    return type.getBitOffset() == 0 && type.getBitPrecision() == 8 * size && isPower(size);
  }

  private static boolean isPower(int size) {
    return Integer.bitCount(size) == 1 && size <= 8;
  }

  boolean floating() {
    return kind == Kind.FLOATING;
  }

  /** Whether {@code layout} is the same format, apart from the byte order. */
  boolean is(ValueLayout layout) {
    boolean floatingLayout = layout.carrier() == float.class || layout.carrier() == double.class;
    return layout.byteSize() == bytes && floatingLayout == floating() && kind != Kind.UNSIGNED;
  }

  /** Reads the number at byte {@code at}. Integers beyond 2^53 are rounded. */
  double toDouble(MemorySegment memory, long at) {
    if (floating()) {
      return switch (bytes) {
        case 2 -> Float.float16ToFloat(word16(memory, at));
        case 4 -> Float.intBitsToFloat(word32(memory, at));
        default -> Double.longBitsToDouble(word64(memory, at));
      };
    }
    long value = integer(memory, at);
    return kind == Kind.UNSIGNED && value < 0 ? (value >>> 1 | value & 1) * 2.0 : value;
  }

  /**
   * Reads the integer at byte {@code at}.
   *
   * @throws ArithmeticException if it does not fit into a {@code long}
   */
  long toLong(MemorySegment memory, long at) {
    long value = integer(memory, at);
    if (kind == Kind.UNSIGNED && value < 0) {
      throw new ArithmeticException("contains " + Long.toUnsignedString(value) + ", which is too large");
    }
    return value;
  }

  private long integer(MemorySegment memory, long at) {
    boolean unsigned = kind == Kind.UNSIGNED;
    return switch (bytes) {
      case 1 -> {
        byte value = memory.get(ValueLayout.JAVA_BYTE, at);
        yield unsigned ? Byte.toUnsignedLong(value) : value;
      }
      case 2 -> unsigned ? Short.toUnsignedLong(word16(memory, at)) : word16(memory, at);
      case 4 -> unsigned ? Integer.toUnsignedLong(word32(memory, at)) : word32(memory, at);
      default -> word64(memory, at);
    };
  }

  // A layout in the order of the file would be a new object for each number.

  private short word16(MemorySegment memory, long at) {
    short word = memory.get(ValueLayout.JAVA_SHORT_UNALIGNED, at);
    return order.equals(ByteOrder.nativeOrder()) ? word : Short.reverseBytes(word);
  }

  private int word32(MemorySegment memory, long at) {
    int word = memory.get(ValueLayout.JAVA_INT_UNALIGNED, at);
    return order.equals(ByteOrder.nativeOrder()) ? word : Integer.reverseBytes(word);
  }

  private long word64(MemorySegment memory, long at) {
    long word = memory.get(ValueLayout.JAVA_LONG_UNALIGNED, at);
    return order.equals(ByteOrder.nativeOrder()) ? word : Long.reverseBytes(word);
  }
}
