package io.entrain.cli;

import io.entrain.Entrain;
import io.entrain.checkpoint.RestorePoint;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.training.ActorTrainer;
import io.entrain.files.SafeText;
import io.entrain.report.PageServer;
import io.entrain.simulation.Backend;
import io.entrain.training.LoopSummary;
import io.entrain.training.LoopView;
import io.entrain.training.TrainOptions;
import io.entrain.training.TrainingListener;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Trains a network. */
@Command(
    name = "train",
    description = "Train the plastic weights by recursive least squares.",
    exitCodeList = {ExitCode.OK_TEXT, ExitCode.FAILED_TEXT, ExitCode.BAD_INPUT_TEXT, ExitCode.INTERRUPTED_TEXT, ExitCode.ENDED_EARLY_TEXT},
    footerHeading = "%nExamples:%n",
    footer = {
      "  entrain train my-data -n 100",
      "  entrain train my-data -n 100 -r latest      continue from the latest checkpoint",
      "  entrain train my-data --until 500           train or continue up to loop 500, for jobs that are started again",
      "  entrain train my-data -n 100 --gpu          use GPUs if there are any; the results are the same",
      "A checkpoint is saved at the end and every " + TrainOptions.CHECKPOINT_MINUTES + " minutes. "
          + "On Ctrl-C, SIGTERM, a closed terminal (SIGHUP, unless started with nohup), "
          + "and the signals of batch systems (SIGUSR1, SIGUSR2, SIGXCPU), training stops after the current loop and saves a checkpoint."
    })
final class TrainCommand extends BaseCommand {
  @Mixin
  private SharedOptions.Threads threads;
  @Mixin
  private GpuOption gpu;
  @Mixin
  private SharedOptions.Training training;
  @Mixin
  private SharedOptions.Output output;

  @Parameters(paramLabel = "DIR", description = "Data directory, initialised by 'entrain init' or on a cluster.")
  private Path directory;

  @Option(
      names = "--shards",
      paramLabel = "S",
      converter = OptionConverters.Positive.class,
      defaultValue = "1",
      description = "Number of shards into which the network is divided, each with its own threads (default: ${DEFAULT-VALUE}). Does not "
          + "change results.")
  private int shards;

  @Option(
      names = {"-m", "--monitor"},
      paramLabel = "SEC",
      converter = OptionConverters.NotNegative.class,
      defaultValue = "0",
      description = "Measure processors, memory, power and GPUs every SEC seconds: print them, and add them to resources.csv (default: "
          + "never).")
  private int monitorSeconds;

  @Option(names = "--page", description = "Show the progress and the results in a browser on this machine. Prints the link.")
  private boolean page;

  @Override
  public Integer call() {
    Screen screen = screen(output.json());
    Entrain experiment = Entrain.open(directory);
    Backend backend = HardwareChoice.backend(gpu.count(), directory, true, screen);
    int count = threads.count(experiment.config().population().neurons());
    RunOptions options = SharedOptions.runOptions(training, 0);
    try (ResourceMonitor _ = ResourceMonitor.start(monitorSeconds, directory, options.training().restorePoint() != null, screen);
        PageServer _ = page ? Page.start(directory, screen) : null) {
      return Training.complete(experiment, options, backend, count, shards, screen)
          ? ExitCode.OK
          : ExitCode.INTERRUPTED;
    }
  }

  /** The page that shows the progress. Separate from the command, because {@code --help} must not load it. */
  private static final class Page {
    static PageServer start(Path directory, Screen screen) {
      PageServer server = PageServer.start(directory, 0, EntrainCommand.Version.title());
      screen.notice("page: " + server.link());
      return server;
    }
  }

  /** Trains with a progress display: a table, a progress bar, and warnings. Prints how to continue if training is stopped. */
  static final class Training implements TrainingListener {
    private final Screen screen;
    private final ProgressDisplay progress;
    private final StopSignal stop;
    private final RunOptions run;
    private final TrainOptions options;
    private final TrainingView view;
    private int done;
    private boolean stoppedEarly;

    private Training(Screen screen, ProgressDisplay progress, StopSignal stop, RunOptions run, TrainingView view) {
      this.view = view;
      this.screen = screen;
      this.progress = progress;
      this.stop = stop;
      this.run = run;
      options = run.training();
    }

    /** Trains on {@code shards} shards, which share {@code threads} threads. Returns whether training was completed. */
    static boolean complete(Entrain experiment, RunOptions run, Backend backend, int threads, int shards, Screen screen) {
      return complete(experiment, run, backend, threads, shards, screen, TrainingView.OF_TRAIN);
    }

    /** As the other method, with another view of the training. */
    static boolean complete(
        Entrain experiment, RunOptions run, Backend backend, int threads, int shards, Screen screen, TrainingView view) {
      TrainOptions options = run.training();
      List<LoopSummary> loops;
      boolean complete;
      try (ProgressDisplay progress = new ProgressDisplay(screen);
          StopSignal stop = StopSignal.listen(screen)) {
        screen.detail(RunText.loopHeader(options.validation() != null)); // at once, before any data is read
        if (screen.isBrief()) {
          if (!view.conditions().isEmpty()) {
            screen.text(TrainingView.COLUMNS);
          }
          screen.line(view.header(options.validation() != null));
        }
        progress.advanced("training", 0, options.loops());
        Training training = new Training(screen, progress, stop, run, view);
        loops = ActorTrainer.train(experiment.directory(), run, backend, threads, shards, training);
        complete = training.isComplete(loops);
      }
      if (!loops.isEmpty() && loops.getLast().correlations().tasks() > 1) {
        screen.detail("correlation with the targets: " + RunText.correlations(loops.getLast().correlations()));
      }
      if (complete) {
        return true;
      }
      String where = loops.isEmpty() ? "before the first loop" : "after loop " + loops.getLast().loop() + "; its checkpoint is saved";
      String command = view.continuation() == null ? resumption(experiment, run, backend, shards, loops.size()) : view.continuation();
      screen.line("stopped " + where + "; to continue: " + command);
      return false;
    }

    private boolean isComplete(List<LoopSummary> loops) {
      if (stoppedEarly || !run.total()) {
        return stoppedEarly || loops.size() == options.loops();
      }
      if (loops.isEmpty() && !stopRequested()) {
        screen.line("nothing to train: loop " + options.loops() + " was reached before");
        return true;
      }
      return !loops.isEmpty() && loops.getLast().loop() >= options.loops();
    }

    @Override
    public void loopCompleted(LoopSummary summary) {
      done++;
      if (view.everyLoop() || summary.validation() != null) {
        screen.detail(RunText.loop(summary, options.validation() != null));
        if (screen.isBrief()) {
          screen.line(view.line(summary, options.validation() != null));
        }
      }
      screen.result(LoopView.of(summary));
      progress.advanced("training", run.total() ? summary.loop() : done, options.loops());
    }

    @Override
    public void stoppedEarly(String why) {
      stoppedEarly = true;
      screen.line(why);
    }

    @Override
    public void warn(String message) {
      screen.notice(message);
    }

    @Override
    public boolean stopRequested() {
      return stop.requested() || screen.readerEnded();
    }

    private static String resumption(Entrain experiment, RunOptions run, Backend backend, int shards, int done) {
      TrainOptions options = run.training();
      RestorePoint from = done > 0 ? new RestorePoint.Latest() : options.restorePoint();
      StringBuilder command = new StringBuilder(Screen.program() + " train ").append(SafeText.shellWord(experiment.directory()));
      if (run.total()) {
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
  }
}
