package io.entrain.cli.output;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.files.IoFailures;
import io.entrain.files.Json;
import io.entrain.files.SafeText;
import io.entrain.job.OptionNames;
import io.entrain.result.Document;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Standard output and error of a long-running command. On a terminal, a progress bar can be shown below the lines; it moves down when a
 * line is printed. If the user wants JSON, standard output has only results, one object a line. If the user wants a
 * brief result, standard output has only that, and the lines go to a log. Thread-safe.
 */
public final class Screen {
  /** Beginning of lines that show the progress. */
  public static final String PROGRESS = "... ";

  /** Columns of a terminal. */
  static final int WIDTH = 80;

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
  private boolean brief;
  private boolean styled;
  private @Nullable Path log;
  /** The lines that wait until the log has a directory. */
  private final List<String> unlogged = new ArrayList<>();

  /** The forms in which a command can print its result. */
  public enum Form {
    BRIEF, TEXT, JSON
  }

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

  public static Screen of(PrintWriter out, PrintWriter err) {
    return new Screen(out, err, Terminal.understandsEscapeSequences());
  }

  /** Chooses the form for a command that has a brief one, and returns this screen. {@code form}: null for brief in a terminal only. */
  public synchronized Screen inForm(@Nullable Form form, Map<String, String> environment) {
    brief = form == null ? interactive : form == Form.BRIEF;
    styled = interactive && Terminal.allowsStyles(environment);
    return this;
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

  /** Prints a line of the command's output, for people: not if they want JSON, and only to the log if they want a brief result. */
  public synchronized void line(String text) {
    if (brief) {
      unlogged.add(text);
      writeLog();
    } else if (!json) {
      print(out, text);
    }
  }

  /** Prints a line that people must see in every form. */
  synchronized void lineInEveryForm(String text) {
    line(text);
    if (brief) {
      print(out, text);
    }
  }

  /** Whether the result is brief, and the lines go to a log. */
  synchronized boolean isBrief() {
    return brief;
  }

  /** Appends the earlier and all further lines to this file, if the result is brief. The directory must exist. */
  public synchronized void logTo(Path file) {
    log = file;
    writeLog();
  }

  private void writeLog() {
    Path file = log;
    if (file == null || unlogged.isEmpty()) {
      return;
    }
    try {
      Files.write(file, unlogged, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      brief = false;
      notice(IoFailures.writing(file, e).getMessage() + "; its lines are printed here");
      unlogged.forEach(this::line);
    }
    unlogged.clear();
  }

  /** Prints a result. If the user wants the brief form, the long one goes to the log, to which the brief one then points. */
  synchronized void show(Document document, Map<String, Object> links) {
    new DocumentText(document, links).printLong(this);
    if (brief) {
      Map<String, Object> withLog = new LinkedHashMap<>(links);
      withLog.put("Details", Objects.requireNonNull(log));
      new DocumentText(document, withLog).brief(styled).forEach(line -> print(out, line));
    }
  }

  /** Prints a row of a table as it is, or longer sentences as {@link #text} does. */
  public synchronized void detail(String text) {
    (text.length() > MAX_TABLE_WIDTH && !brief ? lines(text) : List.of(text)).forEach(this::line);
  }

  /** Prints sentences. On a terminal, lines are broken between words, and all have the indentation of the first. */
  public synchronized void text(String sentences) {
    (brief ? List.of(sentences) : lines(sentences)).forEach(this::line);
  }

  private List<String> lines(String sentences) {
    return interactive ? wrap(sentences, WIDTH) : List.of(sentences);
  }

  /** Breaks lines between words. All lines have the indentation of the first. */
  static List<String> wrap(String sentences, int width) {
    List<String> lines = new ArrayList<>();
    String words = sentences.stripLeading();
    String indent = " ".repeat(sentences.length() - words.length());
    StringBuilder line = new StringBuilder();
    for (String word : words.split(" (?!%|Hz)")) {
      if (indent.length() + line.length() + 1 + word.length() > width && !line.isEmpty()) {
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
