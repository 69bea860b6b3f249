package io.entrain.job;

import io.entrain.config.ConfigException;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.GivenSettings;
import io.entrain.conversion.ConversionAdvice;
import io.entrain.experiment.Experiment;
import io.entrain.experiment.ExperimentDirectory;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.metrics.RecordedTrials;
import io.entrain.provenance.ProvenanceFile;
import io.entrain.recording.ConvertedRecording.Session;
import io.entrain.recording.TrialEvents;
import io.entrain.training.TrainOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Trains a network on a recording and scores it in held-out trials: initialises, trains, tests and compares. A fit that was interrupted
 * continues from its last checkpoint. The results of these steps are reported to the listener.
 */
public final class FitJob {
  /** Numbers of loops for each task. */
  static final int MAX_LOOPS_PER_TASK = 50;
  private static final int VALIDATION_INTERVAL = 10;

  /** Early stopping, in numbers of validations: training ends if the last ones explain no more of the targets than this in addition. */
  private static final int MIN_VALIDATIONS = 2;
  private static final int PATIENCE = 2;
  private static final double MIN_IMPROVEMENT = 0.005;

  /** More than other trainings take, because the least improvement is small. */
  private static final int VALIDATION_TRIALS = 10;

  /**
   * What to fit. What is null, empty or false has the value that the directory has recorded, or else its default. In a directory with a
   * trained network, a value that contradicts the recorded one is refused.
   *
   * @param recording a converted recording
   * @param fold fold that is held out, from 1; 0: none. By default the first one, if the recording has folds
   * @param inputs what tells the network the time and the condition; {@value InitJob#DEFAULT_INPUTS} by default
   * @param events columns of the table of trials with the events that the inputs follow; by default all that the neurons respond to
   * @param predict stimulations that the network does not learn, but predicts
   * @param excitatory condition on the neurons that excite others; by default the recording decides
   * @param noCouplings whether only mean responses are learned, not how neurons influence each other in single trials
   * @param loops the last loop that is trained at most; by default about 50 for each task. It is not recorded for later fits
   * @param seed by default that of the parameters, or a random one
   * @param settings parameters besides those in {@code entrain.conf}
   */
  public record Request(
      Path directory,
      Path recording,
      @Nullable Integer fold,
      @Nullable Inputs inputs,
      List<String> events,
      List<String> predict,
      @Nullable String excitatory,
      boolean noCouplings,
      @Nullable Integer loops,
      @Nullable Long seed,
      GivenSettings settings) {
    public Request {
      events = List.copyOf(events);
      predict = List.copyOf(predict);
      ConfigException.requireAtLeast(0, "fold", Objects.requireNonNullElse(fold, 0));
      ConfigException.requireAtLeast(1, "loops", Objects.requireNonNullElse(loops, 1));
    }

    /** The settings, and the seed as the last one. */
    GivenSettings allSettings() {
      return seed == null
          ? settings
          : new GivenSettings(settings.source(), Stream.concat(settings.lines().stream(), Stream.of("seed = " + seed)).toList());
    }
  }

  /**
   * The outcome of a fit.
   *
   * @param evaluation empty if training was stopped; the same request continues it
   */
  public record Result(Optional<Evaluation> evaluation, List<Warning> warnings) {}

  /**
   * How good the fitted network is.
   *
   * @param loop the checkpoint that was scored, and that later jobs use by default
   * @param comparison empty if the recording has mean rates only
   * @param verdict empty if there is no comparison, or if the noise of the recorded trials is not known
   * @param trials what is known of the recorded trials
   * @param determined whether the weights predict single trials as well as the recording allows
   * @param misaligned whether the neurons follow another event than the one that the trials are aligned to
   * @param files all results that were written, besides those of the initialisation and the checkpoints
   */
  public record Evaluation(
      int loop,
      Optional<CompareJob.Result> comparison,
      Optional<FitVerdict> verdict,
      RecordedTrials trials,
      boolean determined,
      boolean misaligned,
      List<Path> files) {}

  /** The fit begins, with this recording. */
  public record Started(Session session, RecordedTrials trials) implements JobEvent {}

  private final Request request;
  private final Reporter reporter;
  private final Session session;
  private final RecordedTrials trials;

  private FitJob(Request request, Reporter reporter) {
    this.request = request;
    this.reporter = reporter;
    session = ConversionAdvice.session(request.recording());
    trials = TrialEvents.describe(request.recording(), session);
  }

  public static Result run(Request request, JobContext context) {
    if (Files.isRegularFile(request.directory()) && !Files.isRegularFile(request.recording())) {
      throw new ConfigException(
          "%s: is a file; the data directory comes first, and the recording second: %s %1$s"
              .formatted(request.directory(), request.recording()));
    }
    return context.run(reporter -> new FitJob(request, reporter).run());
  }

  private Result run() {
    reporter.report(new Started(session, trials));
    FitPreparation.Prepared prepared = new FitPreparation(request, session, reporter).prepare();
    ExperimentDirectory directory =
        ExperimentDirectory.local(request.directory(), ConfigLoader.inspect(request.directory(), request.allSettings()));
    Experiment.requireInitialised(directory);
    int tasks = directory.files().ofTrainedTasks(trials.conditions()).size();
    TrainOptions options = trainOptions(tasks, ProvenanceFile.read(directory.path()).needsLastLoop());
    TrainJob.Result training = TrainJob.run(new TrainJob.Request(directory.path(), options, true), reporter.context());
    reporter.report(training);
    Optional<Evaluation> evaluation = training.complete()
        ? Optional.of(new FitEvaluation(directory, request.recording(), trials, reporter).run(prepared, request.loops()))
        : Optional.empty();
    return new Result(evaluation, reporter.warnings());
  }

  private TrainOptions trainOptions(int tasks, boolean toLastLoop) {
    // No multiple of the tasks, so that the validated loops have each condition in its turn. The last loop is one of them.
    int interval = tasks == 1 ? VALIDATION_INTERVAL : VALIDATION_INTERVAL * tasks - 1;
    int lastLoop = Objects.requireNonNullElse(request.loops(), MAX_LOOPS_PER_TASK / VALIDATION_INTERVAL * interval);
    return new TrainOptions(
        lastLoop, 1, true, null, Duration.ofMinutes(TrainOptions.CHECKPOINT_MINUTES), 0,
        new TrainOptions.ValidationInterval(Math.min(interval, lastLoop), VALIDATION_TRIALS),
        new TrainOptions.Patience(PATIENCE * interval, toLastLoop ? lastLoop : MIN_VALIDATIONS * interval, MIN_IMPROVEMENT));
  }
}
