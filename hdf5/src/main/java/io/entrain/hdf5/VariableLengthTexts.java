package io.entrain.hdf5;

import io.jhdf.object.datatype.DataType;
import io.jhdf.object.datatype.FixedPoint;
import io.jhdf.storage.HdfBackingStorage;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Writes strings of variable length, which h5py gives to its users as texts and not as bytes. jHDF can only read them. Each element points
 * to its text in a global heap, of which the HDF5 file format specification has the layout.
 */
final class VariableLengthTexts {
  /** Bytes of an element: the length of its text, the address of a heap, and its number there. */
  static final int ELEMENT_BYTES = 16;
  private static final int HEADER_BYTES = 16;
  private static final int MIN_HEAP_BYTES = 4096;
  private static final int MAX_OBJECTS = 65_535;

  private VariableLengthTexts() {}

  static DataType type() {
    return new Type();
  }

  /** Returns the elements, followed by their heaps, for this address in the file. */
  static ByteBuffer encode(List<String> texts, long address) {
    List<byte[]> distinct = texts.stream().distinct().map(text -> text.getBytes(StandardCharsets.UTF_8)).toList();
    int heaps = Math.ceilDiv(distinct.size(), MAX_OBJECTS);
    int objects = distinct.stream().mapToInt(text -> HEADER_BYTES + padded(text.length)).sum();
    ByteBuffer bytes = ByteBuffer.allocate(ELEMENT_BYTES * texts.size() + objects + heaps * MIN_HEAP_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    bytes.position(ELEMENT_BYTES * texts.size());
    Map<String, ByteBuffer> elements = new HashMap<>();
    for (int heap = 0; heap < heaps; heap++) {
      int start = bytes.position();
      bytes.put("GCOL".getBytes(StandardCharsets.US_ASCII)).putInt(1).putLong(0);
      int number = 0;
      for (byte[] text : distinct.subList(heap * MAX_OBJECTS, Math.min(distinct.size(), (heap + 1) * MAX_OBJECTS))) {
        number++;
        bytes.putShort((short) number).putShort((short) 0).putInt(0).putLong(text.length).put(Arrays.copyOf(text, padded(text.length)));
        ByteBuffer element = ByteBuffer.allocate(ELEMENT_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        elements.put(new String(text, StandardCharsets.UTF_8), element.putInt(text.length).putLong(address + start).putInt(number));
      }
      int free = MIN_HEAP_BYTES - HEADER_BYTES;
      bytes.putLong(0).putLong(free).position(bytes.position() + free - HEADER_BYTES); // object 0 is the free space
      bytes.putLong(start + Long.BYTES, bytes.position() - start);
    }
    for (int i = 0; i < texts.size(); i++) {
      byte[] text = texts.get(i).getBytes(StandardCharsets.UTF_8);
      bytes.put(ELEMENT_BYTES * i, Objects.requireNonNull(elements.get(new String(text, StandardCharsets.UTF_8))).array());
    }
    return bytes.flip();
  }

  private static int padded(int length) {
    return Math.ceilDiv(length, Long.BYTES) * Long.BYTES;
  }

  private static final class Type extends DataType {
    private static final int DATA_CLASS = 9;
    /** Bits that say: a string, in UTF-8. */
    private static final long STRING_IN_UTF8 = 0x101;

    private Type() {
      super(DATA_CLASS, ELEMENT_BYTES);
      classBits.or(BitSet.valueOf(new long[] {STRING_IN_UTF8}));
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
    public ByteBuffer toBuffer() {
      return toBufferBuilder().writeBuffer(new FixedPoint(Byte.BYTES).toBuffer()).build();
    }
  }
}
