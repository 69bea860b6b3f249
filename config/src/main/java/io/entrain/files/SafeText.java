package io.entrain.files;

import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/** Makes text from outside safe for messages, logs and shells. */
public final class SafeText {
  private static final int MAX_QUOTED = 80;
  private static final int MAX_LENGTH = 200;

  /** Paths that a shell takes as they are. A backslash is one of them only where it separates folders. */
  private static final String PLAIN_PATH = File.separatorChar == '\\' ? "[\\w./:@%+=,\\\\-]+" : "[\\w./:@%+=,-]+";

  private SafeText() {}

  /** The text in single quotes, shortened to {@value #MAX_QUOTED} characters, with a question mark for each control character. */
  public static String quoted(String text) {
    String visible = text.replaceAll("[\\p{Cntrl}\\p{Cf}]", "?");
    return "'" + (visible.length() <= MAX_QUOTED ? visible : visible.substring(0, MAX_QUOTED) + "...") + "'";
  }

  /** One line of printable ASCII characters, shortened to {@value #MAX_LENGTH} characters. Other characters are shown as numbers. */
  public static String ascii(String text) {
    return escape(text, c -> c >= ' ' && c < 0x7f);
  }

  /**
   * One line without control characters, shortened to {@value #MAX_LENGTH} characters. Letters of all languages are kept. Other characters
   * are shown as numbers, and an empty text as two quotation marks.
   */
  public static String printable(String text) {
    return text.isEmpty() ? "\"\"" : escape(text, SafeText::isVisible);
  }

  /** Sentences with names from users: as {@link #printable}, but only single words are shortened. */
  public static String printableWords(String text) {
    return Arrays.stream(text.split(" +")).filter(word -> !word.isEmpty()).map(SafeText::printable).collect(Collectors.joining(" "));
  }

  /** The first {@code most} items, separated by commas, and three dots if there are more. */
  public static <T> String list(List<T> items, int most, Function<T, String> text) {
    return items.stream().limit(most).map(text).collect(Collectors.joining(", ", "", items.size() > most ? ", ..." : ""));
  }

  /** A path as one word of a shell command; in single quotes where necessary. */
  public static String shellWord(Path path) {
    return shellWord(path.toString());
  }

  /** A text as one word of a shell command; in single quotes where necessary. */
  public static String shellWord(String text) {
    return text.matches(PLAIN_PATH) ? text : "'" + text.replace("'", "'\\''") + "'";
  }

  private static String escape(String text, IntPredicate kept) {
    StringBuilder shown = new StringBuilder();
    text.codePoints().limit(MAX_LENGTH).forEach(c -> {
      if (kept.test(c)) {
        shown.appendCodePoint(c);
      } else {
        shown.append(String.format("\\u%04x", c));
      }
    });
    return text.length() > MAX_LENGTH ? shown + "..." : shown.toString();
  }

  private static boolean isVisible(int c) {
    return switch (Character.getType(c)) {
      case Character.CONTROL, Character.FORMAT, Character.SURROGATE, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR,
          Character.UNASSIGNED -> false;
      default -> true;
    };
  }
}
