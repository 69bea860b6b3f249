package io.entrain.cli.output;

import java.io.Console;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** What the terminal of this process can do, if it has one. */
public final class Terminal {
  private Terminal() {}

  /** Whether standard input and output are a terminal. */
  @SuppressWarnings("SystemConsoleNull") // since Java 25, it is null again without a terminal
  static boolean isPresent() {
    Console console = System.console();
    return console != null && console.isTerminal();
  }

  /** The classic console of Windows would show them as text. It sets none of these variables, unlike newer terminals. */
  static boolean understandsEscapeSequences() {
    return isPresent() && !"dumb".equals(System.getenv("TERM"))
        && (File.separatorChar == '/' || Stream.of("WT_SESSION", "TERM_PROGRAM", "TERM").anyMatch(System.getenv()::containsKey));
  }

  /** Whether the user allows bold and colour. As no-color.org defines it, an empty variable counts as not set. */
  static boolean allowsStyles(Map<String, String> environment) {
    return environment.getOrDefault("NO_COLOR", "").isEmpty();
  }

  /** The width of the terminal; empty if there is none. Without {@code COLUMNS}, this starts a process. */
  public static OptionalInt columns() {
    if (!isPresent()) {
      return OptionalInt.empty();
    }
    String given = System.getenv().getOrDefault("COLUMNS", "");
    String columns = given.isEmpty() ? askStty() : given;
    return OptionalInt.of(columns.matches("[1-9]\\d{0,4}") ? Integer.parseInt(columns) : Screen.WIDTH);
  }

  private static String askStty() {
    try {
      Process stty = new ProcessBuilder("stty", "size").redirectInput(ProcessBuilder.Redirect.INHERIT)
          .redirectError(ProcessBuilder.Redirect.DISCARD).start();
      return new String(stty.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).strip().replaceFirst("^\\d+ ", "");
    } catch (IOException _) {
      return ""; // Windows has no such program
    }
  }
}
