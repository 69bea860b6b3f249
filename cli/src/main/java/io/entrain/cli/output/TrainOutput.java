package io.entrain.cli.output;

import io.entrain.cli.plot.Format;
import io.entrain.engine.simulation.Backend;
import io.entrain.files.SafeText;
import io.entrain.job.JobEvent;
import io.entrain.job.TrainJob;
import io.entrain.job.fit.LivePage;
import io.entrain.result.report.PageServer;
import io.entrain.training.LoopSummary;
import io.entrain.training.LoopView;
import io.entrain.training.TrainOptions;
import io.entrain.training.checkpoint.RestorePoint;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Prints the table of a training, and how to continue it if it is stopped. */
public class TrainOutput extends JobConsole {
  private final @Nullable String command;
  private TrainJob.@Nullable Request request;
  private @Nullable PageServer page;

  /** {@code command}: the command of a fit, which continues it and shows only validated loops; null if only training is asked for. */
  public TrainOutput(Screen screen, @Nullable String command) {
    this(screen, command, null);
  }

  /** The same for a command that also draws figures in this format. */
  TrainOutput(Screen screen, @Nullable String command, @Nullable Format figures) {
    super(screen, figures);
    this.command = command;
  }

  /** Shows the progress and the results in a browser until this object is closed. */
  public final void servePage(Path directory) {
    page = LivePage.serve(directory, 0);
    screen.notice("page: " + page.link());
  }

  @Override
  public void report(JobEvent event) {
    switch (event) {
      case TrainJob.Started started -> begin(started);
      case TrainJob.Result result -> print(result, 1);
      default -> super.report(event);
    }
  }

  private void begin(TrainJob.Started started) {
    endStep();
    handleSignals(true);
    request = started.request();
    screen.detail(RunText.loopHeader(isValidated()));
  }

  private int lastLoop() {
    return Objects.requireNonNull(request).options().loops();
  }

  private boolean isValidated() {
    return Objects.requireNonNull(request).options().validation() != null;
  }

  @Override
  public final void loopCompleted(LoopSummary summary) {
    if (command == null || summary.validation() != null || !isValidated() && summary.loop() == lastLoop()) {
      screen.detail(RunText.loop(summary, isValidated()));
    }
    if (command == null && !screen.isRead()) {
      screen.result(LoopView.of(summary));
    }
  }

  @Override
  public void stoppedEarly(String why) {
    screen.detail(why);
  }

  /** Prints the end of the training, and returns the exit code. */
  public final int print(TrainJob.Result result, int shards) {
    handleSignals(false);
    endStep();
    TrainJob.Request run = Objects.requireNonNull(request);
    List<LoopSummary> loops = result.loops();
    if (loops.isEmpty() && result.complete()) {
      screen.detail("nothing to train: loop " + run.options().loops() + " was reached before");
    } else if (!loops.isEmpty() && loops.getLast().correlations().tasks() > 1) {
      screen.detail("correlation with the targets: " + RunText.correlations(loops.getLast().correlations()));
    }
    if (result.complete()) {
      return ExitCode.OK;
    }
    releaseWarnings();
    String where = loops.isEmpty() ? "before the first loop" : "after loop " + loops.getLast().loop() + "; its checkpoint is saved";
    screen.lineInEveryForm(
        "stopped " + where + "; to continue: " + (command == null ? resumption(run, result.backend(), shards, loops.size()) : command));
    return ExitCode.INTERRUPTED;
  }

  private static String resumption(TrainJob.Request run, Backend backend, int shards, int done) {
    TrainOptions options = run.options();
    RestorePoint from = done > 0 ? new RestorePoint.Latest() : options.restorePoint();
    StringBuilder command = new StringBuilder(Screen.program() + " train ").append(SafeText.shellWord(run.directory()));
    if (run.until()) {
      command.append(" --until ").append(options.loops());
    } else {
      if (from != null) {
        command.append(" -r ").append(from.text());
      }
      command.append(" -n ").append(options.loops() - done);
    }
    if (options.correlationInterval() != 1) {
      command.append(" -c ").append(options.correlationInterval());
    }
    if (backend.name().equals(Backend.GPU)) {
      command.append(" --gpu");
    }
    if (shards != 1) {
      command.append(" --shards ").append(shards);
    }
    if (options.saveBest()) {
      command.append(" -s");
    }
    if (!options.checkpointEvery().equals(TrainOptions.ofLoops(1).checkpointEvery())) {
      command.append(" --checkpoint-every ").append(options.checkpointEvery().toSeconds()).append('s');
    }
    if (options.checkpointLoops() > 0) {
      command.append(" --checkpoint-loops ").append(options.checkpointLoops());
    }
    TrainOptions.ValidationInterval validation = options.validation();
    if (validation != null) {
      command.append(" --validate-every ").append(validation.loops()).append(" --validate-trials ").append(validation.trials());
    }
    TrainOptions.Patience patience = options.patience();
    if (patience != null) {
      command.append(" --patience ").append(patience.loops()).append(" --min-loops ").append(patience.minLoops());
      if (patience.minGain() > 0) {
        command.append(" --min-gain ").append(patience.minGain());
      }
    }
    return command.toString();
  }

  @Override
  public void close() {
    super.close();
    if (page != null) {
      page.close();
    }
  }
}
