package io.entrain.hdf5;

import io.entrain.files.TextBytes;
import io.jhdf.GlobalHeap;
import io.jhdf.object.datatype.DataType;
import io.jhdf.object.datatype.EnumDataType;
import io.jhdf.object.datatype.StringData;
import io.jhdf.object.datatype.StringData.PaddingType;
import io.jhdf.object.datatype.VariableLength;
import io.jhdf.storage.HdfBackingStorage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.Map;

/** Reads elements that are texts: of fixed or variable length, or the names of an enumeration. */
record TextElements(HdfBackingStorage file, Map<Long, GlobalHeap> heaps) {
  TextElements(HdfBackingStorage file) {
    this(file, new HashMap<>());
  }

  static boolean are(DataType type) {
    return type instanceof StringData || type instanceof EnumDataType
        || type instanceof VariableLength vector && vector.isVariableLengthString();
  }

  /**
   * Reads all elements.
   *
   * @param bytes the elements, one after the other
   */
  String[] read(DataType type, ByteBuffer bytes) throws IOException {
    String[] texts = new String[bytes.remaining() / type.getSize()];
    if (type instanceof EnumDataType names) {
      return (String[]) names.fillData(bytes, new int[] {texts.length}, file);
    }
    byte[] element = new byte[type.getSize()];
    for (int i = 0; i < texts.length; i++) {
      bytes.get(element);
      String text = TextBytes.decode(type instanceof VariableLength ? stored(ByteBuffer.wrap(element).order(bytes.order())) : element);
      texts[i] = type instanceof StringData fixed && fixed.getPaddingType() == PaddingType.SPACE_PADDED ? text.stripTrailing() : text;
    }
    return texts;
  }

  /** The text of variable length that an element points to. */
  private byte[] stored(ByteBuffer element) throws UnreadableException {
    int length = element.getInt(0);
    ByteBuffer data = heapObject(element);
    if (length < 0 || (length > data.remaining() && data.hasRemaining())) {
      throw UnreadableException.damaged("a text has " + length + " bytes");
    }
    byte[] text = new byte[Math.min(length, data.remaining())];
    data.get(text);
    return text;
  }

  /** The data that an element of variable length points to: it has a length, the address of a heap, and a number there. */
  ByteBuffer heapObject(ByteBuffer element) {
    int length = element.getInt();
    long address = file.getSizeOfOffsets() == 8 ? element.getLong() : Integer.toUnsignedLong(element.getInt());
    int index = element.getInt();
    return length == 0 || address == 0
        ? ByteBuffer.allocate(0)
        : heaps.computeIfAbsent(address, at -> new GlobalHeap(file, at)).getObjectData(index).order(ByteOrder.LITTLE_ENDIAN);
  }
}
