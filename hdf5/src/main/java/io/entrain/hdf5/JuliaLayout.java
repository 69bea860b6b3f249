package io.entrain.hdf5;

import io.jhdf.object.datatype.DataType;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A datatype in a JLD2 file. jHDF cannot read the opaque types without a tag in which JLD2 stores characters, nor compounds that have one.
 *
 * @param plain null for compounds and opaque types
 * @param members those of a compound
 */
record JuliaLayout(int bytes, @Nullable DataType plain, List<Member> members) {
  private static final int OPAQUE = 5;
  private static final int COMPOUND = 6;
  /** The version of compounds that JLD2 writes. */
  private static final int PACKED = 3;
  private static final int PREFIX_BYTES = 8;

  /** A field, which begins {@code offset} bytes after its compound. */
  record Member(String name, int offset, JuliaLayout layout) {}

  /** Reads the next datatype of a message. */
  static JuliaLayout read(ByteBuffer message) {
    int start = message.position();
    int typeClass = message.get(start) & 0xF;
    int bytes = message.getInt(start + 4);
    if (typeClass == OPAQUE) {
      message.position(start + PREFIX_BYTES + Byte.toUnsignedInt(message.get(start + 1)));
      return new JuliaLayout(bytes, null, List.of());
    }
    if (typeClass != COMPOUND || message.get(start) >> 4 != PACKED) {
      return new JuliaLayout(bytes, DataType.readDataType(message), List.of());
    }
    int offsetBytes = Math.ceilDiv(Integer.SIZE - Integer.numberOfLeadingZeros(bytes), Byte.SIZE);
    List<Member> members = new ArrayList<>();
    message.position(start + PREFIX_BYTES);
    for (int left = Short.toUnsignedInt(message.getShort(start + 1)); left > 0; left--) {
      members.add(new Member(name(message), Math.toIntExact(MetadataReader.unsigned(message, offsetBytes)), read(message)));
    }
    return new JuliaLayout(bytes, null, members);
  }

  private static String name(ByteBuffer message) {
    ByteArrayOutputStream name = new ByteArrayOutputStream();
    for (byte next = message.get(); next != 0; next = message.get()) {
      name.write(next);
    }
    return name.toString(StandardCharsets.UTF_8);
  }
}
