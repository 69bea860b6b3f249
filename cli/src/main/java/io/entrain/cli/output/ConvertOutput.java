package io.entrain.cli.output;

import io.entrain.attributes.AttributeTable;
import io.entrain.files.SafeText;
import io.entrain.job.Warning;
import io.entrain.job.convert.ConvertJob;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.ConvertedRecording.Timing;
import io.entrain.recordings.SessionNotes;
import io.entrain.recordings.SessionPart;
import io.entrain.recordings.SignalLayout.Signal;
import io.entrain.recordings.Stimulation;
import io.entrain.recordings.TrialSignals;
import io.entrain.recordings.conversion.Choice;
import io.entrain.recordings.conversion.Conversion;
import io.entrain.request.ConvertRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Prints what a conversion has kept and dropped. */
public final class ConvertOutput extends JobConsole {
  /** Warnings that only repeat the lists of dropped units and trials. */
  private List<Warning> omissions = List.of();

  /** The result as JSON. {@code file} is null if nothing was written; {@code trials} has a number for each task. */
  private record Fields(
      String format, @Nullable Path file, int neurons, List<String> tasks, int[] trials, int droppedUnits, int droppedTrials,
      Timing timing,
      List<String> sessions) {}

  public ConvertOutput(Screen screen) {
    super(screen);
  }

  public void print(ConvertRequest request, ConvertJob.Result result) {
    Conversion conversion = result.conversion();
    screen.line(
        request.sessions == null
            ? result.format() + " " + SafeText.list(request.sources(), 1, Path::toString)
            : "sessions of " + request.sessions);
    List<String> sessions = conversion.sessions().stream().map(SessionPart::name).toList();
    if (!sessions.isEmpty()) {
      screen.line("sessions: " + sessions.size() + " are used: " + SessionNotes.names(sessions));
    }
    show(conversion);
    omissions = conversion.omissions().stream().map(text -> new Warning(Warning.Kind.RECORDING, text)).toList();
    endStep();
    screen.line(
        result.file()
            .map(
                file -> "wrote " + file + "; to train a network on it: " + Screen.program() + " fit my-network " + SafeText.shellWord(file))
            .orElse("nothing was written, because of --dry-run"));
    Choice units = conversion.unitChoice();
    Choice trials = conversion.trialChoice();
    Fields fields = new Fields(
        result.format(), result.file().orElse(null), units.kept().length, conversion.result().tasks(), conversion.trialsOfTask(),
        units.count() - units.kept().length, trials.count() - trials.kept().length, conversion.result().timing(), sessions);
    screen.result(json(fields, result.warnings()));
  }

  @Override
  void show(Warning warning) {
    if (!omissions.contains(warning)) {
      super.show(warning);
    }
  }

  private void show(Conversion conversion) {
    show("units", conversion.unitChoice(), conversion::unitName);
    show("trials", conversion.trialChoice(), trial -> Integer.toString(trial + 1));
    ConvertedRecording result = conversion.result();
    TextTable table = new TextTable("number", "trials", "mean rate (Hz)", "condition");
    for (int task = 0; task < result.rates().size(); task++) {
      double sum = 0;
      for (float rate : result.rates().get(task)) {
        sum += rate;
      }
      table.add(
          Integer.toString(task + 1), Integer.toString(conversion.trialsOfTask()[task]),
          String.format(Locale.ROOT, "%.2f", sum / result.rates().get(task).length), shown(result.tasks().get(task)));
    }
    table.lines().forEach(screen::line);
    Timing timing = result.timing();
    Stimulation.describe(result.stimulations(), timing.startS()).stream().map(SafeText::printable).forEach(screen::line);
    result.signals().map(TrialSignals::layout).ifPresent(layout -> {
      for (int index = 0; index < layout.signals().size(); index++) {
        Signal signal = layout.signals().get(index);
        String channels = String.join(", ", signal.channels());
        screen
            .line(SafeText.printable("signal %s: %s, in the channels %s".formatted(signal.name(), layout.reading(index).text(), channels)));
      }
    });
    double endS = timing.startS() + timing.rows() * timing.binWidthS();
    screen.line(
        timing.rows() + " rows of " + rounded(1000 * timing.binWidthS()) + " ms, from " + rounded(timing.startS()) + " s to "
            + rounded(endS)
            + " s");
  }

  private static String shown(String task) {
    return task.isEmpty() ? "" : SafeText.printable(task);
  }

  private static String rounded(double number) {
    return AttributeTable.cell(Math.rint(number * 1e6) / 1e6);
  }

  private void show(String what, Choice choice, IntFunction<String> name) {
    screen.line(what + ": " + choice.kept().length + " of " + choice.count() + " are used");
    for (Map.Entry<String, List<Integer>> reason : choice.dropped().entrySet()) {
      List<Integer> dropped = reason.getValue();
      screen
          .line("  " + dropped.size() + " dropped, " + reason.getKey() + ": " + SafeText.list(dropped, Conversion.MAX_NAMED, name::apply));
    }
  }
}
