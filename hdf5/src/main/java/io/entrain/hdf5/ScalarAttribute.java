package io.entrain.hdf5;

import io.jhdf.api.Attribute;
import io.jhdf.api.Node;
import io.jhdf.object.datatype.DataType;
import io.jhdf.object.message.DataSpace;
import java.nio.ByteBuffer;
import java.util.function.Supplier;

/**
 * An attribute with one value of a type that jHDF can only read.
 *
 * @param value returns the value when it is written, which its type must be able to encode
 */
record ScalarAttribute(Node getNode, String getName, DataType getDataType, Supplier<Object> value) implements Attribute {
  @Override
  public long getSize() {
    return 1;
  }

  @Override
  public long getSizeInBytes() {
    return getDataType.getSize();
  }

  @Override
  public int[] getDimensions() {
    return new int[0];
  }

  @Override
  public long[] getDimensionsAsLong() {
    return new long[0];
  }

  @Override
  public Object getData() {
    return value.get();
  }

  @Override
  public Class<?> getJavaType() {
    return getDataType.getJavaType();
  }

  @Override
  public boolean isScalar() {
    return true;
  }

  @Override
  public boolean isEmpty() {
    return false;
  }

  @Override
  public ByteBuffer getBuffer() {
    return getDataType.encodeData(getData());
  }

  @Override
  public DataSpace getDataSpace() {
    return Shapes.dataSpace(new long[0]);
  }
}
