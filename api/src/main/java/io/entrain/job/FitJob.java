package io.entrain.job;

import io.entrain.checkpoint.Checkpoint;
import io.entrain.checkpoint.CheckpointStore;
import io.entrain.config.ConfigException;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.GivenSettings;
import io.entrain.conversion.ConversionAdvice;
import io.entrain.coupling.CouplingEstimate;
import io.entrain.coupling.SingleTrialScore;
import io.entrain.experiment.Experiment;
import io.entrain.experiment.ExperimentDirectory;
import io.entrain.files.AtomicFile;
import io.entrain.files.Json;
import io.entrain.files.SafeText;
import io.entrain.fit.RecordedNetwork;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.metrics.RecordedTrials;
import io.entrain.metrics.SpikeFormat;
import io.entrain.provenance.Provenance;
import io.entrain.provenance.ProvenanceFile;
import io.entrain.recording.ConvertedRecording;
import io.entrain.recording.ConvertedRecording.Session;
import io.entrain.recording.TrialEvents;
import io.entrain.training.TestOptions;
import io.entrain.training.TrainOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Trains a network on a recording and scores it in held-out trials: initialises, trains, tests and compares. A fit that was interrupted
 * continues from its last checkpoint. The results of these steps are reported to the listener.
 */
public final class FitJob {
  private static final int TEST_TRIALS = 50;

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

  /** What the other files of a fit do not say, for programs that open the directory later. */
  private record Summary(
      int formatVersion, int checkpointLoop, @Nullable FitVerdict verdict, @Nullable SingleTrialScore singleTrials,
      List<Warning> warnings) {}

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
    TrainOptions options = trainOptions(tasks, needsLastLoop(ProvenanceFile.read(directory.path())));
    TrainJob.Result training = TrainJob.run(new TrainJob.Request(directory.path(), options, true), reporter.context());
    reporter.report(training);
    Optional<Evaluation> evaluation = training.complete() ? Optional.of(evaluate(directory, prepared)) : Optional.empty();
    evaluation.ifPresent(scored -> {
      Summary summary = new Summary(
          1, scored.loop(), scored.verdict().orElse(null), scored.comparison().flatMap(CompareJob.Result::singleTrials).orElse(null),
          reporter.warnings());
      AtomicFile.writeText(directory.path().resolve(ProvenanceFile.FIT_SUMMARY), Json.of(summary).toPrettyString() + "\n");
    });
    return new Result(evaluation, reporter.warnings());
  }

  /** Whether the targets were corrected for the weights after the last loop. Earlier ones may follow them better, but fire wrongly. */
  private static boolean needsLastLoop(Provenance provenance) {
    return provenance.pilotRun() != null && provenance.pilotRun().complete();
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

  private Evaluation evaluate(ExperimentDirectory directory, FitPreparation.Prepared prepared) {
    OptionalInt heldOutFold = prepared.heldOutFold();
    Provenance provenance = selectCheckpoint(directory, heldOutFold);
    TestOptions.SpikeOutput spikes = new TestOptions.SpikeOutput(null, SpikeFormat.SONATA);
    TestJob.Result test = TestJob.run(new TestJob.Request(directory.path(), TEST_TRIALS, null, null, spikes), reporter.context());
    reporter.report(test);
    Optional<CompareJob.Result> comparison = compare(heldOutFold.orElse(FitPreparation.fold(request, session)), prepared.couplings());
    Optional<String> alignment = LearnedRecording.estimatedRates(provenance)
        .flatMap(file -> ConvertedRecording.session(file).flatMap(learned -> TrialEvents.alignmentNote(file, learned)))
        .map(SafeText::printableWords);
    Optional<FitVerdict> verdict = comparison.filter(compared -> !Double.isNaN(compared.results().score().explainable().value())).map(
        compared -> FitVerdict.of(
            compared.results().score(), compared.results().comparison(), compared.heldOutFold() > 0, Optional.of(trials),
            RecordedNetwork.inputs(directory.loaded().experiment()), directory.files().hasCouplings(), alignment));
    List<Path> files = Stream.concat(test.files().stream(), comparison.stream().flatMap(compared -> compared.files().stream())).toList();
    return new Evaluation(
        test.results().checkpointLoop(), comparison, verdict, trials, Identifiability.read(directory.path()).areDetermined(),
        alignment.isPresent(), files);
  }

  /** Records the best checkpoint. If the targets do not vary, because the recording is only noise, the newest one counts. */
  private Provenance selectCheckpoint(ExperimentDirectory directory, OptionalInt heldOutFold) {
    CheckpointStore store = Checkpoints.store(directory);
    Checkpoint newest = store.list().getFirst();
    Provenance before = ProvenanceFile.read(directory.path());
    Checkpoint selected = needsLastLoop(before) ? newest : store.best(reporter::warn).orElse(newest);
    Provenance.Selection selection =
        new Provenance.Selection(selected.loop(), newest.loop(), HexFormat.of().toHexDigits(newest.weightsDigest()), request.loops());
    Provenance provenance = before.fitted(heldOutFold.isPresent() ? heldOutFold.getAsInt() : null, selection);
    ProvenanceFile.replace(provenance, directory.path());
    return provenance;
  }

  private Optional<CompareJob.Result> compare(int fold, Optional<CouplingEstimate> couplings) {
    if (!ConvertedRecording.hasTrials(request.recording())) {
      reporter.warn(
          Warning.Kind.NOT_COMPARED,
          "The network is not compared with " + request.recording() + ", which has mean rates only, not the activity in each trial.");
      return Optional.empty();
    }
    CompareJob.Result comparison =
        CompareJob.run(
            new CompareJob.Request(request.directory(), request.recording(), CompareJob.DEFAULT_BIN_MS, fold, null), reporter.context(),
            couplings);
    reporter.report(comparison);
    if (comparison.results().score().isPoor()) {
      reporter.warn(
          Warning.Kind.FAILED_FIT,
          "This fit has failed: the network explains much less than the PSTH. Do not rely on effects of perturbations in it.");
    }
    return Optional.of(comparison);
  }
}
