package io.entrain.cli.output;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.cli.plot.FigureFiles;
import io.entrain.cli.plot.Format;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.supervisor.ActorTrainer;
import io.entrain.files.HeldResults;
import io.entrain.files.Json;
import io.entrain.files.SafeText;
import io.entrain.job.InitJob;
import io.entrain.job.JobContext;
import io.entrain.job.JobEvent;
import io.entrain.job.JobListener;
import io.entrain.job.Warning;
import io.entrain.result.Attachment;
import io.entrain.result.Document;
import io.entrain.training.initialisation.InitReport;
import io.entrain.training.output.OutputCheck;
import io.entrain.training.output.ResultFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Shows what a job reports: its progress, its warnings, and the steps that several commands have in common. Subclasses print the rest.
 * Warnings about the course of a job go to standard error at once. The others follow the text of their step, or are notes of the result.
 */
public class JobConsole implements JobListener, AutoCloseable {
  /** What the program that has asked for a command holds, if it goes on to read the files of the result. */
  public static final ScopedValue<HeldResults> HELD_BY_CALLER = ScopedValue.newInstance();

  public final Screen screen;
  private final ProgressDisplay progress;
  private final OutputCheck outputs;
  private final HeldResults held = HELD_BY_CALLER.isBound() ? HELD_BY_CALLER.get().share() : new HeldResults();
  private final List<Warning> pending = new ArrayList<>();
  private final @Nullable Format figures;
  private boolean holdsWarnings;
  private @Nullable StopSignal stop;

  public JobConsole(Screen screen) {
    this(screen, null);
  }

  /** {@code figures}: the format in which the results are drawn; null: they are not. */
  public JobConsole(Screen screen, @Nullable Format figures) {
    this.screen = screen;
    this.figures = figures;
    progress = new ProgressDisplay(screen);
    outputs = figures == null ? OutputCheck.PLAIN : OutputCheck.PLAIN.drawing(figures.kind());
  }

  @Override
  public final OutputCheck outputs() {
    return outputs;
  }

  /** The results of a job stay held until they are drawn. */
  @Override
  public final HeldResults heldResults() {
    return held.share();
  }

  /** Waits until no other command uses this result, and keeps it until this console is closed. */
  public final void hold(HeldResults.Name name) {
    held.hold(List.of(name), this::waiting, this::stopRequested);
  }

  /** The context of a job that trains with the actors of a cluster, on this number of shards. */
  public final JobContext context(@Nullable Integer threads, @Nullable Integer gpus, int shards) {
    JobContext.Trainer actors = (request, backend, count, listener) -> ActorTrainer
        .train(request.directory(), new RunOptions(request.options(), 0, request.until()), backend, count, shards, listener);
    return new JobContext(threads, gpus, actors, this);
  }

  public final JobContext context(@Nullable Integer threads) {
    return context(threads, null, 1);
  }

  @Override
  public final void advanced(String phase, long done, long total) {
    progress.advanced(phase, done, total);
  }

  @Override
  public final synchronized void warn(Warning warning) {
    if (warning.kind() == Warning.Kind.RUN || !screen.isRead()) {
      screen.notice(Screen.withFlags(warning.message()));
      return;
    }
    if ((holdsWarnings || screen.isBrief())
        && (warning.kind() == Warning.Kind.SILENT_NETWORK || warning.kind() == Warning.Kind.SYNCHRONY)) {
      screen.notice(Screen.withFlags(warning.message())); // nobody should wait for the end of such a training
    } else {
      pending.add(warning);
    }
  }

  /** Keeps warnings for the notes of the result. If the job ends without one, they are printed when this console is closed. */
  final synchronized void holdWarnings() {
    holdsWarnings = true;
  }

  /** Removes the progress bar, and prints the warnings that have waited for the text of their step. */
  final synchronized void endStep() {
    progress.close();
    if (!holdsWarnings && !screen.isBrief()) {
      pending.forEach(this::show);
      pending.clear();
    }
  }

  /** Prints a warning that has waited for the text of its step. */
  void show(Warning warning) {
    screen.text((warning.kind() == Warning.Kind.UNDETERMINED_WEIGHTS ? "" : "note: ") + Screen.withFlags(warning.message()));
  }

  /**
   * Prints a result, which has the warnings of its job.
   *
   * @param directory the one that its next steps are for
   * @param links further paths or commands, by their labels
   */
  public final synchronized void show(Document document, Path directory, Map<String, ?> links) {
    progress.close();
    pending.clear();
    Map<String, Object> all = new LinkedHashMap<>();
    for (Document.Step step : document.next()) {
      StringBuilder command = new StringBuilder(String.join(" ", Screen.program(), step.command(), SafeText.shellWord(directory)));
      step.options().forEach((name, value) -> command.append(" --").append(name).append(' ').append(SafeText.shellWord(value)));
      if (step.command().equals("perturb") && figures != null && figures != Format.PDF) {
        command.append(" --format ").append(figures.extension());
      }
      all.put(step.label(), command);
    }
    all.putAll(links);
    screen.show(document, all);
  }

  /** Whether results are drawn. */
  final boolean draws() {
    return figures != null;
  }

  /** Writes figures and their tables into a folder, if results are drawn, and returns the files. */
  final List<Path> draw(List<Attachment> files, Path folder) {
    Format format = figures;
    return format == null || files.isEmpty()
        ? List.of()
        : during("drawing figures", () -> FigureFiles.write(files, folder, format));
  }

  /** Draws an analysis in place of the last one, and of the agreement that followed from that. Returns the files. */
  final List<Path> drawAnalysis(Document analysis, Path directory) {
    FigureFiles.removeEarlier(directory, ResultFiles.ANALYSIS, ResultFiles.AGREEMENT);
    return draw(analysis.files(), directory);
  }

  /** Takes a step that is no part of a job, such as drawing, and says meanwhile what it does. */
  final <T> T during(String phase, Supplier<T> step) {
    progress.advanced(phase, 0, 1);
    T result = step.get();
    progress.close();
    return result;
  }

  public final void printFiles(List<Path> files) {
    files.forEach(file -> screen.line("wrote " + file));
  }

  @Override
  public void report(JobEvent event) {
    switch (event) {
      case InitJob.ParametersCreated(Path file, String description, List<String> events) -> {
        screen.line("created " + file + " " + Screen.withFlags(description));
        events.forEach(line -> screen.text(Screen.withFlags(line)));
        endStep();
      }
      case InitJob.Result result -> print(result.report());
      default -> throw new IllegalArgumentException("this command does not expect " + event.getClass());
    }
  }

  /** Prints the result of an initialisation that is not a step of another job. */
  public final void printResult(InitJob.Result result) {
    print(result.report());
    screen.result(json(result.report(), result.warnings()));
  }

  private void print(InitReport report) {
    printRate("excitatory", report.excitatoryRateHz());
    printRate("inhibitory", report.inhibitoryRateHz());
    endStep();
    List<String> details = report.details();
    if (!details.isEmpty()) {
      screen.detail("for experts, on how the network was made:");
      details.forEach(note -> screen.detail("note: " + note));
    }
  }

  /** Prints the mean rate of a population, unless it has no neurons. */
  private void printRate(String population, double hz) {
    if (!Double.isNaN(hz)) {
      screen.detail(String.format(Locale.ROOT, "mean %s firing rate: %.2f Hz", population, hz));
    }
  }

  /** From now on, or no longer, signals ask training to stop with a checkpoint. At other times they end the program at once. */
  final synchronized void handleSignals(boolean training) {
    if (stop != null) {
      stop.close();
    }
    stop = training && !screen.isInBackground() ? StopSignal.listen(screen) : null;
  }

  @Override
  public final synchronized boolean stopRequested() {
    return stop != null && stop.requested() || screen.readerEnded();
  }

  /** The fields of a record as JSON, and the warnings of its job. */
  static ObjectNode json(Object fields, List<Warning> warnings) {
    return Json.of(fields).setAll(Json.of(Map.of("warnings", warnings)));
  }

  /** Prints a result that has several objects in JSON. Each gets the warnings, and the first one the document. */
  final void printJson(List<?> objects, List<Warning> warnings, Document document) {
    for (int index = 0; index < objects.size(); index++) {
      ObjectNode json = json(objects.get(index), warnings);
      screen.result(index == 0 ? json.set(Document.FIELD, Json.of(document)) : json);
    }
  }

  @Override
  public void close() {
    try (held) {
      synchronized (this) {
        handleSignals(false);
        releaseWarnings();
      }
    }
  }

  /** Prints all warnings that still wait, because no result will have them. */
  final synchronized void releaseWarnings() {
    endStep();
    pending.forEach(warning -> screen.notice(Screen.withFlags(warning.message())));
    pending.clear();
  }
}
