package io.entrain.hdf5;

import io.jhdf.FractalHeap;
import io.jhdf.btree.BTreeV2;
import io.jhdf.btree.record.AttributeNameForIndexedAttributesRecord;
import io.jhdf.dataset.DatasetReader;
import io.jhdf.object.message.AttributeMessage;
import io.jhdf.storage.HdfBackingStorage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The attributes of a dataset or group, each of which is decoded when it is needed. jHDF reads none of them if one is unsupported, or if
 * the dataset has a layout of HDF5 2.
 */
final class ObjectAttributes {
  private final HdfBackingStorage file;
  private final Map<String, ByteBuffer> messages = new LinkedHashMap<>();

  private ObjectAttributes(HdfBackingStorage file) {
    this.file = file;
  }

  static ObjectAttributes of(HdfBackingStorage file, long address) throws IOException {
    ObjectAttributes attributes = new ObjectAttributes(file);
    MetadataReader reader = new MetadataReader(file);
    ObjectMessages object = ObjectMessages.of(reader, address);
    Optional<ByteBuffer> info = object.find(ObjectMessages.ATTRIBUTE_INFO);
    if (info.isPresent()) {
      ByteBuffer places = info.get().position(1);
      places.position((places.get() & 1) != 0 ? 4 : 2);
      attributes.readHeap(reader.address(places), reader.address(places));
    }
    for (ByteBuffer message : object.all(ObjectMessages.ATTRIBUTE)) {
      attributes.add(message);
    }
    return attributes;
  }

  private void readHeap(long heap, long tree) {
    if (heap != MetadataReader.UNDEFINED) {
      FractalHeap stored = new FractalHeap(file, heap);
      for (AttributeNameForIndexedAttributesRecord entry : new BTreeV2<AttributeNameForIndexedAttributesRecord>(file, tree).getRecords()) {
        add(stored.getId(entry.getHeapId()).slice().order(ByteOrder.LITTLE_ENDIAN));
      }
    }
  }

  /** The name follows the version and three sizes, and from version 3 on its encoding. It ends with a zero byte. */
  private void add(ByteBuffer message) {
    ByteBuffer name = message.slice(message.get(0) < 3 ? 8 : 9, Short.toUnsignedInt(message.getShort(2)));
    messages.put(StandardCharsets.UTF_8.decode(name).toString().replace("\0", ""), message);
  }

  Set<String> names() {
    return messages.keySet();
  }

  /** The datatype and the bytes of an attribute; empty if there is no such attribute, or if it has no elements. */
  Optional<AttributeMessage> stored(String name) {
    return Optional.ofNullable(messages.get(name))
        .map(message -> new AttributeMessage(message.duplicate().order(ByteOrder.LITTLE_ENDIAN), file, new BitSet()))
        .filter(attribute -> attribute.getDataBuffer() != null);
  }

  /** The number, text or array in an attribute; empty as {@link #stored} is. */
  Optional<Object> value(String name) {
    return stored(name).map(
        attribute -> DatasetReader
            .readDataset(attribute.getDataType(), attribute.getDataBuffer(), attribute.getDataSpace().getDimensions(), file));
  }
}
