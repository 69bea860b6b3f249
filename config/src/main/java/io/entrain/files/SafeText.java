package io.entrain.files;

import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Makes text from outside safe for messages, logs and shells. */
public final class SafeText {
  private static final int MAX_QUOTED = 80;
  private static final int MAX_LENGTH = 200;

  /** Words that all shells take as they are. PowerShell reads a variable after a leading {@code @}. */
  private static final Pattern PLAIN_WORD = Pattern.compile("(?!@)[\\w./:@%+=,-]+");

  /** What sh interprets within double quotes. */
  private static final Pattern SPECIAL_IN_QUOTES = Pattern.compile("[\"$`\\\\]|![^= ]|!$");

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

  /** A path as one word of a shell command. */
  public static String shellWord(Path path) {
    return shellWord(path.toString());
  }

  /** A text as one word of a shell command. Where possible, it is quoted so that sh, PowerShell and cmd.exe all read it alike. */
  public static String shellWord(String text) {
    return shellWord(text, File.separatorChar == '\\');
  }

  static String shellWord(String text, boolean windows) {
    if (PLAIN_WORD.matcher(windows ? text.replace('\\', '/') : text).matches()) {
      return text;
    }
    if (!windows) {
      return SPECIAL_IN_QUOTES.matcher(text).find() ? "'" + text.replace("'", "'\\''") + "'" : '"' + text + '"';
    }
    // No quotation suits both shells of Windows if PowerShell would expand the text, so the one that runs nothing there is chosen.
    return text.contains("$") || text.contains("`")
        ? "'" + text.replace("'", "''") + "'"
        : '"' + text.replaceFirst("\\\\+$", "$0$0").replace("\"", "\"\"") + '"';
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
