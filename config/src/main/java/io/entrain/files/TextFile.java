package io.entrain.files;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mozilla.universalchardet.UnicodeBOMInputStream;
import org.mozilla.universalchardet.UniversalDetector;

/** Reads text files, also as editors, spreadsheets and shells save them. */
public final class TextFile {
  private TextFile() {}

  /**
   * Opens a file as UTF-8 if it is valid in it, and otherwise in the encoding that juniversalchardet detects. Reading throws a {@link
   * DataFileException} at bytes that are no text in that. The library's own reader would replace them, so that labels could become equal.
   *
   * @param notes receives a note if the encoding is not one of Unicode, because it is then a guess
   */
  public static BufferedReader open(Path file, Consumer<String> notes) throws IOException {
    Charset charset = isUtf8(file) ? StandardCharsets.UTF_8 : named(UniversalDetector.detectCharset(file));
    if (!charset.name().matches("UTF-.*|US-ASCII")) {
      notes.accept(file + " is read as " + charset + "; if letters in its labels are wrong, save it as 'CSV UTF-8'");
    }
    return new BufferedReader(new InputStreamReader(new UnicodeBOMInputStream(Files.newInputStream(file)), charset.newDecoder()) {
      @Override
      public int read(char[] text, int offset, int length) throws IOException {
        try {
          return super.read(text, offset, length);
        } catch (CharacterCodingException e) {
          throw IoFailures.reading(file, e);
        }
      }
    });
  }

  /** Detectors weigh statistics, or read only the beginning, so each of them takes some tables in UTF-8 for something else. */
  private static boolean isUtf8(Path file) throws IOException {
    try (BufferedReader reader = Files.newBufferedReader(file)) {
      reader.transferTo(Writer.nullWriter());
      return true;
    } catch (CharacterCodingException _) {
      return false;
    }
  }

  /** Reads a whole file that Entrain has written, and that therefore is in UTF-8. */
  public static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw IoFailures.reading(file, e);
    }
  }

  /** Reads a resource in UTF-8. A relative name is resolved in the package of {@code owner}. */
  public static String resource(Class<?> owner, String name) {
    try (InputStream in = Objects.requireNonNull(owner.getResourceAsStream(name), name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Reads a whole file in the encoding that its byte order mark states, which is UTF-8 without one. Other bytes become U+FFFD. */
  public static String readUnicode(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    return new String(bytes, named(UniversalDetector.detectCharsetFromBOM(bytes))).replaceFirst("^\uFEFF", "");
  }

  private static Charset named(@Nullable String detected) {
    return Charset.forName(Objects.requireNonNullElse(detected, "UTF-8"), StandardCharsets.UTF_8);
  }

  /**
   * The lines in the last part of a file in UTF-8, without one that begins before it.
   *
   * @param bytes length of this part
   */
  public static List<String> lastLines(Path file, int bytes, OpenOption... options) throws IOException {
    try (FileChannel channel = FileChannel.open(file, options)) {
      long begin = Math.max(0, channel.size() - bytes - 1); // with the end of the line before
      ByteBuffer end = ByteBuffer.allocate((int) (channel.size() - begin));
      channel.position(begin);
      while (end.hasRemaining() && channel.read(end) >= 0) {} // until the end of the file
      String text = new String(end.array(), 0, end.position(), StandardCharsets.UTF_8);
      return text.lines().skip(begin == 0 ? 0 : 1).toList();
    }
  }
}
