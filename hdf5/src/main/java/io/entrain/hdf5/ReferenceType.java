package io.entrain.hdf5;

import io.jhdf.object.datatype.DataType;
import io.jhdf.storage.HdfBackingStorage;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** The type of a reference to an object of the same file, which is stored as the address of its header. */
final class ReferenceType extends DataType {
  private static final int DATA_CLASS = 7;

  ReferenceType() {
    super(DATA_CLASS, Long.BYTES);
  }

  @Override
  public Class<?> getJavaType() {
    return long.class;
  }

  @Override
  public Object fillData(ByteBuffer buffer, int[] dimensions, HdfBackingStorage storage) {
    throw new UnsupportedOperationException("this type is only written");
  }

  @Override
  public ByteBuffer encodeData(Object address) {
    return ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN).putLong(0, (Long) address);
  }

  @Override
  public ByteBuffer toBuffer() {
    return toBufferBuilder().build();
  }
}
