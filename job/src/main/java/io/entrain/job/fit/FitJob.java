package io.entrain.job.fit;

import io.entrain.comparison.Ablation;
import io.entrain.comparison.RecordingFile;
import io.entrain.engine.simulation.Backend;
import io.entrain.files.Directories;
import io.entrain.files.RunLock;
import io.entrain.fit.decoding.DecodingScore;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.design.FitDesign;
import io.entrain.fit.method.FitMethod;
import io.entrain.fit.method.FitSettings;
import io.entrain.fit.signals.SignalScore;
import io.entrain.job.CompareJob;
import io.entrain.job.DividedWork;
import io.entrain.job.FitVerdict;
import io.entrain.job.JobContext;
import io.entrain.job.JobEvent;
import io.entrain.job.RecordingUsers;
import io.entrain.job.Reporter;
import io.entrain.job.TrainJob;
import io.entrain.job.Warning;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.RecordedTrials;
import io.entrain.recordings.SessionPart;
import io.entrain.recordings.TrialEvents;
import io.entrain.request.FitRequest;
import io.entrain.result.Document;
import io.entrain.result.provenance.StoredDesign;
import io.entrain.result.provenance.StoredNetwork;
import io.entrain.training.TrainOptions;
import io.entrain.training.experiment.ExperimentDirectory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Trains a network on a recording and scores it in held-out trials. Its stages are estimation, calibration, training and evaluation; a fit
 * that was interrupted continues with the stage that its {@link FitPlan} lacks. Their results are reported to the listener. A
 * complete fit is neither trained nor simulated again: its stored trials give the same scores.
 */
public final class FitJob {
  /**
   * The outcome of a fit.
   *
   * @param evaluation empty if training was stopped; the same request continues it
   */
  public record Result(Optional<Evaluation> evaluation, List<Warning> warnings) {

    public Optional<Document> document() {
      return evaluation.map(scored -> FitDocument.of(scored, warnings));
    }
  }

  /**
   * How good the fitted network is.
   *
   * @param loop the checkpoint that was scored, and that later jobs use by default
   * @param heldOutFold the fold of the score, from 1; 0 if no trials are known to be held out
   * @param comparison that of the mean responses; empty if the recording has mean rates only, or if the network has learned single trials
   * @param verdict empty if there is no comparison, or if the noise of the recorded trials is not known
   * @param ablation where the responses come from; empty if the network has no score
   * @param signals the score in single trials; empty if the recording has no signals, or if no trials are held out
   * @param recording what is known of the recorded trials
   * @param determined whether the weights predict single trials as well as the recording allows
   * @param misaligned whether the neurons follow another event than the one that the trials are aligned to
   * @param files all results that were written, besides those of the initialisation and the checkpoints
   * @param readout the scores of the readout; empty if the fit has none
   */
  public record Evaluation(
      Path directory,
      FitMethod method,
      int loop,
      int heldOutFold,
      Optional<CompareJob.Result> comparison,
      Optional<FitVerdict> verdict,
      Optional<Ablation> ablation,
      Optional<SignalScore> signals,
      Started recording,
      boolean determined,
      boolean misaligned,
      List<Path> files,
      Optional<DecodingScore> readout) {

    Evaluation with(Optional<DecodingScore> score) {
      return new Evaluation(
          directory, method, loop, heldOutFold, comparison, verdict, ablation, signals, recording, determined, misaligned, files, score);
    }
  }

  /** The fit begins, with this recording. */
  public record Started(Session session, RecordedTrials trials) implements JobEvent {
    /** Such as {@code 100 units (A 50, B 50), 2 conditions, -0.3 to 1 s from cue}. */
    public String description() {
      return FitDocument.recording(this);
    }

    /** The number of sessions that the recording pools. */
    public int sessions() {
      return SessionPart.of(session).size();
    }
  }

  /** The directory is initialised, with calibrated targets or with the weights of a teacher. */
  public record Calibrated(boolean copiedWeights) implements JobEvent {}

  /** The network of this loop has been scored in single held-out trials. */
  public record SingleTrialsScored(SignalScore score, int loop) implements JobEvent {}

  private final FitRequest request;
  private final DesignOverrides overrides;
  private final Reporter reporter;
  private final RecordingFile recording;
  private final Session session;
  private final RecordedTrials trials;

  private FitJob(FitRequest request, DesignOverrides overrides, RecordingFile recording, Reporter reporter) {
    this.request = request;
    this.overrides = overrides;
    this.reporter = reporter;
    this.recording = recording;
    session = recording.session();
    trials = TrialEvents.describe(recording.path(), session);
  }

  /** Fits with the design of this process, which is the default one except in ablations. */
  public static Result run(FitRequest request, JobContext context) {
    return run(request, FitSettings.ofThisProcess(), context);
  }

  /** {@code overrides}: how the method differs from the default; none: as the directory has recorded it. */
  static Result run(FitRequest request, DesignOverrides overrides, JobContext context) {
    request.check();
    RecordingFile recording = FitDirectory.recording(request.directory, request.recording);
    return context.run(
        reporter -> new FitJob(request, overrides, recording, reporter)
            .run(new EstimatesCache(recording, request.directory, reporter.context())));
  }

  /** Other fits may share the recording and the estimates. */
  static Result run(FitRequest request, DesignOverrides overrides, RecordingFile recording, EstimatesCache estimates, JobContext context) {
    return context.run(reporter -> new FitJob(request, overrides, recording, reporter).run(estimates));
  }

  private Result run(EstimatesCache estimates) {
    FitDirectory.requireOwnFiles(request.directory, recording.path(), reporter.outputs());
    reporter.report(new Started(session, trials));
    FitPreparation.Prepared prepared = new FitPreparation(request, overrides, recording, estimates, reporter).prepare();
    RecordingUsers.add(request.directory, recording.path(), reporter);
    FitPlan plan = prepared.plan();
    ExperimentDirectory directory = ExperimentDirectory.open(request.directory);
    FitDesign design = plan.design().orElseGet(() -> StoredDesign.of(StoredNetwork.in(directory)).design());
    boolean trainedBefore = plan.isComplete(FitPlan.Stage.TRAINING);
    if (!trainedBefore) {
      plan.repeatWarnings(FitPlan.Stage.TRAINING, reporter);
    }
    TrainJob.Result training = train(directory, plan, design);
    try (RunLock _ = RunLock.forCommand(directory.path(), reporter::warn)) {
      if (trainedBefore && training.loops().isEmpty()) {
        plan.repeatWarnings(FitPlan.Stage.TRAINING, reporter);
      } else {
        if (trainedBefore) {
          plan.restart(FitPlan.Stage.TRAINING, plan.spec()); // its warnings were about other weights
        }
        plan.record(FitPlan.Stage.TRAINING, training.complete(), Map.of(), training.warnings());
      }
      reporter.report(training);
      reporter.holdResultsIn(directory.path());
      Optional<Evaluation> evaluation = training.complete()
          ? Optional.of(
              new FitEvaluation(directory.keepingExperiment(), design, recording.reopenIfModified(), estimates, trials, reporter)
                  .run(prepared))
          : Optional.empty();
      if (evaluation.isPresent()) {
        Directories.remove(directory.path().resolve(DividedWork.FOLDER));
      }
      return new Result(evaluation, reporter.warnings());
    }
  }

  private TrainJob.Result train(ExperimentDirectory directory, FitPlan plan, FitDesign design) {
    int tasks = directory.files().ofTrainedTasks(trials.conditions()).size();
    TrainOptions options = design.trainOptions(tasks, plan.spec().loops);
    boolean validates = FitMethod.of(directory.loaded().experiment()).learnsMeanResponses(); // a validation compares means over trials
    TrainJob.Request training = new TrainJob.Request(directory.path(), validates ? options : options.withoutValidation(), true);
    boolean copied = directory.loaded().experiment().dynamics().learning().rule().hasCopiedWeights();
    if (!copied && !plan.isComplete(FitPlan.Stage.EVALUATION)) {
      return TrainJob.run(training, directory, reporter.context());
    }
    reporter.report(new TrainJob.Started(training, copied));
    return new TrainJob.Result(List.of(), true, Backend.processors(), List.of());
  }
}
