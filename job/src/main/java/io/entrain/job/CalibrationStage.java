package io.entrain.job;

import io.entrain.comparison.RecordingFile;
import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.BaseParameters;
import io.entrain.config.loading.GivenSettings;
import io.entrain.engine.parallel.Lazy;
import io.entrain.files.Directories;
import io.entrain.fit.calibration.Calibration;
import io.entrain.fit.calibration.CouplingFallback;
import io.entrain.fit.calibration.Draft;
import io.entrain.fit.calibration.LearnedStimulation;
import io.entrain.fit.calibration.PilotErrors;
import io.entrain.fit.calibration.SessionGroup;
import io.entrain.fit.calibration.SharedSteps;
import io.entrain.fit.calibration.StimulationCurrents;
import io.entrain.fit.calibration.StimulationWeights;
import io.entrain.fit.data.TrainingSet;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.design.FitDesign;
import io.entrain.fit.design.NetworkTraits;
import io.entrain.fit.method.FitMethod;
import io.entrain.fit.network.CouplingOutcome;
import io.entrain.fit.network.Estimates;
import io.entrain.fit.variability.RecordedVariability;
import io.entrain.input.TransferFunction;
import io.entrain.job.task.CalibrationTasks;
import io.entrain.recordings.CellTypes;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.SessionPart;
import io.entrain.request.FitSpec;
import io.entrain.result.provenance.NetworkReleases;
import io.entrain.result.provenance.Provenance;
import io.entrain.result.provenance.ProvenanceFile;
import io.entrain.result.provenance.StoredNetwork;
import io.entrain.training.PilotRun;
import io.entrain.training.TrainOptions;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.experiment.ColumnOrigins;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentCopy;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.ExperimentFiles;
import io.entrain.training.experiment.ExperimentIdentity;
import io.entrain.training.experiment.NeuronAttributes;
import io.entrain.training.experiment.StartingCouplingsFile;
import io.entrain.training.experiment.TransferFunctions;
import io.entrain.training.initialisation.InitOptions;
import io.entrain.training.initialisation.SharedInitialisation;
import io.entrain.training.initialisation.TargetDivision;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Initialises a data directory with calibrated targets, for a fit, a network with pulses or one of their sweeps. Each pilot run has
 * an ordinary data directory in a hidden folder, and stores its errors there, so an interrupted calibration loses a part of one run at
 * most. That folder also has the draft, from which these directories and the result are copied. A pooled fit has a
 * {@link SessionCalibration} instead, if it can. The caller must hold the lock of the data directory. An object reads the parameters once,
 * so other parameters need a new one.
 */
public final class CalibrationStage {
  public static final String FOLDER = ".calibration";
  private static final String ERRORS = "pilot-errors.h5";
  private static final String HEADER = "# The parameters of a pilot run.\n";

  private final Path directory;
  private final GivenSettings settings;
  private final DesignOverrides overrides;
  private final Reporter reporter;
  private final Lazy<ExperimentDirectory> target = new Lazy<>(this::openTarget);
  private final Lazy<List<SessionPart>> sessions = new Lazy<>(this::readSessions);
  private final StoredNetwork storedDraft;

  /** {@code settings}: parameters besides those in {@code entrain.conf}. */
  public CalibrationStage(Path directory, GivenSettings settings, DesignOverrides overrides, Reporter reporter) {
    this.directory = directory;
    this.settings = settings;
    this.overrides = overrides;
    this.reporter = reporter;
    storedDraft = StoredNetwork.in(draft());
  }

  private Path draft() {
    return draftOf(directory);
  }

  private Path pilot(int round) {
    return directory.resolve(FOLDER).resolve("run-" + round);
  }

  private ExperimentDirectory openTarget() {
    return ExperimentDirectory.openForInitialisation(directory, settings);
  }

  /** The sessions of the rates that a fit has estimated; empty if there are no such rates. */
  private List<SessionPart> readSessions() {
    return ConvertedRecording.session(directory.resolve(ProvenanceFile.ESTIMATED_RATES)).map(SessionPart::of).orElse(List.of());
  }

  /** The parameters of the network. */
  public ExperimentConfig config() {
    return target.get().loaded().experiment();
  }

  /** Whether a draft with the present parameters and method is stored. */
  public boolean hasDraft() {
    return ExperimentDirectory.ifInitialised(draft()).filter(stored -> stored.loaded().experiment().digest().equals(config().digest()))
        .isPresent() && NetworkReleases.hasTodaysMethod(draft());
  }

  /** Whether the draft is that of a fit with variability. */
  public boolean needsVariability() {
    FitSpec fit = storedDraft.provenance().fit();
    return fit != null && fit.hasVariability();
  }

  /** Decides the design for a draft that has none in a plan, such as a variant in a sweep. It keeps the planned number of loops. */
  public FitDesign designOfDraft() {
    Provenance provenance = storedDraft.provenance();
    NetworkTraits traits = NetworkTraits.of(storedDraft.directory());
    int loopsPerTask = Math.max(1, Objects.requireNonNull(provenance.pilotRun()).loopsPerTask());
    return FitMethod.of(storedDraft.config()).design(traits, OptionalInt.of(loopsPerTask), overrides);
  }

  /** The directory in which the draft of a network is stored until its calibration is complete. */
  public static Path draftOf(Path directory) {
    return directory.resolve(FOLDER).resolve("pilot-1");
  }

  /** Deletes the draft and the pilot runs. */
  public void discard() {
    Directories.remove(directory.resolve(FOLDER));
  }

  /** Initialises the network without calibration. {@code provenance}: that of the data directory; it must have a pilot run. */
  public InitJob.Result writeDraft(InitOptions options, Provenance provenance) {
    FitMethod method = FitMethod.of(config());
    method.requireSupported(config());
    SourceResolver.requireSupported(Objects.requireNonNull(provenance.sources()), method);
    discard();
    Directories.create(directory.resolve(FOLDER));
    TargetDivision division = DividedWork.ofTargets(draft().resolveSibling(DividedWork.FOLDER), reporter.context());
    try {
      return InitJob.initialise(draft(), options.with(copyParameters(draft())), division, provenance, reporter);
    } catch (ConfigException e) {
      // The user must mend the original of a copied file.
      throw new ConfigException(String.valueOf(e.getMessage()).replace(draft().toString(), directory.toString()), e);
    }
  }

  /** Returns the settings that belong to the copy. */
  private GivenSettings copyParameters(Path copy) {
    GivenSettings seed = new GivenSettings(settings.source(), List.of("seed = " + config().seed()));
    BaseParameters base = BaseParameters.forInitialisation(directory, settings);
    base.copyTo(copy, seed, HEADER, NeuronAttributes.FILE, ColumnOrigins.FILE);
    if (ColumnOrigins.areUnknownIn(directory)) {
      ColumnOrigins.noteCopy(copy);
    }
    return base.inCopy(seed);
  }

  /**
   * Calibrates the draft, and initialises the data directory with the result. The draft stays until it is discarded.
   *
   * @param fallback null if the couplings must stay as they are
   * @param variability what trial currents are to reproduce; empty: the network has none
   * @param decisions receives what each pilot run has tried and found
   */
  public void run(
      FitDesign design, @Nullable CouplingFallback fallback, Optional<RecordedVariability> variability,
      Consumer<Map<String, Object>> decisions) {
    run(design, fallback, variability, this::estimatesOfDraft, decisions);
  }

  /** Calibrates the draft of a fit, which shares the estimates from its training trials among its stages. */
  public void run(
      FitDesign design, @Nullable CouplingFallback fallback, Optional<RecordedVariability> variability,
      Supplier<Optional<Estimates>> estimates, Consumer<Map<String, Object>> decisions) {
    Optional<Experiment> complete = FitMethod.of(config()).withoutCalibration(this::readDraft, estimates, overrides, reporter);
    if (complete.isPresent()) {
      write(new Calibration.Result(complete.get(), 0), true, _ -> {});
      return;
    }
    Provenance.Refinement planned = Objects.requireNonNull(storedDraft.provenance().pilotRun());
    Experiment draft = Experiment.read(storedDraft.directory());
    Calibration.Result result = new Calibration.Result(draft, 0);
    List<SessionGroup> groups = SessionCalibration.groups(draft, sessions.get(), design, overrides);
    if (!groups.isEmpty()) {
      CalibrationTasks tasks = new CalibrationTasks(
          draft().toAbsolutePath(), ExperimentIdentity.readOrCreate(draft()).toString(), planned.afterMs(), design, overrides,
          fallback != null, variability, groups);
      CouplingOutcome.Listener outcomes = fallback == null ? CouplingOutcome.Listener.NONE : fallback.outcomes();
      result = SessionCalibration.run(draft, tasks, outcomes, decisions, reporter.context());
    } else if (design.allowsCalibration()) {
      Calibration calibration = calibration(draft, design, variability);
      result = calibration.run(round -> {
        PilotErrors errors = errors(round, calibration, draft.config());
        decisions.accept(round.describe(errors));
        return errors;
      }, fallback);
    }
    boolean correctsWeights = design.start().stimulations() && draft.hasStimulations() && draft.model().changePenalty() != null;
    write(result, design.training().toLastLoop(), files -> {
      variability.ifPresent(recorded -> recorded.write(files));
      if (correctsWeights) {
        StartingCouplingsFile.write(files, draft);
      }
    });
  }

  private Draft readDraft() {
    return Draft.of(Experiment.read(storedDraft.directory()), TransferFunctions.stored(storedDraft.directory().files()), 0);
  }

  /** The estimates from the training trials of the draft; empty if it learns no converted recording. */
  private Optional<Estimates> estimatesOfDraft() {
    Provenance provenance = storedDraft.provenance();
    int fold = Objects.requireNonNullElse(provenance.heldOutFold(), 0);
    return Optional.ofNullable(provenance.recording())
        .map(learned -> new Estimates(TrainingSet.of(new RecordingFile(learned.file()), fold, List.of())));
  }

  private void write(Calibration.Result result, boolean toLastLoop, Consumer<ExperimentFiles> otherFiles) {
    reporter.advanced("writing the network", 0, 1);
    Provenance provenance = storedDraft.provenance();
    Provenance.Refinement planned = Objects.requireNonNull(provenance.pilotRun());
    ExperimentConfig config = result.network().config();
    SharedInitialisation.requireNoCheckpoints(directory, config);
    Provenance.Refinement done = new Provenance.Refinement(planned.afterMs(), planned.loopsPerTask(), toLastLoop, result.rounds());
    // The parameters are read again, so that an edit during the pilot runs is noticed.
    ExperimentCopy.write(draft(), result.network(), openTarget(), reporter::warn, files -> {
      ProvenanceFile.writer(provenance.calibrated(done), directory).accept(files);
      otherFiles.accept(files);
    });
    new CheckpointStore(directory, config.digest()).deleteOrphanedFiles();
  }

  private Calibration calibration(Experiment draft, FitDesign design, Optional<RecordedVariability> variability) {
    double afterMs = Objects.requireNonNull(storedDraft.provenance().pilotRun()).afterMs();
    TransferFunction[] cells = TransferFunctions.stored(storedDraft.directory().files());
    SharedSteps shared = sharedSteps(Draft.of(draft, cells, afterMs), design, variability);
    return FitMethod.of(draft.config()).calibration(shared, NeuronAttributes.read(draft(), draft.model().neurons()), overrides);
  }

  /** Only a fit simulates stimulations as currents, since {@code init} may choose other neurons than those of the recording. */
  private SharedSteps sharedSteps(Draft draft, FitDesign design, Optional<RecordedVariability> variability) {
    Provenance provenance = storedDraft.provenance();
    FitSpec fit = provenance.fit();
    boolean currents = fit != null && draft.network().stimulations().stream().anyMatch(each -> each.dose().direction().isPresent());
    if (!currents && !design.start().stimulations()) {
      return new SharedSteps(draft, design, variability, Optional.empty());
    }
    RecordingFile rates = new RecordingFile(Objects.requireNonNull(provenance.sources()).targetFiles().getFirst());
    TrainingSet training = TrainingSet.of(rates, Objects.requireNonNullElse(provenance.heldOutFold(), 0), List.of());
    CellTypes types = CellTypes.ofStored(training.description().neurons(), fit == null ? null : fit.excitatory);
    Draft simulated = currents ? StimulationCurrents.addTo(draft, training.description(), types) : draft;
    Optional<StimulationWeights> weights = design.start().stimulations()
        ? Optional.of(new StimulationWeights(simulated, LearnedStimulation.of(training), types))
        : Optional.empty();
    return new SharedSteps(simulated, design, variability, weights);
  }

  private PilotErrors errors(Calibration.Round round, Calibration calibration, ExperimentConfig config) {
    Path file = pilot(round.number()).resolve(ERRORS);
    if (!Files.exists(file)) {
      runPilot(round, calibration).write(file, config.digest());
    }
    return PilotErrors.read(file, config.digest());
  }

  private PilotErrors runPilot(Calibration.Round round, Calibration calibration) {
    Path pilot = pilot(round.number());

    if (!ExperimentDirectory.isInitialised(pilot)) {
      ExperimentCopy
          .write(draft(), round.network().get(), ExperimentDirectory.openForInitialisation(pilot, copyParameters(pilot)), _ -> {}, _ -> {});
    }
    ExperimentDirectory opened = ExperimentDirectory.open(pilot);
    JobContext context = reporter.context();
    JobContext quiet = context.with(new PilotListener(reporter));
    if (calibration.lastLoop() > 0) {
      train(opened, calibration.lastLoop(), quiet);
    }
    int trials = calibration.trials(round, Math.max(1, sessions.get().size()));
    return calibration.errors(
        HardwareChoice.run(
            HardwareChoice.backend(quiet, opened, trials),
            backend -> PilotRun.simulate(
                context.experiment(opened, backend), round.stream(), trials,
                context.parallelism(), reporter),
            context));
  }

  private static void train(ExperimentDirectory pilot, int lastLoop, JobContext context) {
    TrainOptions options = new TrainOptions(lastLoop, lastLoop, false, null, Duration.ofMinutes(TrainOptions.CHECKPOINT_MINUTES), 0);
    if (!TrainJob.run(new TrainJob.Request(pilot.path(), options, true), pilot, context).complete()) {
      throw new CancellationException("cancelled during this step: " + Reporter.PILOT_RUN);
    }
  }

  /** Shows only the progress of a pilot run. Its warnings would be about a network that users do not get. */
  record PilotListener(Reporter reporter) implements JobListener {
    /** The exception is the loss of GPUs that the user insists on. */
    @Override
    public void processorsUsed(String reason) {
      if (reporter.context().insistsOnGpus()) {
        reporter.processorsUsed(reason);
      }
    }

    @Override
    public void advanced(String phase, long done, long total) {
      reporter.advanced(Reporter.PILOT_RUN, done, total);
    }

    @Override
    public boolean cancelRequested() {
      return reporter.cancelRequested();
    }
  }
}
