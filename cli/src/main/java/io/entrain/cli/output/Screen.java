package io.entrain.cli.output;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.files.IoFailures;
import io.entrain.files.Json;
import io.entrain.files.SafeText;
import io.entrain.job.OptionNames;
import java.io.Console;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Standard output and error of a long-running command. On a terminal, a progress bar can be shown below the lines; it moves down when a
 * line is printed. If the user wants JSON, standard output has only results, one object a line. Thread-safe.
 */
public final class Screen {
  /** Beginning of lines that show the progress. */
  public static final String PROGRESS = "... ";

  /** Columns of a terminal. */
  private static final int WIDTH = 80;

  /** Longer details are sentences, not rows of a table. */
  private static final int MAX_TABLE_WIDTH = 100;

  private static final String ERASE = "\r\u001b[2K";
  private static final String CUT_AT_EDGE = "\u001b[?7l";
  private static final String WRAP_AT_EDGE = "\u001b[?7h";

  private final PrintWriter out;
  private final PrintWriter err;
  private final boolean interactive;
  private final boolean json;
  private String bar = "";
  private boolean progressAsJson;
  private boolean background;
  /** File for lines that only experts need; null: they are printed like others. */
  private @Nullable Path details;

  /** {@code interactive}: whether {@code out} is a terminal that supports a progress bar. */
  public Screen(PrintWriter out, PrintWriter err, boolean interactive) {
    this(out, err, interactive, false);
  }

  private Screen(PrintWriter out, PrintWriter err, boolean interactive, boolean json) {
    this.out = out;
    this.err = err;
    this.interactive = interactive;
    this.json = json;
  }

  /** The output of a command; {@code json}: whether the user wants JSON. */
  public static Screen of(boolean json, PrintWriter out, PrintWriter err) {
    return json ? new Screen(out, err, false, true) : of(out, err);
  }

  /** Since Java 25, {@code System.console()} is null again if standard input or output is not a terminal. */
  @SuppressWarnings("SystemConsoleNull")
  public static Screen of(PrintWriter out, PrintWriter err) {
    Console console = System.console();
    boolean terminal = console != null && console.isTerminal();
    return new Screen(out, err, terminal && understandsEscapeSequences());
  }

  /** The classic console of Windows would show them as text. It sets none of these variables, unlike newer terminals. */
  private static boolean understandsEscapeSequences() {
    return !"dumb".equals(System.getenv("TERM"))
        && (File.separatorChar == '/' || Stream.of("WT_SESSION", "TERM_PROGRAM", "TERM").anyMatch(System.getenv()::containsKey));
  }

  /** The output of a job that a node runs. {@code lines} receives those of standard output and error. */
  static Screen inBackground(Consumer<String> lines) {
    PrintWriter writer = new PrintWriter(Writer.nullWriter()) {
      @Override
      public void println(String line) {
        lines.accept(line);
      }
    };
    Screen screen = new Screen(writer, writer, false);
    screen.background = true;
    return screen;
  }

  /** Whether a node has started the job, and stops and continues it. */
  boolean isInBackground() {
    return background;
  }

  /** How commands that are suggested to the user begin: with the path of the program if it is not installed. */
  public static String program() {
    return SafeText.shellWord(System.getProperty("entrain.typed", "entrain"));
  }

  /** Whether a program that reads JSON gets objects about the progress, too. Returns this screen. */
  public Screen withProgressAsJson(boolean wanted) {
    progressAsJson = json && wanted;
    return this;
  }

  public boolean showsProgressAsJson() {
    return progressAsJson;
  }

  /** Spells the options that a message of a job names as flags. */
  public static String withFlags(String message) {
    return message.contains("`") ? OptionNames.spell(message, name -> "--" + name.replace('_', '-')) : message;
  }

  /** Whether a progress bar can be shown. */
  boolean interactive() {
    return interactive;
  }

  /** Prints a line of the command's output, for people: not if they want JSON. */
  public synchronized void line(String text) {
    if (!json) {
      print(out, text);
    }
  }

  /**
   * From now on, writes lines that only experts need to a file instead of a terminal, for people who begin. Without a terminal, they stay
   * where programs look for them.
   */
  public synchronized void keepDetailsIn(Path file) {
    details = interactive ? file : null;
  }

  /** Whether details are kept in a file, so that the terminal shows only what everybody understands. */
  synchronized boolean isBrief() {
    return details != null;
  }

  /** Prints a line that only experts need, or adds it to the file for them. */
  public synchronized void detail(String text) {
    Path file = details;
    if (file == null) {
      (text.length() > MAX_TABLE_WIDTH ? lines(text) : List.of(text)).forEach(this::line);
      return;
    }
    try {
      Files.writeString(file, text + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      details = null;
      notice(IoFailures.writing(file, e).getMessage() + "; its lines are printed here");
      detail(text);
    }
  }

  /** Prints sentences. On a terminal, lines are broken between words, and all have the indentation of the first. */
  public synchronized void text(String sentences) {
    lines(sentences).forEach(this::line);
  }

  private List<String> lines(String sentences) {
    if (!interactive) {
      return List.of(sentences);
    }
    List<String> lines = new ArrayList<>();
    String words = sentences.stripLeading();
    String indent = " ".repeat(sentences.length() - words.length());
    StringBuilder line = new StringBuilder();
    for (String word : words.split(" ")) {
      if (indent.length() + line.length() + 1 + word.length() > WIDTH && !line.isEmpty()) {
        lines.add(indent + line);
        line.setLength(0);
      }
      line.append(line.isEmpty() ? "" : " ").append(word);
    }
    lines.add(indent + line);
    return lines;
  }

  /** Prints a result if the user wants JSON. {@code result}: a record; its components become the fields, in snake case. */
  public synchronized void result(Object result) {
    if (json) {
      print(out, (result instanceof JsonNode node ? node : Json.of(result)).toString());
    }
  }

  /** Whether the program that reads the JSON has ended. */
  synchronized boolean readerEnded() {
    return json && out.checkError();
  }

  /** Whether people read the output, and not a program. */
  boolean isRead() {
    return !json;
  }

  /** Prints to standard error what a long operation does. Programs can leave out such lines by their beginning. */
  public synchronized void progress(String text) {
    print(err, PROGRESS + text);
  }

  /** Prints a notice to standard error. On a terminal, lines are broken between words. */
  public synchronized void notice(String text) {
    lines("entrain: " + text).forEach(line -> print(err, line));
  }

  /** Prints a command that belongs to a notice to standard error, in one line, so that it can be copied. */
  synchronized void suggest(String command) {
    print(err, "  " + command);
  }

  /** Draws the bar; an empty text removes it. */
  synchronized void drawBar(String text) {
    if (interactive && !text.equals(bar)) {
      bar = text;
      redraw();
    }
  }

  private void print(PrintWriter writer, String text) {
    if (!bar.isEmpty()) {
      out.print(ERASE);
      out.flush();
    }
    writer.println(text);
    writer.flush();
    if (!bar.isEmpty()) {
      redraw();
    }
  }

  private void redraw() {
    out.print(bar.isEmpty() ? ERASE : ERASE + CUT_AT_EDGE + bar + WRAP_AT_EDGE);
    out.flush();
  }
}
