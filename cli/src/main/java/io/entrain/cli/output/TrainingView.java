package io.entrain.cli.output;

import io.entrain.files.SafeText;
import io.entrain.training.LoopSummary;
import java.util.Locale;
import picocli.CommandLine.Model.CommandSpec;

/** What a terminal shows of a training whose complete table goes to a log. */
public final class TrainingView {
  private static final String COLUMNS = "%6s   %9s   %11s";

  /** Header of the short table. */
  static final String HEADER = COLUMNS.formatted("loop", "rate (Hz)", "correlation");

  private static final int LOOPS_PER_LINE = 10;

  private TrainingView() {}

  /** The command as the user has typed it. */
  public static String typed(CommandSpec command) {
    StringBuilder text = new StringBuilder(Screen.program());
    for (String argument : command.root().commandLine().getParseResult().originalArgs()) {
      text.append(' ').append(SafeText.shellWord(argument));
    }
    return text.toString();
  }

  /** Whether the short table has a line for this loop. */
  static boolean shows(LoopSummary loop) {
    return loop.loop() == 1 || loop.loop() % LOOPS_PER_LINE == 0;
  }

  static String line(LoopSummary loop) {
    return COLUMNS.formatted(
        loop.loop(), String.format(Locale.ROOT, "%.1f", loop.rateHz()), loop.measured() ? RunText.number("%.2f", loop.correlation()) : "-");
  }
}
