package io.entrain.hdf5;

import io.jhdf.object.datatype.DataType;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Decodes datatype messages with jHDF, which knows versions 1 to 3. In their latest format, HDF5 1.12 and HDF5 2 give records, enumerations
 * and arrays the versions 4 and 5, but encode them as in version 3. So jHDF gets a copy with that version.
 */
final class Datatypes {
  static final int INTEGER = 0;
  static final int FLOATING_POINT = 1;
  static final int TEXT = 3;
  static final int BIT_FIELD = 4;
  static final int REFERENCE = 7;
  static final int ENUMERATION = 8;
  static final int VARIABLE_LENGTH = 9;
  private static final int OPAQUE = 5;
  private static final int RECORD = 6;
  private static final int ARRAY = 10;

  private static final int LIBRARY_VERSION = 3;
  private static final int NEWEST_VERSION = 5;

  private Datatypes() {}

  static DataType read(ByteBuffer message) throws UnreadableException {
    ByteBuffer copy = ByteBuffer.allocate(message.remaining()).order(ByteOrder.LITTLE_ENDIAN).put(message.duplicate()).flip();
    if (versionOf(copy.get(0)) > LIBRARY_VERSION) {
      lowerVersion(copy);
    }
    return DataType.readDataType(copy.rewind());
  }

  /** The class of a datatype, from the first byte of its message. */
  static int classOf(byte first) {
    return first & 0xF;
  }

  private static int versionOf(byte first) {
    return first >> 4 & 0xF;
  }

  /** Changes the datatype at the position of the buffer, and those that it consists of. Leaves the position at its end. */
  private static void lowerVersion(ByteBuffer type) throws UnreadableException {
    int start = type.position();
    byte first = type.get();
    int members = Short.toUnsignedInt(type.getShort());
    int elementBytes = type.position(start + 4).getInt();
    if (versionOf(first) > NEWEST_VERSION || versionOf(first) > LIBRARY_VERSION && classOf(first) == REFERENCE) {
      throw UnreadableException.unsupported("has a datatype of a newer HDF5 version", "save it as plain numbers or texts");
    }
    type.put(start, (byte) (Math.min(versionOf(first), LIBRARY_VERSION) << 4 | classOf(first)));
    switch (classOf(first)) {
      case TEXT, REFERENCE -> {}
      case INTEGER, BIT_FIELD -> skip(type, 4);
      case FLOATING_POINT -> skip(type, 12);
      case OPAQUE -> skip(type, members & 0xFF);
      case VARIABLE_LENGTH -> lowerVersion(type);
      case ARRAY -> lowerVersion(skip(type, Integer.BYTES * Byte.toUnsignedInt(type.get())));
      case ENUMERATION -> {
        lowerVersion(type);
        for (int member = 0; member < members; member++) {
          skipName(type);
        }
        skip(type, members * elementBytes);
      }
      case RECORD -> {
        int offsetBytes = Math.ceilDiv(Integer.SIZE - Integer.numberOfLeadingZeros(elementBytes), Byte.SIZE);
        for (int member = 0; member < members; member++) {
          lowerVersion(skip(skipName(type), offsetBytes));
        }
      }
      default -> throw UnreadableException.unsupported("has complex numbers or times", "save it as plain numbers or texts");
    }
  }

  private static ByteBuffer skip(ByteBuffer type, int bytes) {
    return type.position(type.position() + bytes);
  }

  private static ByteBuffer skipName(ByteBuffer type) {
    while (type.get() != 0) {} // a name ends with a zero byte
    return type;
  }
}
