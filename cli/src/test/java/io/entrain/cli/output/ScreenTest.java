package io.entrain.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cli.output.Screen.Form;
import io.entrain.job.Warning;
import io.entrain.result.Document;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScreenTest {
  private static final String ERASE = "\r\u001b[2K";

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private Screen screen(boolean interactive) {
    return new Screen(new PrintWriter(out), new PrintWriter(err), interactive);
  }

  @Test
  void shouldNotDrawABarWithoutATerminal() {
    Screen screen = screen(false);
    screen.drawBar("50%");
    screen.line("a");
    assertThat(out.toString()).isEqualTo("a" + System.lineSeparator());
  }

  @Test
  void shouldMoveTheBarBelowANewLine() {
    Screen screen = screen(true);
    screen.drawBar("50%");
    out.getBuffer().setLength(0);
    screen.line("a");
    assertThat(out.toString()).startsWith(ERASE + "a" + System.lineSeparator()).contains("50%");
  }

  @Test
  void shouldRemoveTheBarBeforeANotice() {
    Screen screen = screen(true);
    screen.drawBar("50%");
    out.getBuffer().setLength(0);
    screen.notice("b");
    assertThat(err.toString()).isEqualTo("entrain: b" + System.lineSeparator());
    assertThat(out.toString()).startsWith(ERASE).contains("50%");
  }

  @Test
  void shouldRemoveTheBarCompletely() {
    Screen screen = screen(true);
    try (ProgressDisplay progress = new ProgressDisplay(screen)) {
      progress.advanced("training", 0, 4);
      progress.advanced("training", 1, 4);
    }
    assertThat(out.toString()).contains("training").endsWith(ERASE);
    out.getBuffer().setLength(0);
    screen.line("a");
    assertThat(out.toString()).isEqualTo("a" + System.lineSeparator());
  }

  @Test
  void shouldOnlyNameAStepWhoseProgressIsNotKnown() {
    try (ProgressDisplay progress = new ProgressDisplay(screen(true))) {
      progress.advanced("drawing", 0, 1);
    }
    assertThat(out.toString()).contains("drawing ...").doesNotContain("%").endsWith(ERASE);
  }

  @Test
  void shouldBreakSentencesBetweenWordsInATerminal() {
    screen(true).text("word ".repeat(40).strip());
    assertThat(out.toString().lines()).hasSize(3).allMatch(line -> line.length() <= 80 && line.endsWith("word"));
    out.getBuffer().setLength(0);
    screen(false).text("word ".repeat(40).strip());
    assertThat(out.toString().lines()).hasSize(1);
  }

  @Test
  void shouldLogEveryLineOfABriefResult(@TempDir Path folder) {
    Path log = folder.resolve("log");
    String sentences = "word ".repeat(40).strip();
    Screen terminal = screen(true).inForm(null, Map.of("NO_COLOR", "1"));
    terminal.text(sentences);
    terminal.logTo(log);
    terminal.lineInEveryForm("stopped");
    terminal.show(Document.of("The answer.", ""), Map.of());
    assertThat(out.toString().lines()).containsExactly("stopped", "The answer.", "", "Details  " + log);
    assertThat(log).content().isEqualToNormalizingNewlines(sentences + "\nstopped\nThe answer.\n");
  }

  @ParameterizedTest
  @CsvSource({"true, , true, true", "true, TEXT, false, false", "false, , false, false", "false, BRIEF, true, false"})
  void shouldBeBriefInATerminalAndStyledOnlyThere(boolean terminal, Form form, boolean brief, boolean bold, @TempDir Path folder) {
    Screen screen = screen(terminal).inForm(form, Map.of("NO_COLOR", ""));
    screen.logTo(folder.resolve("log"));
    screen.line("a line");
    screen.show(Document.of("The answer.", ""), Map.of());
    assertThat(out.toString()).contains("The answer.").doesNotContain(brief ? "a line" : "Details");
    assertThat(out.toString().contains("\u001b[1m")).isEqualTo(bold);
    assertThat(Files.exists(folder.resolve("log"))).isEqualTo(brief);
  }

  @Test
  void shouldPrintAllLinesIfTheLogCannotBeWritten(@TempDir Path folder) {
    Screen screen = screen(false).inForm(Form.BRIEF, Map.of());
    screen.line("one");
    screen.logTo(folder.resolve("missing/log"));
    screen.line("two");
    assertThat(out.toString().lines()).containsExactly("one", "two");
    assertThat(err.toString()).contains("its lines are printed here");
  }

  @Test
  void shouldShowWarningsThatNoBriefResultHasTaken(@TempDir Path folder) {
    Screen screen = screen(false).inForm(Form.BRIEF, Map.of());
    screen.logTo(folder.resolve("log"));
    try (JobConsole console = new JobConsole(screen)) {
      console.warn(new Warning(Warning.Kind.EVENTS, "an event is missing"));
      console.warn(new Warning(Warning.Kind.SILENT_NETWORK, "nothing fires"));
      assertThat(err.toString().lines()).containsExactly("entrain: nothing fires");
    }
    assertThat(err.toString().lines()).containsExactly("entrain: nothing fires", "entrain: an event is missing");
  }
}
