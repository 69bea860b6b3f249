package io.entrain.cli.output;

import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes text, and shows characters as numbers if the encoding lacks them, or if they change the direction of text. On a terminal, a file
 * name with the latter could otherwise look like another one, and turn around the text that follows. In JSON, the numbers mean the same as
 * the characters.
 */
public final class VisibleWriter extends PrintWriter {
  private static final Pattern DIRECTION = Pattern.compile("[\\x{61c}\\x{200e}\\x{200f}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]");

  private static final Pattern NOT_ASCII = Pattern.compile("\\P{ASCII}");
  private static final Map<String, String> IN_ASCII = Map.of("\u00b1", "+/-", "\u00b2", "^2");

  private final Charset charset;

  public VisibleWriter(OutputStream out, Charset charset) {
    super(out, true, charset);
    this.charset = charset;
  }

  /**
   * The encoding for standard output or error: that of a terminal, and UTF-8 for files and pipes. The JVM gives a stream another encoding
   * than the native one only if it is a console, or if the user asks for it.
   */
  public static Charset charsetOf(PrintStream stream) {
    Charset own = stream.charset();
    if (own.equals(StandardCharsets.UTF_8) || !own.equals(Charset.forName(System.getProperty("native.encoding"), own))) {
      return own;
    }
    return Terminal.isPresent() ? own : StandardCharsets.UTF_8;
  }

  @Override
  public void write(String text, int from, int length) {
    String part = text.substring(from, from + length);
    String shown = NOT_ASCII.matcher(part).replaceAll(found -> Matcher.quoteReplacement(visible(found.group())));
    super.write(shown, 0, shown.length());
  }

  private String visible(String character) {
    if (charset.newEncoder().canEncode(character) && !DIRECTION.matcher(character).matches()) {
      return character;
    }
    return IN_ASCII.getOrDefault(character, character.chars().mapToObj("\\u%04x"::formatted).collect(Collectors.joining()));
  }
}
