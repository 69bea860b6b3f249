package io.entrain.job.fit;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.entrain.comparison.Ablation;
import io.entrain.comparison.FoldScore;
import io.entrain.comparison.RecordingFile;
import io.entrain.comparison.StimulationScore;
import io.entrain.config.ConfigException;
import io.entrain.config.loading.BaseParameters;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.GivenSettings;
import io.entrain.config.loading.ParameterSnapshot;
import io.entrain.engine.parallel.Parallel;
import io.entrain.files.AtomicFile;
import io.entrain.files.Directories;
import io.entrain.files.Json;
import io.entrain.fit.decoding.DecodingScore;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.method.FitMethod;
import io.entrain.fit.method.FitSettings;
import io.entrain.fit.signals.SignalScore;
import io.entrain.job.CompareJob;
import io.entrain.job.JobContext;
import io.entrain.job.JobEvent;
import io.entrain.job.JobListener;
import io.entrain.job.JobTasks;
import io.entrain.job.LearnedRecording;
import io.entrain.job.Reporter;
import io.entrain.job.SideBySide;
import io.entrain.job.TrainJob;
import io.entrain.job.Warning;
import io.entrain.job.fit.CrossValidationPlan.Fit;
import io.entrain.perturbation.Estimate;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.TrialEvents;
import io.entrain.request.CrossValidateRequest;
import io.entrain.request.FitChoices;
import io.entrain.request.FitRequest;
import io.entrain.request.FitSpec;
import io.entrain.result.Document;
import io.entrain.result.provenance.ProvenanceFile;
import io.entrain.result.provenance.Refits;
import io.entrain.result.provenance.StoredNetwork;
import io.entrain.result.table.FoldMeans;
import io.entrain.result.table.FoldTables;
import io.entrain.training.checkpoint.VisibilityTimeout;
import io.entrain.training.experiment.NeuronAttributes;
import io.entrain.training.output.OutputCheck;
import io.entrain.training.output.ResultFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Fits a network for each fold of a recording, and for several seeds if asked, and scores each in its held-out fold. Each is the same as
 * that of a single {@link FitJob}. The fits run side by side, and share the recording and the estimates of a fold.
 */
public final class CrossValidationJob {
  /** File with the {@link Result}, for programs that open the directory later. */
  private static final String SUMMARY = "cross-validation.json";

  private static final int MAX_FITS = 10_000;

  /** The heap that a fit is assumed to need: a fixed part, and a multiple of the size of the recording. */
  private static final long BASE_BYTES = 256L << 20;
  private static final int BYTES_PER_RECORDED_BYTE = 25;

  /** Progress is counted in the stages of the fits, without the estimation. */
  private static final int STEPS_PER_FIT = 3;

  /**
   * The scores.
   *
   * @param complete false if the job was stopped; the same request continues it
   * @param fits those that are complete, by fold and then by seed
   * @param explained the share that the networks explain in all folds together, and its standard error over folds
   * @param psthBaseline the same for the PSTH of the training trials
   * @param psthDifference the same for the first minus the second
   * @param denoisedBaseline the same for the denoised estimate from the training trials
   * @param denoisedDifference the same for the networks minus this baseline
   * @param warnings those of the fits, each kind of message once
   * @param subject describes the recording and the folds
   */
  public record Result(
      boolean complete, List<FoldScore> fits, Estimate explained, Estimate psthBaseline, Estimate psthDifference, Estimate denoisedBaseline,
      Estimate denoisedDifference, List<Path> files, List<Warning> warnings, @JsonIgnore String subject) {

    /** Null unless the cross-validation is complete. */
    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    public @Nullable Document document() {
      return complete ? CrossValidationDocument.of(this) : null;
    }

    /** The mean over the fits of their scores with cut synapses; null unless all of them have these. */
    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    public @Nullable Ablation ablation() {
      return Ablation.mean(fits.stream().map(fit -> fit.directory().resolve(ProvenanceFile.FIT_SUMMARY)).toList()).orElse(null);
    }

    /** The mean over the fits of their scores in single trials; null unless all of them have learned signals. */
    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    public @Nullable SignalScore signals() {
      return SignalScore.mean(fits.stream().map(fit -> fit.directory().resolve(ProvenanceFile.FIT_SUMMARY)).toList()).orElse(null);
    }

    /** The score of each fit in single trials; empty unless they have learned signals. */
    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    public List<SignalScore> signalsOfFits() {
      return SignalScore.ofFits(fits.stream().map(fit -> fit.directory().resolve(ProvenanceFile.FIT_SUMMARY)).toList());
    }

    /** The mean over the fits of the scores of their readouts; null unless all of them have one. */
    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    public @Nullable DecodingScore readout() {
      int folds = (int) fits.stream().mapToInt(FoldScore::fold).distinct().count();
      return DecodingScore.mean(fits.stream().map(fit -> fit.directory().resolve(ProvenanceFile.FIT_SUMMARY)).toList(), folds).orElse(null);
    }

    /** The mean over the fits of their scores in each stimulation. */
    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    public List<StimulationScore> stimulations() {
      return StimulationScore.read(fits.stream().map(FoldScore::directory).toList());
    }
  }

  /** The cross-validation begins. */
  public record Started(FitJob.Started recording, int folds, int seeds) implements JobEvent {

    public String description() {
      return "%s; %d folds%s".formatted(recording.description(), folds, seeds == 1 ? "" : ", " + seeds + " seeds");
    }
  }

  /** A fit is complete. */
  public record FitEnded(FoldScore score) implements JobEvent {}

  private record Task(Fit fit, EstimatesCache estimates) {}

  private final CrossValidateRequest request;
  private final DesignOverrides overrides;
  private final Path directory;
  private final Reporter reporter;
  private final AtomicInteger steps = new AtomicInteger();
  private final Map<Fit, FoldOutcome> outcomes = new ConcurrentHashMap<>();
  private final RecordingFile recording;
  private @Nullable Task lastTask;

  private CrossValidationJob(CrossValidateRequest request, DesignOverrides overrides, Reporter reporter) {
    this.request = request;
    this.overrides = overrides;
    this.reporter = reporter;
    directory = request.directory;
    recording = FitDirectory.recording(directory, request.recording);
  }

  public static Result run(CrossValidateRequest request, JobContext context) {
    return run(request, FitSettings.ofThisProcess(), context);
  }

  /** {@code overrides}: as in a single fit. */
  static Result run(CrossValidateRequest request, DesignOverrides overrides, JobContext context) {
    request.check();
    return context.run(reporter -> new CrossValidationJob(request, overrides, reporter).run());
  }

  private Result run() {
    if (reporter.context().otherNodes().haveBegunJob()) {
      VisibilityTimeout.SHARED.waitUntil(() -> DirectoryIdentity.of(directory) instanceof DirectoryIdentity.Study);
      return FitDirectory.lockedForTasks(directory, reporter, _ -> complete(CrossValidationPlan.read(directory).orElseThrow()));
    }
    Session session = recording.session();
    if (LearnedRecording.folds(session) < 2 || !recording.hasTrials()) {
      throw new ConfigException(recording.path() + ": has no trials in folds; convert it with `folds` 5");
    }
    request.spec().settings().requireKnownKeys(directory);
    FitDirectory.requireNoOtherFiles(directory, recording.path(), file -> DirectoryIdentity.of(file) instanceof DirectoryIdentity.Fit);
    return FitDirectory.lockedForTasks(directory, reporter, work -> run(work, session));
  }

  /** The tables stay until new ones replace them. Each of their rows names its weights, so readers notice if it is outdated. */
  private Result run(DirectoryIdentity work, Session session) {
    if (work instanceof DirectoryIdentity.Fit || Files.exists(directory.resolve(ParameterSnapshot.FILE_NAME))) {
      throw new ConfigException(directory + ": is the data directory of a single network; give a new directory");
    }
    Optional<CrossValidationPlan> earlier = CrossValidationPlan.read(directory);
    CrossValidationPlan plan = plan(earlier, session);
    OutputCheck check = reporter.outputs().reading(List.of(recording.path()));
    check.require(directory, ResultFiles.CROSS_VALIDATION);
    for (Fit fit : plan.fits(directory)) {
      if (outcome(fit, plan).isEmpty()) {
        check.require(fit.directory(), ResultFiles.FOLD);
        FitDirectory.requireOwnFiles(fit.directory(), recording.path(), check);
      }
    }
    plan.write(directory);
    List<Fit> stored = plan.fits(directory);
    Refits.begin(
        stored, Fit::directory, fit -> FoldOutcome.stored(fit, plan.spec().loops).isPresent(),
        notice -> reporter.warn(Warning.Kind.UNKNOWN_PROVENANCE, notice));
    reporter.report(started(plan));
    plan.fits(directory).forEach(fit -> outcome(fit, plan).ifPresent(outcome -> reporter.report(new FitEnded(outcome.score()))));
    try {
      return complete(plan);
    } catch (ConfigException e) {
      if (plan.trainedFits(directory).isEmpty()) { // otherwise a request without a recording would go on with a wrong option
        plan.fits(directory).stream().filter(refit -> !stored.contains(refit)).map(Fit::directory).forEach(Directories::remove);
        earlier.ifPresentOrElse(kept -> kept.write(directory), () -> Directories.remove(directory.resolve(CrossValidationPlan.FILE)));
      }
      throw e;
    }
  }

  private Started started(CrossValidationPlan plan) {
    Session session = recording.session();
    return new Started(new FitJob.Started(session, TrialEvents.describe(recording.path(), session)), plan.folds(), plan.seeds());
  }

  /** Makes the fits that are missing, and writes the tables. */
  private Result complete(CrossValidationPlan plan) {
    Fits fits = new Fits(plan);
    reporter.context().otherNodes().distribute(fits);
    fitHere(fits.all.stream().filter(fit -> outcome(fit, plan).isEmpty()).toList(), plan);
    Result result = result(plan);
    if (result.complete()) {
      AtomicFile.writeText(directory.resolve(SUMMARY), Json.pretty(Json.of(result).put("format_version", 2)) + "\n");
    }
    return result;
  }

  private boolean hasParameters() {
    return Files.exists(directory.resolve(ConfigLoader.FILE_NAME));
  }

  private CrossValidationPlan plan(Optional<CrossValidationPlan> earlier, Session session) {
    int folds = LearnedRecording.folds(session);
    Optional<CrossValidationPlan> continued = earlier.filter(_ -> request.recording == null);
    FitSpec given = request.spec().over(continued.map(CrossValidationPlan::spec).orElse(new FitSpec()));
    if (!hasParameters()) {
      MethodOptions.of(given.inputs, session).requireSupported(request.spec());
    }
    FitSpec spec = given.withSeed(ConfigLoader.writtenSeed(directory, given.settings()).orElse(CrossValidateRequest.DEFAULT_SEED))
        .withReadoutOf(request.spec().over(earlier.map(CrossValidationPlan::spec).orElse(new FitSpec())));
    IntStream.rangeClosed(1, folds).forEach(fold -> ReadoutStep.require(spec, recording, fold));
    int seeds = Objects.requireNonNullElse(request.seeds, continued.map(CrossValidationPlan::seeds).orElse(1));
    if ((long) folds * seeds > MAX_FITS) {
      throw new ConfigException("seeds = %d: %d folds with so many seeds are more than %d fits".formatted(seeds, folds, MAX_FITS));
    }
    DesignOverrides design = overrides.orElse(earlier.map(CrossValidationPlan::designOverrides).orElse(DesignOverrides.NONE));
    CrossValidationPlan plan = new CrossValidationPlan(spec, folds, seeds, recording.sha256(), design);
    CrossValidationPlan stored = earlier.orElse(plan);
    if (stored.trainedFits(directory).isEmpty()) {
      return plan;
    }
    Continuation continuation = new Continuation(new DirectoryIdentity.Study(directory), recording, request.spec(), overrides, reporter);
    continuation.requireSameStudy(stored, plan);
    if (request.recording != null) {
      for (Fit fit : stored.trainedFits(directory)) {
        FitSpec wanted = request.spec().withFold(fit.fold()).withSeed(fit.seed());
        continuation.requireAsNew(fit.directory(), hasParameters() ? directory : fit.directory(), wanted);
      }
    }
    // A setting that changes nothing in the trained fits may still matter for the others.
    List<String> settings = plan.trainedFits(directory).size() == folds * seeds ? stored.spec().set : spec.set;
    return new CrossValidationPlan(
        stored.spec().withLoops(spec.loops).withSettings(settings).withReadoutOf(spec), folds, seeds, stored.recording(), design);
  }

  private Optional<FoldOutcome> outcome(Fit fit, CrossValidationPlan plan) {
    return Optional.ofNullable(
        outcomes.computeIfAbsent(
            fit,
            _ -> FoldOutcome.stored(fit, plan.spec().loops).filter(_ -> ReadoutStep.isStored(fit.directory(), plan.spec())).orElse(null)));
  }

  private void fitHere(List<Fit> fits, CrossValidationPlan plan) {
    Queue<Fit> waiting = new ConcurrentLinkedQueue<>(fits);
    int lanes = Math.clamp(fits.size(), 1, sideBySide());
    JobContext context = reporter.context().sharedBy(lanes).with(new FitListener(fits.size()));
    Parallel.forEach(lanes, _ -> {
      for (Task task = next(waiting); task != null && !reporter.stopRequested(); task = next(waiting)) {
        try {
          fitOrRemove(task, plan, context);
        } catch (CancellationException _) {
          return;
        } catch (RuntimeException | Error e) {
          waiting.clear();
          throw e;
        }
      }
    });
  }

  private synchronized @Nullable Task next(Queue<Fit> waiting) {
    Fit fit = waiting.poll();
    return fit == null ? null : task(fit);
  }

  /** Consecutive fits of a fold share its estimates. Those of earlier folds are released when their fits end. */
  private synchronized Task task(Fit fit) {
    EstimatesCache estimates =
        lastTask != null && lastTask.fit.fold() == fit.fold() ? lastTask.estimates : new EstimatesCache(recording);
    lastTask = new Task(fit, estimates);
    return lastTask;
  }

  /** A new fit that is refused leaves no directory, which would have only the copy of the parameters. */
  private void fitOrRemove(Task task, CrossValidationPlan plan, JobContext context) {
    Path own = task.fit.directory();
    boolean isNew = !Files.exists(own);
    try {
      fit(task, plan, context);
    } catch (ConfigException e) {
      if (isNew && DirectoryIdentity.of(own) instanceof DirectoryIdentity.Network) {
        Directories.remove(own);
      }
      throw e;
    }
  }

  /** The number of fits that run at the same time. */
  private int sideBySide() {
    long bytes = BASE_BYTES + BYTES_PER_RECORDED_BYTE * recording.path().toFile().length();
    return SideBySide.fits(reporter.context(), bytes);
  }

  private void fit(Task task, CrossValidationPlan plan, JobContext context) {
    Fit fit = task.fit;
    FitSpec spec = plan.spec().withFold(fit.fold()).withSeed(fit.seed());
    if (hasParameters()) {
      BaseParameters base = BaseParameters.forInitialisation(directory, GivenSettings.NONE);
      GivenSettings given = spec.over(new FitSpec()).settings();
      if (!DirectoryIdentity.of(fit.directory()).isTrained()) {
        base.copyTo(fit.directory(), given, "# A copy of the parameters of the cross-validation.\n", NeuronAttributes.FILE);
      }
      spec = spec.withSettings(base.inCopy(given).lines());
    }
    if (spec.readout == null) {
      spec.readout = FitChoices.NO_READOUT; // the fit would keep the one that it has
    }
    // The options of a trained fit were checked with the plan.
    FitRequest single = FitRequest.of(fit.directory(), DirectoryIdentity.of(fit.directory()).isTrained() ? null : recording.path(), spec);
    FitJob.Result result = FitJob.run(single, plan.designOverrides(), recording, task.estimates, context);
    if (result.evaluation().isPresent()) {
      FoldOutcome outcome = FoldOutcome.store(fit, result);
      outcomes.put(fit, outcome);
      reporter.report(new FitEnded(outcome.score()));
    }
  }

  private Result result(CrossValidationPlan plan) {
    List<Fit> fits = plan.fits(directory).stream().filter(outcomes::containsKey).toList();
    List<FoldOutcome> ended = fits.stream().map(outcomes::get).toList();
    List<FoldScore> scores = ended.stream().map(FoldOutcome::score).toList();
    CrossValidationPlan.merge(fits, ended.stream().map(FoldOutcome::warnings).toList()).forEach(reporter::warn);
    FoldMeans means = FoldMeans.of(scores);
    boolean unscored = !scores.isEmpty() && Double.isNaN(means.explained().mean());
    if (unscored && FitMethod.of(StoredNetwork.in(scores.getFirst().directory()).config()).learnsMeanResponses()) {
      reporter.warn(
          Warning.Kind.NOT_COMPARED,
          "The fits have no mean score, because noise hides the responses in held-out trials; convert with fewer `folds`.");
    } else if (!unscored && means.fits() < scores.size()) {
      reporter.warn(
          Warning.Kind.NOT_COMPARED,
          "%d of the %d fits are left out of the mean, because their held-out trials are too few, or their tables of scores are gone."
              .formatted(scores.size() - means.fits(), scores.size()));
    }
    boolean complete = fits.size() == plan.folds() * plan.seeds();
    return new Result(
        complete, scores, means.explained(), means.psthBaseline(), means.psthDifference(), means.denoisedBaseline(),
        means.denoisedDifference(),
        complete ? List.of(FoldTables.writeScores(scores, plan.recording(), directory)) : List.of(), reporter.warnings(),
        started(plan).description());
  }

  /** The fits as tasks for a cluster. */
  private final class Fits implements JobTasks {
    private final CrossValidationPlan plan;
    private final List<Fit> all;

    Fits(CrossValidationPlan plan) {
      this.plan = plan;
      all = plan.fits(directory);
    }

    @Override
    public Path folder() {
      return directory;
    }

    @Override
    public List<String> names() {
      return all.stream().map(fit -> String.valueOf(fit.directory().getFileName())).toList();
    }

    @Override
    public int groupSize() {
      return plan.seeds();
    }

    @Override
    public int slots() {
      return sideBySide();
    }

    @Override
    public boolean isComplete(int task) {
      return outcome(all.get(task), plan).isPresent();
    }

    @Override
    public void run(int task, int concurrency) {
      fitOrRemove(task(all.get(task)), plan, reporter.context().sharedBy(concurrency).with(new FitListener(all.size())));
    }
  }

  /** Counts the stages of the fits, and cancels them when the job is to stop. Their warnings are merged at the end. */
  private final class FitListener implements JobListener {
    private final int fits;

    FitListener(int fits) {
      this.fits = fits;
    }

    @Override
    public void advanced(String phase, long done, long total) {
      reporter.advanced(Reporter.CROSS_VALIDATION, steps.get(), (long) STEPS_PER_FIT * fits);
    }

    @Override
    public void report(JobEvent event) {
      if (event instanceof TrainJob.Started || event instanceof TrainJob.Result || event instanceof CompareJob.Result
          || event instanceof FitJob.SingleTrialsScored) {
        steps.incrementAndGet();
      }
    }

    @Override
    public boolean cancelRequested() {
      return reporter.stopRequested();
    }
  }
}
