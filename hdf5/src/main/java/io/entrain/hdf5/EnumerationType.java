package io.entrain.hdf5;

import io.jhdf.object.datatype.DataType;
import io.jhdf.object.datatype.FixedPoint;
import io.jhdf.storage.HdfBackingStorage;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.List;

/**
 * The type of a number that stands for one of several names. In version 1 of this type, names are padded to a multiple of 8 bytes, and
 * followed by their values.
 */
final class EnumerationType extends DataType {
  private static final int DATA_CLASS = 8;
  private static final int PADDING = 8;

  private final List<String> names;

  EnumerationType(List<String> names) {
    super(DATA_CLASS, Byte.BYTES);
    this.names = names;
    classBits.or(BitSet.valueOf(new long[] {names.size()}));
  }

  @Override
  public Class<?> getJavaType() {
    return String.class;
  }

  @Override
  public Object fillData(ByteBuffer buffer, int[] dimensions, HdfBackingStorage storage) {
    throw new UnsupportedOperationException("this type is only written");
  }

  @Override
  public ByteBuffer encodeData(Object data) {
    return ByteBuffer.wrap(new byte[] {(byte) names.indexOf(data)});
  }

  @Override
  public ByteBuffer toBuffer() {
    ByteBuffer header = toBufferBuilder().build();
    ByteBuffer base = new FixedPoint(Byte.BYTES).toBuffer();
    int length = names.stream().mapToInt(EnumerationType::padded).sum();
    ByteBuffer type =
        ByteBuffer.allocate(header.remaining() + base.remaining() + length + names.size()).order(ByteOrder.LITTLE_ENDIAN);
    type.put(header).put(base);
    for (String name : names) {
      int end = type.position() + padded(name);
      type.put(name.getBytes(StandardCharsets.US_ASCII)).position(end);
    }
    for (int i = 0; i < names.size(); i++) {
      type.put((byte) i);
    }
    return type.flip();
  }

  private static int padded(String name) {
    return (name.length() / PADDING + 1) * PADDING;
  }
}
