package io.entrain.cli;

import io.entrain.Entrain;
import io.entrain.checkpoint.CheckpointStore;
import io.entrain.checkpoint.RestorePoint;
import io.entrain.cluster.run.RunOptions;
import io.entrain.comparison.ComparisonResults;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.GivenSettings;
import io.entrain.conversion.ConversionAdvice;
import io.entrain.conversion.RecordedNetwork;
import io.entrain.experiment.Experiment;
import io.entrain.experiment.ExperimentDirectory;
import io.entrain.metrics.RecordedTrials;
import io.entrain.metrics.SpikeFormat;
import io.entrain.metrics.TestResults;
import io.entrain.plot.Format;
import io.entrain.plot.LearningCurveFigure;
import io.entrain.plot.TestFigures;
import io.entrain.plot.TypicalNeuronsFigure;
import io.entrain.recording.ConvertedRecording;
import io.entrain.recording.TrialEvents;
import io.entrain.simulation.Backend;
import io.entrain.training.LearningCurveFile;
import io.entrain.training.LocalExperiment;
import io.entrain.training.TestOptions;
import io.entrain.training.TrainOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Trains a network on a recording: init, train, test and compare with settings that follow from the recording. */
@Command(
    name = "fit",
    description = {
      "Train a network on a recording, and show how much of it the network explains.",
      "Does 'init', 'train', 'test' and 'compare' in one step, with parameters that follow from the recording. Training ends when trials "
          + "without learning hardly become better."
    },
    exitCodeList = {ExitCode.OK_TEXT, ExitCode.FAILED_TEXT, ExitCode.BAD_INPUT_TEXT, ExitCode.INTERRUPTED_TEXT, ExitCode.ENDED_EARLY_TEXT},
    footer = {
      "  entrain convert session.nwb session.h5 --align cue --window -1s:2s --by side --folds 5",
      "  entrain fit my-data session.h5",
      "If it is interrupted, run the same command again to continue from the last checkpoint."
    })
final class FitCommand extends BaseCommand {
  @Mixin
  private SharedOptions.Threads threads;
  @Mixin
  private SharedOptions.Settings settings;
  @Mixin
  private SharedOptions.Figures figures;

  @Parameters(paramLabel = "DIR", description = "Data directory to create, or one with your own parameter file entrain.conf.")
  private Path directory;

  @Parameters(paramLabel = "RECORDING", description = "Recorded activity, in a file that 'entrain convert' wrote.")
  private Path recording;

  @Option(
      names = "--fold",
      paramLabel = "K",
      converter = OptionConverters.NotNegative.class,
      description = "Do not learn the trials of fold K, and use them to judge the network (default: 1 if there are folds; 0: learn all).")
  private @Nullable Integer fold;

  @Option(
      names = "--inputs",
      paramLabel = "KIND",
      defaultValue = "tiled",
      description = "What tells the network the time and the condition: tiled, cues or none; see 'entrain init --help' (default: "
          + "${DEFAULT-VALUE}).")
  private String inputs;

  @Option(
      names = "--excitatory",
      paramLabel = "CONDITION",
      description = "Neurons that excite others, such as 'type == \"exc\"'; the others inhibit (default: the recording decides).")
  private @Nullable String excitatory;

  @Option(
      names = "--no-couplings",
      description = "Learn mean responses only, not how neurons influence each other in single trials. What such a network predicts for "
          + "perturbations is not determined by the recording.")
  private boolean withoutCouplings;

  @Option(
      names = "--events",
      paramLabel = "COLUMN",
      split = ",",
      description = "Events that the inputs of a new network tell it: columns of the table of trials with times, such as cue,go (default: "
          + "all that the neurons respond to).")
  private List<String> events = List.of();

  @Option(
      names = "--predict",
      paramLabel = "NAME",
      split = ",",
      description = "Stimulations of the recording that the network does not learn, but predicts (default: it learns all).")
  private List<String> predicted = List.of();

  @Option(
      names = {"-n", "--nloops"},
      paramLabel = "N",
      converter = OptionConverters.Positive.class,
      description = "Train for at most N loops (default: about 50 for each task).")
  private @Nullable Integer loops;

  @Override
  public Integer call() {
    Format format = Format.parse(figures.name());
    Screen screen = screen();
    Fit fit = new Fit(directory, recording, settings.given(), threads, TrainingView.typed(spec()), screen);
    RecordedCouplings.Wanted couplings = new RecordedCouplings.Wanted(!withoutCouplings, excitatory);
    FitStart.Told told = new FitStart.Told(RecordedNetwork.Inputs.parse(inputs), events, predicted);
    Optional<FitSummary> summary = fit.run(fold, told, couplings, loops, format);
    if (summary.isEmpty()) {
      return ExitCode.INTERRUPTED;
    }
    summary.get().printNextStep(format);
    return ExitCode.OK;
  }

  /**
   * The steps. Separate from the command, because {@code --help} must not load classes of the engine.
   *
   * @param given parameters besides those in {@code entrain.conf}
   * @param command the command that the user has typed, which also continues an interrupted fit
   */
  record Fit(Path directory, Path recording, GivenSettings given, SharedOptions.Threads threads, String command, Screen screen) {
    private static final int TRIALS = 50;

    /** File for what only experts need to know of the fit. */
    private static final String DETAILS = "fit.log";

    /** Numbers of loops for each task. */
    private static final int MOST_LOOPS = 50;

    private static final int VALIDATION_INTERVAL = 10;

    /** Numbers of validations: training ends after the first ones if the last ones explain no more of the targets than this. */
    private static final int FEWEST = 2;

    private static final int PATIENCE = 2;
    private static final double LEAST_GAIN = 0.005;

    /** More than {@code train} takes by default, because the least gain is small. */
    private static final int TRIALS_TO_STOP = 10;

    /**
     * Initialises, trains, tests and compares. An interrupted fit continues from its last checkpoint.
     *
     * @param fold fold that is held out, from 1; 0: none; null: the first one if there are folds
     * @param inputs what tells a new network the time
     * @param couplings those with which a new network begins
     * @param loops most loops to train; null: a number that suffices as a rule
     * @return the summary that was printed; empty if training was interrupted
     */
    Optional<FitSummary> run(
        @Nullable Integer fold,
        FitStart.Told inputs,
        RecordedCouplings.Wanted couplings,
        @Nullable Integer loops,
        Format format) {
      ConvertedRecording.Session session = ConversionAdvice.session(recording);
      int heldOut = fold != null ? fold : session.trials().has("fold") ? 1 : 0;
      int ofEachTask = loops == null ? MOST_LOOPS : Math.ceilDiv(loops, session.undisturbedTasks());
      screen.keepDetailsIn(directory.resolve(DETAILS));
      if (!Files.exists(directory.resolve(ConfigLoader.FILE_NAME)) || checkpoints(Entrain.open(directory)).list().isEmpty()) {
        new FitStart(directory, recording, given, threads, screen).initialise(heldOut, inputs, couplings, ofEachTask);
      } else {
        LearnedRecording.requireSame(directory, directory.resolve(FitStart.RATES), recording, session);
      }
      ExperimentDirectory initialised = ExperimentDirectory.local(directory, ConfigLoader.inspect(directory, given));
      Experiment.requireInitialised(initialised);
      Entrain experiment = Entrain.open(directory);
      int count = threads.count(experiment.config().population().neurons());
      RecordedTrials trials = TrialEvents.describe(recording, session);
      List<String> learned = initialised.files().ofTrainedTasks(trials.conditions());
      int last = loops == null ? MOST_LOOPS / VALIDATION_INTERVAL * interval(learned.size()) : loops; // the last one is validated
      RunOptions options = new RunOptions(options(last, learned.size()), 0, true);
      TrainingView view = new TrainingView(false, learned, command);
      if (!TrainCommand.Training.complete(experiment, options, Backend.selected(), count, 1, screen, view)) {
        return Optional.empty();
      }
      // If the targets do not vary, because the recording is only noise, no loop is the best.
      boolean best = checkpoints(experiment).best(screen::notice).isPresent();
      TestResults tested = test(best ? new RestorePoint.Best() : new RestorePoint.Latest());
      try (ExecutorService drawing = Executors.newSingleThreadExecutor()) {
        CompletableFuture<Path> typical =
            CompletableFuture.supplyAsync(() -> TypicalNeuronsFigure.write(tested, directory, format), drawing);
        CompletableFuture<Void> others = typical.thenRunAsync(() -> drawOthers(tested, format), drawing);
        ComparisonResults compared = compare(heldOut, format);
        Path picture = ProgressDisplay.during(screen, "drawing figures", () -> result(typical));
        FitSummary summary =
            new FitSummary(directory, heldOut, picture, Optional.of(trials), RecordedNetwork.inputs(experiment.config()), screen);
        summary.print(compared);
        ProgressDisplay.during(screen, "drawing further figures", () -> result(others));
        return Optional.of(summary);
      }
    }

    /** Null if the recording has nothing to compare with. */
    private @Nullable ComparisonResults compare(int heldOut, Format format) {
      if (ConvertedRecording.hasTrials(recording)) {
        return CompareCommand.Report.compare(directory, recording, CompareCommand.BIN_MS, heldOut, format, screen);
      }
      screen.line("The network is not compared with " + recording + ", which has mean rates only, not the activity in each trial.");
      return null;
    }

    private static <T> T result(CompletableFuture<T> step) {
      try {
        return step.join();
      } catch (CompletionException e) {
        throw e.getCause() instanceof RuntimeException cause ? cause : e;
      }
    }

    private CheckpointStore checkpoints(Entrain experiment) {
      return new CheckpointStore(directory, experiment.config().digest());
    }

    /** Loops between two validations; no multiple of the tasks, so that the table shows each condition in its turn. */
    private static int interval(int tasks) {
      return tasks == 1 ? VALIDATION_INTERVAL : VALIDATION_INTERVAL * tasks - 1;
    }

    private static TrainOptions options(int lastLoop, int tasks) {
      int interval = interval(tasks);
      return new TrainOptions(
          lastLoop, 1, true, null, Duration.ofMinutes(TrainOptions.CHECKPOINT_MINUTES), 0,
          new TrainOptions.ValidationInterval(Math.min(interval, lastLoop), TRIALS_TO_STOP),
          new TrainOptions.Patience(PATIENCE * interval, FEWEST * interval, LEAST_GAIN));
    }

    private TestResults test(RestorePoint trained) {
      TestOptions options =
          new TestOptions(TRIALS, null, trained, threads.count(), new TestOptions.SpikeOutput(null, SpikeFormat.SONATA));
      try (ProgressDisplay progress = new ProgressDisplay(screen)) {
        return LocalExperiment.open(directory).test(options, progress);
      }
    }

    /** Draws the figures that the verdict need not wait for. */
    private void drawOthers(TestResults results, Format format) {
      TestFigures.write(results, directory, format, null);
      LearningCurveFigure.write(LearningCurveFile.read(directory), results, directory, format);
    }
  }
}
