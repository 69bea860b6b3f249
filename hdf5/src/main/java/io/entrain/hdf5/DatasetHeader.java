package io.entrain.hdf5;

import io.jhdf.object.datatype.DataType;
import io.jhdf.storage.HdfBackingStorage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;

/**
 * The metadata of a dataset.
 *
 * @param shape size of each dimension; empty for a scalar
 * @param maxShape maximum size of each dimension; {@link ChunkGrid#UNLIMITED} if there is no limit
 */
record DatasetHeader(ObjectMessages messages, long[] shape, long[] maxShape, int elementBytes) {
  private static final int NO_SPACE = 2;

  static final Set<Integer> CLASSES_OF_TRUTH_VALUES = Set.of(Datatypes.BIT_FIELD, Datatypes.ENUMERATION);

  /** Classes of datatypes that can be numbers. */
  private static final Set<Integer> CLASSES_OF_NUMBERS =
      Set.of(Datatypes.INTEGER, Datatypes.FLOATING_POINT, Datatypes.BIT_FIELD, Datatypes.ENUMERATION);

  static DatasetHeader read(HdfBackingStorage file, long address) throws IOException {
    MetadataReader reader = new MetadataReader(file);
    ObjectMessages messages = ObjectMessages.of(reader, address);
    ByteBuffer space = messages.require(ObjectMessages.DATASPACE);
    int version = space.get();
    int axes = Byte.toUnsignedInt(space.get());
    boolean limited = (space.get() & 1) != 0;
    int kind = space.get();
    space.position(version == 1 ? 8 : 4);
    int elementBytes = messages.require(ObjectMessages.DATATYPE).getInt(4);
    if (version > 1 && kind == NO_SPACE) {
      return new DatasetHeader(messages, new long[1], new long[1], elementBytes);
    }
    long[] shape = extents(space, axes, reader);
    requireValid(shape, elementBytes);
    return new DatasetHeader(messages, shape, limited ? extents(space, axes, reader) : shape, elementBytes);
  }

  private static void requireValid(long[] shape, int elementBytes) throws IOException {
    double bytes = Arrays.stream(shape).asDoubleStream().reduce(elementBytes, (product, extent) -> product * extent);
    if (elementBytes <= 0 || Arrays.stream(shape).anyMatch(extent -> extent < 0) || bytes >= Long.MAX_VALUE) {
      throw UnreadableException.damaged("it has an invalid shape: " + Shapes.describe(shape));
    }
  }

  private static long[] extents(ByteBuffer space, int axes, MetadataReader reader) {
    long[] extents = new long[axes];
    Arrays.setAll(extents, _ -> reader.length(space));
    return extents;
  }

  /** The number format; empty if the dataset does not contain plain numbers. */
  Optional<NumberFormat> format() throws IOException {
    return CLASSES_OF_NUMBERS.contains(typeClass()) ? NumberFormat.of(type()) : Optional.empty();
  }

  /** Class of the datatype, as the specification of HDF5 numbers them. */
  int typeClass() throws IOException {
    return Datatypes.classOf(messages.require(ObjectMessages.DATATYPE).get(0));
  }

  DataType type() throws IOException {
    return Datatypes.read(messages.require(ObjectMessages.DATATYPE));
  }

  /** Total size in bytes. */
  long bytes() {
    return Arrays.stream(shape).reduce(elementBytes, Math::multiplyExact);
  }
}
