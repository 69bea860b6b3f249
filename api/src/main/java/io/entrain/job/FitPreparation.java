package io.entrain.job;

import io.entrain.checkpoint.CheckpointStore;
import io.entrain.config.ConfigException;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.GivenSettings;
import io.entrain.coupling.CouplingEstimate;
import io.entrain.files.Directories;
import io.entrain.files.RunLock;
import io.entrain.files.RunLockedException;
import io.entrain.fit.CouplingFallback;
import io.entrain.fit.FitSpec;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.job.FitPlan.Stage;
import io.entrain.provenance.Provenance;
import io.entrain.provenance.ProvenanceFile;
import io.entrain.recording.ConvertedRecording.Session;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * Takes a data directory to the point where its network can be trained: stores the plan of the fit, and runs the stages of estimation and
 * calibration that are not complete. As long as nothing is trained, a request with other options begins anew.
 *
 * @param estimates those for a held-out fold
 */
record FitPreparation(FitJob.Request request, Session session, IntFunction<Estimates> estimates, Reporter reporter) {
  /** Files that a fit writes before the parameter file, and the events of a cluster. */
  private static final Set<String> EARLY_FILES = Set.of(FitPlan.FILE, "seed.conf", "run.lock", "events.jsonl");

  /**
   * What later stages need.
   *
   * @param heldOutFold from 1; 0: none; empty if the directory is of an earlier release and it cannot be known
   * @param scoredFold the held-out fold; if it is not known, the one of the request
   * @param couplings an estimate that the comparison need not repeat
   */
  record Prepared(FitPlan plan, OptionalInt heldOutFold, int scoredFold, Optional<CouplingEstimate> couplings) {}

  Prepared prepare() {
    Path directory = request.directory();
    int folds = LearnedRecording.folds(session);
    int fold = Objects.requireNonNullElse(request.spec().fold(), 0);
    if (fold > folds) {
      throw new ConfigException(
          "`fold` %d: %s has %s"
              .formatted(fold, request.recording(), folds == 0 ? "no folds; convert it with `folds` 5" : folds + " folds"));
    }
    if (CrossValidationJob.isIn(directory)) {
      throw new ConfigException(directory + ": is the directory of a cross-validation; give one of its fits, or a new directory");
    }
    if (isTrained(directory)) {
      return new TrainedFit(request, session, reporter).resume();
    }
    if (!hasParameters()) {
      request.spec().settings().requireKnownKeys(directory);
      if (!Files.exists(directory.resolve(FitPlan.FILE))) {
        NewParameterFile.requireEmpty(directory, file -> precedesFit(file, request.recording()));
      }
    }
    boolean isNew = !Files.exists(directory);
    Directories.create(directory);
    try (RunLock _ = RunLock.forCommand(directory, reporter::warn)) {
      return initialise();
    } catch (ConfigException e) {
      if (isNew && EARLY_FILES.containsAll(Directories.names(directory)) && !(e.getCause() instanceof RunLockedException)) {
        Directories.remove(directory);
      }
      throw e;
    }
  }

  /** Whether a data directory has a checkpoint, with whichever parameters. */
  static boolean isTrained(Path directory) {
    return Files.exists(directory.resolve(ConfigLoader.FILE_NAME)) && new CheckpointStore(directory, "").highestLoop().isPresent();
  }

  private boolean hasParameters() {
    return Files.exists(request.directory().resolve(ConfigLoader.FILE_NAME));
  }

  /** Whether a file belongs into a new data directory: also the recording, or a hidden file. */
  static boolean precedesFit(Path file, Path recording) {
    String name = String.valueOf(file.getFileName());
    return EARLY_FILES.contains(name) || name.startsWith(".")
        || file.toAbsolutePath().normalize().equals(recording.toAbsolutePath().normalize());
  }

  private Prepared initialise() {
    Path directory = request.directory();
    String recording = Provenance.Recording.of(request.recording()).sha256();
    Optional<FitPlan> stored = FitPlan.read(directory);
    FitSpec earlier = earlierSpec(stored, recording);
    boolean ownParameters = stored.filter(FitPlan::ownsParameterFile).isPresent();
    FitSpec spec = resolve(request.spec().over(earlier), hasParameters() && !ownParameters);
    Optional<FitPlan> continued = stored.filter(plan -> plan.recording().equals(recording) && plan.spec().equals(spec) && isUsable(plan));
    if (continued.isEmpty() && ownParameters) {
      Directories.remove(directory.resolve(ConfigLoader.FILE_NAME)); // the estimation chooses them again
    }
    FitPlan plan = continued.orElseGet(() -> FitPlan.begin(directory, spec, recording));
    int fold = Objects.requireNonNull(spec.fold());
    Optional<CouplingEstimate> couplings = Optional.empty();
    plan.repeatWarnings(Stage.ESTIMATION, reporter);
    if (!plan.isComplete(Stage.ESTIMATION)) {
      try {
        couplings = reporter.context()
            .run(stage -> new EstimationStage(directory, plan, estimates.apply(fold), stage).run(session.undisturbedTasks()));
      } catch (ConfigException e) {
        plan.restart(Stage.ESTIMATION, earlier); // otherwise a wrong option would be kept when the user leaves it out
        throw e;
      }
    }
    calibrate(plan);
    return new Prepared(plan, OptionalInt.of(fold), fold, couplings);
  }

  /** The options of an interrupted fit to the same recording. Earlier releases have recorded them in the provenance only. */
  private FitSpec earlierSpec(Optional<FitPlan> stored, String recording) {
    if (stored.isPresent()) {
      if (stored.get().recording().equals(recording)) {
        return stored.get().spec();
      }
      reporter.warn(request.directory() + ": its fit was begun with another recording; it begins anew, without the earlier options");
      return FitSpec.DEFAULT;
    }
    Provenance provenance = ProvenanceFile.read(request.directory());
    FitSpec fit = provenance.fit();
    return fit != null && LearnedRecording.isSame(request.directory(), provenance, request.recording(), session)
        ? fit.withFold(provenance.heldOutFold())
        : FitSpec.DEFAULT;
  }

  /** Fills in the defaults and the seed. {@code givenParameters}: whether the user has written or changed the parameter file. */
  private FitSpec resolve(FitSpec spec, boolean givenParameters) {
    Path directory = request.directory();
    Inputs inputs = Objects.requireNonNullElse(spec.inputs(), Inputs.parse(InitJob.DEFAULT_INPUTS));
    if (givenParameters) {
      inputs = TrainedFit.requireInputs(request, ConfigLoader.loadForInitialisation(directory, spec.settings()).experiment());
    }
    return spec.withFold(Objects.requireNonNullElse(spec.fold(), defaultFold(session))).withInputs(inputs)
        .withSeed(ConfigLoader.seedForInitialisation(directory, spec.settings()));
  }

  /** The fold that is held out unless another one is asked for. */
  static int defaultFold(Session session) {
    return Math.min(1, LearnedRecording.folds(session));
  }

  /** Whether the stored stages still apply: the user may have edited the parameters, or initialised the directory again. */
  private boolean isUsable(FitPlan plan) {
    if (!plan.isComplete(Stage.ESTIMATION) || !hasParameters()) {
      return false;
    }
    Path directory = request.directory();
    GivenSettings settings = plan.spec().settings();
    if (!plan.isComplete(Stage.CALIBRATION)) {
      return new CalibrationStage(directory, settings, reporter).hasDraft();
    }
    return ProvenanceFile.read(directory).fit() != null && ConfigLoader.loadForInitialisation(directory, settings).experiment().digest()
        .equals(plan.decisions(Stage.ESTIMATION).getFirst().get(EstimationStage.PARAMETERS));
  }

  private void calibrate(FitPlan plan) {
    plan.repeatWarnings(Stage.CALIBRATION, reporter);
    CalibrationStage stage = new CalibrationStage(request.directory(), plan.spec().settings(), reporter);
    if (!plan.isComplete(Stage.CALIBRATION)) {
      List<Warning> warnings = new ArrayList<>();
      stage.run(
          new CouplingFallback(message -> warnings.add(new Warning(Warning.Kind.COUPLINGS, message))),
          round -> plan.record(Stage.CALIBRATION, false, round, List.of()));
      plan.record(Stage.CALIBRATION, true, Map.of(), warnings);
      warnings.forEach(reporter::warn);
      reporter.report(new FitJob.Calibrated());
    }
    stage.discard();
  }
}
