package io.entrain.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** Decodes texts that are stored as bytes in binary files. HDF5 allows only ASCII and UTF-8 for them. */
public final class TextBytes {
  private TextBytes() {}

  /** Decodes a text in UTF-8. It ends at the first zero byte, with which programs fill the rest. */
  public static String decode(byte[] bytes) throws IOException {
    int length = 0;
    while (length < bytes.length && bytes[length] != 0) {
      length++;
    }
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes, 0, length)).toString();
    } catch (CharacterCodingException _) {
      throw new IOException(
          "the text " + SafeText.quoted(new String(bytes, 0, length, StandardCharsets.UTF_8))
              + " has another encoding; save it as UTF-8, in Python as text.decode('latin-1').encode() if it is in Latin-1");
    }
  }
}
