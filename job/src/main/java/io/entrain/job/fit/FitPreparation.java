package io.entrain.job.fit;

import io.entrain.comparison.RecordingFile;
import io.entrain.comparison.StoredFolds;
import io.entrain.config.ConfigException;
import io.entrain.config.LearningRule;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.GivenSettings;
import io.entrain.config.loading.ParameterSnapshot;
import io.entrain.files.Directories;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.fit.calibration.CouplingFallback;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.design.FitDesign;
import io.entrain.fit.variability.RecordedVariability;
import io.entrain.job.CalibrationStage;
import io.entrain.job.LearnedRecording;
import io.entrain.job.Reporter;
import io.entrain.job.Warning;
import io.entrain.job.fit.FitPlan.Stage;
import io.entrain.request.FitChoices;
import io.entrain.request.FitRequest;
import io.entrain.request.FitSpec;
import io.entrain.result.provenance.NetworkReleases;
import io.entrain.result.provenance.ProvenanceFile;
import io.entrain.training.experiment.CopiedNetwork;
import io.entrain.training.experiment.Rewiring;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Takes a data directory to the point where its network can be trained: stores the plan of the fit, and runs the stages of estimation and
 * calibration that are not complete. As long as nothing is trained, a request with other options begins anew.
 */
record FitPreparation(FitRequest request, DesignOverrides design, RecordingFile recording, EstimatesCache estimates, Reporter reporter) {
  /**
   * What later stages need.
   *
   * @param heldOutFold from 1; 0: none; empty if it is not known
   * @param scoredFold the held-out fold; if it is not known, the one of the request
   */
  record Prepared(FitPlan plan, OptionalInt heldOutFold, int scoredFold) {}

  Prepared prepare() {
    Path directory = request.directory;
    Rewiring.refuseResult(directory, "fit");
    CopiedNetwork.refuseTask(directory, "fit");
    int folds = LearnedRecording.folds(recording.session());
    int fold = Objects.requireNonNullElse(request.spec.fold, 0);
    if (fold > folds) {
      throw new ConfigException(
          "`fold` %d: %s has %s"
              .formatted(fold, recording.path(), folds == 0 ? "no folds; convert it with `folds` 5" : folds + " folds"));
    }
    GivenSettings.requireNoCopy(directory);
    if (!hasParameters()) {
      request.spec.settings().requireKnownKeys(directory);
    }
    FitDirectory.requireNoOtherFiles(directory, recording.path(), _ -> false);
    return FitDirectory.locked(directory, reporter, work -> {
      if (work instanceof DirectoryIdentity.Study) {
        throw new ConfigException(directory + ": is the directory of a cross-validation; give one of its fits, or a new directory");
      }
      Continuation continuation = new Continuation(work, recording, request.spec, design, reporter);
      if (!work.isTrained()) {
        return FitDirectory.withoutNewSeedIfRefused(directory, () -> initialise(continuation));
      }
      FitSpec known = continuation.requireSameFit();
      if (request.recording != null) {
        FitSpec wanted = request.spec.fold == null ? request.spec.withFold(defaultFold()) : request.spec;
        continuation.requireAsNew(directory, directory, wanted);
      }
      return resume(known);
    });
  }

  /** {@code known}: the options of the trained network. */
  private Prepared resume(FitSpec known) {
    Path directory = request.directory;
    requireNoLoops(ParameterSnapshot.learningRule(directory));
    Integer fold = known.fold;
    int scoredFold = fold == null ? Objects.requireNonNullElse(request.spec.fold, defaultFold()) : fold;
    FitSpec readout = request.spec.over(FitPlan.read(directory).map(FitPlan::spec).orElse(new FitSpec()));
    ReadoutStep.require(readout, recording, scoredFold);
    FitPlan plan = FitPlan.read(directory)
        .filter(stored -> stored.isComplete(Stage.CALIBRATION) && ProvenanceFile.read(directory).fit() != null)
        .orElseGet(() -> FitPlan.adopt(directory, known, recording.sha256()));
    plan.setReadoutOf(readout);
    Integer loops = request.spec.loops == null ? plan.spec().loops : request.spec.loops;
    if (!plan.hasResultFor(loops)) {
      plan.restart(Stage.EVALUATION, plan.spec().withLoops(loops));
    }
    plan.repeatWarnings(Stage.ESTIMATION, reporter);
    plan.repeatWarnings(Stage.CALIBRATION, reporter);
    return new Prepared(plan, fold == null ? OptionalInt.empty() : OptionalInt.of(fold), scoredFold);
  }

  private void requireNoLoops(LearningRule rule) {
    if (rule.hasCopiedWeights() && request.spec.loops != null) {
      throw new ConfigException("`nloops`: with pulses and signals, the weights are copied from a teacher, without loops; leave this out");
    }
  }

  private boolean hasParameters() {
    return Files.exists(request.directory.resolve(ConfigLoader.FILE_NAME));
  }

  private Prepared initialise(Continuation continuation) {
    Path directory = request.directory;
    Optional<FitPlan> stored = FitPlan.read(directory);
    // A recording that was converted again is known by the checksum that it had first.
    String checksum = stored
        .filter(plan -> plan.isComplete(Stage.ESTIMATION) && LearnedRecording.wasEstimatedFrom(directory, recording.session()))
        .map(FitPlan::recording).orElseGet(recording::sha256);
    boolean ownParameters = stored.filter(FitPlan::ownsParameterFile).isPresent();
    if (stored.filter(plan -> !plan.recording().equals(checksum)).isPresent()) {
      reporter.warn(directory + ": its fit was begun with another recording; it begins anew");
    }
    FitSpec given = request.spec.over(stored.filter(_ -> request.recording == null).map(FitPlan::spec).orElse(new FitSpec()));
    boolean userParameters = hasParameters() && !ownParameters;
    Inputs inputs = userParameters
        ? continuation.requireInputs(ConfigLoader.loadForInitialisation(directory, given.settings()).experiment())
        : Objects.requireNonNullElse(given.inputs, Inputs.parse(FitChoices.DEFAULT_INPUTS));
    MethodOptions options = MethodOptions.of(inputs, recording.session());
    if (!userParameters) {
      options.method().requireForNewNetworks();
    }
    options.requireSupported(request.spec);
    requireNoLoops(options.method().learningRule());
    int fold = Objects.requireNonNullElse(given.fold, defaultFold());
    FitSpec spec = options.resolved(given).withFold(fold).withInputs(inputs)
        .withSeed(ConfigLoader.seedForInitialisation(directory, given.settings()));
    ReadoutStep.require(spec, recording, fold);
    Optional<FitPlan> ofRecording = stored.filter(plan -> plan.recording().equals(checksum));
    DesignOverrides overrides = design.orElse(ofRecording.map(FitPlan::overrides).orElse(DesignOverrides.NONE));
    Optional<FitPlan> continued =
        ofRecording.filter(plan -> plan.spec().withReadoutOf(spec).equals(spec) && plan.overrides().equals(overrides) && isUsable(plan));
    continued.ifPresent(plan -> plan.repeatWarnings(Stage.ESTIMATION, reporter));
    Prepared prepared = continued.map(plan -> new Prepared(plan, OptionalInt.of(fold), fold))
        .orElseGet(() -> FitDirectory.restoringIfRefused(directory, () -> estimate(spec, overrides, fold, ownParameters)));
    prepared.plan.setReadoutOf(spec);
    calibrate(prepared.plan, fold);
    return prepared;
  }

  /** Begins anew. {@code ownParameters}: whether an earlier estimation has chosen the parameters, so that this one does it again. */
  private Prepared estimate(FitSpec spec, DesignOverrides overrides, int fold, boolean ownParameters) {
    StoredFolds.requireSeparate(recording, fold, !recording.hasTrials());
    Path directory = request.directory;
    if (ownParameters) {
      Directories.remove(directory.resolve(ConfigLoader.FILE_NAME));
    }
    FitDirectory.noteRecording(directory, recording.path());
    FitPlan plan = FitPlan.begin(directory, spec, overrides, recording.sha256());
    return reporter.context().run(stage -> {
      new EstimationStage(directory, plan, recording, estimates.of(fold, spec), stage).run();
      return new Prepared(plan, OptionalInt.of(fold), fold);
    });
  }

  /** The fold that is held out unless another one is asked for. */
  private int defaultFold() {
    return Math.min(1, LearnedRecording.folds(recording.session()));
  }

  /** Whether the stored stages still apply: the parameters may be edited, the directory initialised again, or the method another one. */
  private boolean isUsable(FitPlan plan) {
    if (!plan.isComplete(Stage.ESTIMATION) || !hasParameters()) {
      return false;
    }
    Path directory = request.directory;
    GivenSettings settings = plan.spec().settings();
    if (!plan.isComplete(Stage.CALIBRATION)) {
      return new CalibrationStage(directory, settings, plan.overrides(), reporter).hasDraft();
    }
    return ProvenanceFile.read(directory).fit() != null && NetworkReleases.hasTodaysMethod(directory)
        && ConfigLoader.loadForInitialisation(directory, settings).experiment().digest()
            .equals(plan.decisions(Stage.ESTIMATION).getFirst().get(EstimationStage.PARAMETERS));
  }

  private void calibrate(FitPlan plan, int fold) {
    plan.repeatWarnings(Stage.CALIBRATION, reporter);
    CalibrationStage stage = new CalibrationStage(request.directory, plan.spec().settings(), plan.overrides(), reporter);
    if (!plan.isComplete(Stage.CALIBRATION)) {
      List<Warning> warnings = new ArrayList<>();
      FitDesign decided = plan.design().orElseThrow();
      Optional<RecordedVariability> variability =
          decided.allowsCalibration() && stage.needsVariability() ? estimates.of(fold, plan.spec()).variability() : Optional.empty();
      if (variability.isEmpty() && Boolean.TRUE.equals(plan.spec().variability)) {
        throw new ConfigException(
            "`variability`: needs about a dozen single training trials, and a network without static synapses; give `no_variability`");
      }
      CouplingFallback fallback = new CouplingFallback((outcome, message) -> {
        plan.addOutcome(outcome);
        warnings.add(new Warning(Warning.Kind.COUPLINGS, message));
      });
      stage.run(
          decided, fallback, variability, () -> Optional.of(estimates.of(fold, plan.spec())),
          round -> plan.record(Stage.CALIBRATION, false, round, List.of()));
      plan.record(Stage.CALIBRATION, true, Map.of(), warnings);
      warnings.forEach(reporter::warn);
      reporter.report(new FitJob.Calibrated(ParameterSnapshot.learningRule(request.directory).hasCopiedWeights()));
    }
    stage.discard();
    FitDirectory.forgetRecording(request.directory);
  }
}
