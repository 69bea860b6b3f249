package io.entrain.deploy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A block of code in a Markdown document. Blocks marked {@code sh} contain commands. Blocks marked {@code console} contain commands after
 * {@code $}, and their output. Blocks without a mark show output or text. Blocks marked {@code jshell} show the Java prompt, and are not
 * run.
 */
record MarkdownCode(String language, String text) {
  private static final Pattern BLOCK = Pattern.compile("(?m)^```(\\w*)\\n(.*?)^```$", Pattern.DOTALL);
  private static final String PROMPT = "$ ";

  static List<MarkdownCode> in(Path document) throws IOException {
    return BLOCK.matcher(Files.readString(document)).results().map(block -> new MarkdownCode(block.group(1), block.group(2))).toList();
  }

  /** The commands, one per line; empty if there are none. */
  String commands() {
    return switch (language) {
      case "sh" -> text;
      case "console" -> lines(joined().filter(line -> line.startsWith(PROMPT)).map(line -> line.substring(PROMPT.length())));
      default -> "";
    };
  }

  /** The documented output; empty if there is none. */
  String output() {
    return switch (language) {
      case "" -> text;
      case "console" -> lines(joined().filter(line -> !line.startsWith(PROMPT)));
      default -> "";
    };
  }

  /** The lines, of which those that end with a backslash are joined with the next. */
  private Stream<String> joined() {
    return text.replaceAll("\\\\\n +", "").lines();
  }

  private static String lines(Stream<String> lines) {
    return lines.map(line -> line + "\n").collect(Collectors.joining());
  }
}
