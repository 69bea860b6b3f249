package io.entrain.cli.output;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.training.ActorTrainer;
import io.entrain.config.Parameter;
import io.entrain.config.expression.ValueText;
import io.entrain.files.Json;
import io.entrain.initialisation.InitReport;
import io.entrain.job.InitJob;
import io.entrain.job.JobContext;
import io.entrain.job.JobEvent;
import io.entrain.job.JobListener;
import io.entrain.job.Warning;
import io.entrain.output.OutputCheck;
import io.entrain.plot.FigureFiles;
import io.entrain.plot.Format;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Shows what a job reports: its progress, its warnings, and the steps that several commands have in common. Subclasses print the rest.
 * Warnings about the course of a job go to standard error at once. The others follow the text of the step that they belong to.
 */
public class JobConsole implements JobListener, AutoCloseable {
  public final Screen screen;
  private final ProgressDisplay progress;
  private final OutputCheck outputs;
  private final List<Warning> pending = new ArrayList<>();
  /** The warnings that only the log has so far, because the result is brief. */
  private final List<Warning> unseen = new ArrayList<>();
  private @Nullable StopSignal stop;

  public JobConsole(Screen screen) {
    this(screen, null);
  }

  /** {@code figures}: the format in which the results are drawn; null: they are not. */
  public JobConsole(Screen screen, @Nullable Format figures) {
    this.screen = screen;
    progress = new ProgressDisplay(screen);
    outputs = figures == null ? OutputCheck.PLAIN : FigureFiles.check(figures);
  }

  @Override
  public final OutputCheck outputs() {
    return outputs;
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
    pending.add(warning);
    if (screen.isBrief() && (warning.kind() == Warning.Kind.SILENT_NETWORK || warning.kind() == Warning.Kind.SYNCHRONY)) {
      screen.notice(Screen.withFlags(warning.message())); // nobody should wait for the end of such a training
    } else if (screen.isBrief()) {
      unseen.add(warning);
    }
  }

  /** Returns the warnings that a brief result must account for. Otherwise they are printed when this console is closed. */
  public final synchronized List<Warning> takeUnseen() {
    List<Warning> taken = List.copyOf(unseen);
    unseen.clear();
    return taken;
  }

  /** Removes the progress bar, and prints the warnings that have waited for the text of their step. */
  final synchronized void endStep() {
    progress.close();
    pending.forEach(this::show);
    pending.clear();
  }

  /** Prints a warning that has waited for the text of its step. */
  void show(Warning warning) {
    String message = Screen.withFlags(warning.message());
    switch (warning.kind()) {
      case NOT_COMPARED, LOW_VARIABILITY, WRONG_RATES, UNDETERMINED_WEIGHTS, BUILT_IN_RECOVERY, NO_RECOVERY, UNTRAINED_INPUT,
          DOUBTED_RECOVERY ->
          screen.text(message);
      case DOUBTED_EFFECT -> {} // the table of effects says it
      default -> screen.text("note: " + message);
    }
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
      case InitJob.SettingsKept(Path file, List<Parameter> parameters) -> screen.line(
          parameters.stream().map(parameter -> parameter.key() + " = " + ValueText.withUnit(parameter.value(), parameter.unit()))
              .collect(Collectors.joining(", ", "set by an earlier init: ", " (" + file + ")")));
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

  @Override
  public void close() {
    handleSignals(false);
    endStep();
    if (screen.isBrief()) {
      takeUnseen().forEach(warning -> screen.notice(Screen.withFlags(warning.message())));
    }
  }
}
