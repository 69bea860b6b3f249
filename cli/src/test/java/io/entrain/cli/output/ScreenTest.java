package io.entrain.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
  void shouldKeepDetailsInAFileOnlyInATerminal(@TempDir Path folder) {
    Path file = folder.resolve("details");
    Screen terminal = screen(true);
    terminal.detail("printed");
    terminal.keepDetailsIn(file);
    terminal.detail("one");
    terminal.detail("two");
    assertThat(out.toString()).isEqualTo("printed" + System.lineSeparator());
    assertThat(file).content().isEqualToNormalizingNewlines("one\ntwo\n");
    Screen pipe = screen(false);
    pipe.keepDetailsIn(file);
    pipe.detail("three");
    assertThat(out.toString()).contains("three");
  }
}
