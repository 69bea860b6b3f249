package io.entrain.config.parsing;

import io.entrain.config.ConfigException;
import io.entrain.files.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Reads a text file in UTF-8, or in the encoding that its byte order mark states. Editors and shells write both. */
final class ParameterText {
  private static final char REPLACEMENT = '\uFFFD';

  /** As programs for old Macs write. HOCON would take all lines after a comment as part of it. */
  private static final Pattern OLD_LINE_END = Pattern.compile("\r(?!\n)");

  /** Parsing a list of short numbers takes up to this many bytes of heap for each byte of the file. */
  private static final int HEAP_PER_BYTE = 500;

  private ParameterText() {}

  /**
   * The content of a file, without byte order mark. Lines end with a line feed, or with a carriage return and a line feed.
   *
   * @throws ConfigException if the file cannot be read, is too large for the heap, or has another encoding and characters outside of
   *     comments depend on it
   */
  static String read(Path file) {
    try {
      requireSmall(file.toString(), "is too large", Files.size(file));
      String text = OLD_LINE_END.matcher(TextFile.readUnicode(file)).replaceAll("\n");
      requireReadable(file, text);
      return text;
    } catch (IOException e) {
      throw new ConfigException(file + ": cannot be read: " + e.getMessage(), e);
    }
  }

  /** Refuses parameters of a length that the heap cannot hold. {@code fault}: says what has this length. */
  static void requireSmall(String name, String fault, long bytes) {
    long maxBytes = Runtime.getRuntime().maxMemory() / HEAP_PER_BYTE;
    if (bytes > maxBytes) {
      throw new ConfigException(
          "%s: %s: this process can read %d kB of parameters; give values of single neurons as datasets (file.h5:/name), or raise -Xmx"
              .formatted(name, fault, maxBytes / 1000));
    }
  }

  private static void requireReadable(Path file, String text) {
    String[] lines = text.split("\n", -1);
    for (int i = 0; i < lines.length; i++) {
      if (ParameterLine.withoutComment(lines[i]).indexOf(REPLACEMENT) >= 0 || lines[i].indexOf(0) >= 0) {
        String rule = "contains a character that is neither UTF-8 nor UTF-16 with a byte order mark; save the file as UTF-8";
        throw new ConfigException("%s: %s (%s:%d)".formatted(lines[i].replace("\0", "").strip(), rule, file.getFileName(), i + 1));
      }
    }
  }
}
