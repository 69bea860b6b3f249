package io.entrain.files;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** Decodes texts that are stored as bytes in binary files. HDF5 allows only ASCII and UTF-8 for them. */
public final class TextBytes {
  private TextBytes() {}

  /** Decodes a text in UTF-8. It ends at the first zero byte, with which programs fill the rest. */
  public static String decode(byte[] bytes) throws CharacterCodingException {
    int length = 0;
    while (length < bytes.length && bytes[length] != 0) {
      length++;
    }
    return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes, 0, length)).toString();
  }
}
