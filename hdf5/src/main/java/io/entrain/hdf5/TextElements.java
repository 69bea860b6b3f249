package io.entrain.hdf5;

import io.entrain.files.TextBytes;
import io.jhdf.GlobalHeap;
import io.jhdf.object.datatype.DataType;
import io.jhdf.object.datatype.EnumDataType;
import io.jhdf.object.datatype.StringData;
import io.jhdf.object.datatype.StringData.PaddingType;
import io.jhdf.object.datatype.VariableLength;
import io.jhdf.storage.HdfBackingStorage;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Reads elements that are texts: of fixed or variable length, or the names of an enumeration.
 *
 * @param guesses receives texts whose character set is a guess
 */
record TextElements(HdfBackingStorage file, Map<Long, GlobalHeap> heaps, Consumer<String> guesses) {
  TextElements(HdfBackingStorage file, Consumer<String> guesses) {
    this(file, new HashMap<>(), guesses);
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
  String[] read(DataType type, ByteBuffer bytes) throws UnreadableException {
    String[] texts = new String[bytes.remaining() / type.getSize()];
    if (type instanceof EnumDataType names) {
      return (String[]) names.fillData(bytes, new int[] {texts.length}, file);
    }
    byte[] element = new byte[type.getSize()];
    for (int i = 0; i < texts.length; i++) {
      bytes.get(element);
      String text =
          TextBytes.decode(type instanceof VariableLength ? stored(ByteBuffer.wrap(element).order(bytes.order())) : element, guesses);
      texts[i] = type instanceof StringData fixed && fixed.getPaddingType() == PaddingType.SPACE_PADDED ? text.stripTrailing() : text;
    }
    return texts;
  }

  /** The text of variable length that an element points to: it has a length, the address of a heap, and a number there. */
  private byte[] stored(ByteBuffer element) throws UnreadableException {
    int length = element.getInt();
    long address = file.getSizeOfOffsets() == 8 ? element.getLong() : Integer.toUnsignedLong(element.getInt());
    int index = element.getInt();
    if (length == 0 || address == 0) {
      return new byte[0];
    }
    ByteBuffer data = heaps.computeIfAbsent(address, at -> new GlobalHeap(file, at)).getObjectData(index);
    if (length < 0 || length > data.remaining()) {
      throw UnreadableException.damaged("a text has " + length + " bytes");
    }
    byte[] text = new byte[length];
    data.get(text);
    return text;
  }
}
