package io.entrain.cli;

import io.entrain.files.SafeText;
import io.entrain.metrics.Validation;
import io.entrain.training.LoopSummary;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Model.CommandSpec;

/**
 * What a command shows of the training that it runs.
 *
 * @param everyLoop whether the table has all loops, or only those after which the network was validated
 * @param conditions what the trials of each task have in common; empty if it is not known
 */
record TrainingView(boolean everyLoop, List<String> conditions) {
  /** That of {@code entrain train}. */
  static final TrainingView OF_TRAIN = new TrainingView(true, List.of());

  /** What the columns of the short table mean in a network that learns a recording. */
  static final String COLUMNS =
      "The network learns currents that give the recorded rates. Its rate below includes a lead-in before the recorded time. "
          + "The table shows progress; the verdict follows it.";

  /** Widest names of conditions that leave the table within 80 columns. */
  private static final int WIDEST = 32;

  private static final String CONDITION = "condition";

  TrainingView {
    conditions = List.copyOf(conditions);
  }

  /** The command as the user has typed it. */
  static String typed(CommandSpec command) {
    StringBuilder text = new StringBuilder(Screen.program());
    for (String argument : command.root().commandLine().getParseResult().originalArgs()) {
      text.append(' ').append(SafeText.shellWord(argument));
    }
    return text.toString();
  }

  /** Header of the short table, which fits a terminal of 80 columns. */
  String header(boolean validated) {
    return line("loop", CONDITION, "rate (Hz)", validated ? "currents explained" : "correlation");
  }

  /** A line of the short table. The last column is the result of the validation, or the correlation if there is none. */
  String line(LoopSummary loop, boolean validated) {
    int task = loop.task();
    String condition = task < conditions.size() && !conditions.get(task).isEmpty() ? conditions.get(task) : "task " + (task + 1);
    Validation validation = loop.validation();
    String fit = validated
        ? validation == null ? "-" : percent(validation.explained().mean())
        : loop.measured() ? RunText.number("%.2f", loop.correlation()) : "-";
    return line(String.valueOf(loop.loop()), condition, String.format(Locale.ROOT, "%.1f", loop.rateHz()), fit);
  }

  private static String percent(double share) {
    return Double.isNaN(share) ? "-" : String.format(Locale.ROOT, "%.0f %%", 100 * share);
  }

  private String line(String loop, String condition, String rate, String fit) {
    int width = conditions.stream().mapToInt(String::length).reduce(CONDITION.length(), Math::max);
    int shown = Math.min(width, WIDEST);
    String name = condition.length() > shown ? condition.substring(0, shown - 3) + "..." : condition;
    return String.format(Locale.ROOT, "%6s   %-" + shown + "s   %9s   %18s", loop, name, rate, fit);
  }
}
