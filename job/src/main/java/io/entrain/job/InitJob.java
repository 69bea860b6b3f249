package io.entrain.job;

import io.entrain.attributes.AttributeTable;
import io.entrain.comparison.RecordingFile;
import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.BaseParameters;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.ConfigTemplate;
import io.entrain.config.loading.GivenSettings;
import io.entrain.config.loading.LoadedConfig;
import io.entrain.config.loading.ParameterSnapshot;
import io.entrain.files.RunLock;
import io.entrain.fit.EstimatedRatesFile;
import io.entrain.fit.RecordedNetwork;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.fit.data.TrainingSet;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.design.NetworkTraits;
import io.entrain.fit.events.AlignmentCheck;
import io.entrain.fit.method.CouplingSearch;
import io.entrain.fit.method.FitMethod;
import io.entrain.fit.method.FitSettings;
import io.entrain.fit.network.BalancedParameters;
import io.entrain.fit.network.CouplingOutcome;
import io.entrain.fit.network.Estimates;
import io.entrain.fit.network.LongSteps;
import io.entrain.fit.network.NetworkRequest;
import io.entrain.fit.network.ParameterTexts;
import io.entrain.fit.network.RecordedCouplings;
import io.entrain.fit.rates.EstimatedRates;
import io.entrain.fit.rates.GivenRates;
import io.entrain.fit.rates.RatesToLearn;
import io.entrain.recordings.TargetSource;
import io.entrain.request.InitRequest;
import io.entrain.request.InitSources;
import io.entrain.request.OptionGroup;
import io.entrain.result.provenance.Provenance;
import io.entrain.result.provenance.ProvenanceFile;
import io.entrain.training.LocalExperiment;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.experiment.CopiedNetwork;
import io.entrain.training.experiment.ExperimentFiles;
import io.entrain.training.experiment.NeuronChoice;
import io.entrain.training.initialisation.InitOptions;
import io.entrain.training.initialisation.InitReport;
import io.entrain.training.initialisation.SharedInitialisation;
import io.entrain.training.initialisation.TargetDivision;
import io.entrain.training.output.ResultFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Creates the network, the stimulus and the targets of a data directory, and its parameter file if there is none. */
public final class InitJob {
  /** The number of training loops for each task for which couplings are prepared. Results hardly depend on it. */
  private static final int PLANNED_LOOPS = 50;

  /** The same for a network with pulses, which is calibrated for its last loop. A fit needs more, because of its trial currents. */
  private static final int PLANNED_PULSE_LOOPS = 10;

  /** Unlike a fit, an initialisation leaves the input weights to the training. */
  private static final DesignOverrides WITHOUT_REGRESSION = FitSettings.parse("regression=false");

  /** The notes of the report include the warnings that the initialisation itself gave. */
  public record Result(InitReport report, List<Warning> warnings) implements JobEvent {}

  /**
   * A parameter file was written.
   *
   * @param description what the parameters were chosen for, as the end of a sentence
   * @param events a line for each event that the inputs follow
   */
  public record ParametersCreated(Path file, String description, List<String> events) implements JobEvent {}

  private final InitRequest request;
  private final Reporter reporter;
  /** The method that is asked for. Parameters that exist already may have another one. */
  private final FitMethod method;
  private final InitOptions options;
  private final Optional<RecordingFile> recording;
  private final Optional<TargetSource> rates;
  private final Optional<Estimates> estimates;
  private final Optional<RecordedCouplings> couplings;

  private InitJob(InitRequest request, Reporter reporter) {
    this.request = request;
    this.reporter = reporter;
    method = RecordedNetwork.method(Inputs.parse(request.inputs));
    InitSources sources = request.sources;
    options = SourceResolver.resolve(sources).with(new InitialPassHardware(reporter.context()));
    recording = sources.targetFiles().stream().findFirst().map(RecordingFile::new).filter(file -> file.sessionIfConverted().isPresent());
    rates = Optional.ofNullable(options.targets()).filter(targets -> targets.activity() instanceof TargetSource.Activity.Rates);
    boolean asConverted = sources.rows == null && sources.heldOutFold().isPresent();
    estimates = recording.filter(_ -> !sources.embed || asConverted)
        .map(file -> new Estimates(TrainingSet.of(file, sources.heldOutFold().orElse(0), List.of())));
    boolean wholeRecording =
        sources.wiring == null && sources.connect == null && sources.neuronMap == null && options.neurons().equals(NeuronChoice.ALL);
    couplings = estimates.filter(_ -> wholeRecording && method.whyNoCouplings().isEmpty())
        .map(known -> new RecordedCouplings(known, true, sources.excitatory, reporter, this::warn));
  }

  public static Result run(InitRequest request, JobContext context) {
    request.check();
    CopiedNetwork.refuseTask(request.directory, "init");
    if (ParameterSnapshot.learningRule(request.directory).hasCopiedWeights()
        && Files.exists(request.directory.resolve(ProvenanceFile.FIT_SUMMARY))) {
      throw new ConfigException(request.directory + ": has a fitted network, whose weights 'init' would replace; use a new directory");
    }
    GivenSettings.requireNoCopy(request.directory);
    return context.run(reporter -> {
      InitJob job = new InitJob(request, reporter);
      Result result = ChosenParameters.areReplaceableIn(request.directory)
          ? ChosenParameters.without(request.directory, job::run)
          : job.run(Files.exists(request.directory.resolve(ConfigLoader.FILE_NAME)));
      job.recording.ifPresent(learned -> RecordingUsers.add(request.directory, learned.path(), reporter));
      return result;
    });
  }

  /** {@code hasFile}: whether the user has a parameter file. */
  private Result run(boolean hasFile) {
    Path directory = request.directory;
    Double bin = request.binS;
    if (bin != null) {
      refuseBin(bin <= 0, "must be above 0");
      refuseBin(rates.isEmpty(), "applies to firing rates, but `rates` names no file");
      refuseBin(recording.isPresent(), "is not needed: the file says how far its rows are apart");
      refuseBin(request.sources.neuronMap != null, "cannot be combined with `neuron_map`, because each column becomes a neuron");
    }
    Path parameters = directory.resolve(ConfigLoader.FILE_NAME);
    SourceResolver.requireSupported(request.sources, method);
    reporter.outputs().reading(request.sources.files()).advising("give another directory").require(directory, ResultFiles.INITIALISATION);
    CheckpointStore.requireOwnData(directory);
    if (!Files.exists(parameters)) {
      request.settings().requireKnownKeys(directory);
      NewParameterFile.requireEmpty(directory, NewParameterFile.filesOfNewJob(request.sources.files()));
    }
    BaseParameters own = BaseParameters.forInitialisation(directory, request.settings());
    boolean setsTimes = own.sets("learn_every") || own.sets("train_duration");
    boolean hasNetwork = hasFile && own.sets("Ncells") && (setsTimes || !request.sources.embed);
    if (!hasNetwork) {
      method.requireForNewNetworks();
    }
    if (method.hasHiddenPopulation()) {
      requireHiddenPossible(hasNetwork);
    }
    boolean knowsTimes = bin != null || recording.isPresent() && (!hasFile || request.sources.neuronMap == null);
    if (!hasNetwork && (knowsTimes || request.sources.embed)) {
      refuseBin(!knowsTimes && !own.sets("learn_every"), "is needed to embed these rates: give the time between two of their rows");
      return withParameters(request.sources.embed ? balancedParameters(own) : parameters(), "for the recording");
    } else if (bin != null && !own.sets("learn_every") && request.hasOtherBin(own.after("").experiment())) {
      return withParameters(timesOf(givenRates(1000 * bin)), "with the times of the rates");
    } else if (!hasFile) {
      NewParameterFile.write(directory, ConfigTemplate.DEFAULTS.text());
      String hint = rates.isPresent() ? "; `bin` chooses them for the rates" : "";
      reporter.report(new ParametersCreated(parameters, "with default parameters" + hint, List.of()));
    }
    return initialiseWithParameters();
  }

  /** Puts the chosen parameters before those of the user, if there are any. A refused embedding leaves no new file. */
  private Result withParameters(String chosen, String description) {
    Path file = request.directory.resolve(ConfigLoader.FILE_NAME);
    Supplier<Result> work = () -> {
      reporter.report(new ParametersCreated(file, description, List.of()));
      return initialiseWithParameters();
    };
    if (request.sources.embed || Files.exists(file)) {
      return NewParameterFile.prefixing(request.directory, chosen, work);
    }
    NewParameterFile.write(request.directory, chosen);
    ChosenParameters.remember(request.directory, chosen);
    return work.get();
  }

  private Result initialiseWithParameters() {
    Path directory = request.directory;
    Path parameters = directory.resolve(ConfigLoader.FILE_NAME);
    Double bin = request.binS;
    LoadedConfig loaded = ConfigLoader.inspectForInitialisation(directory, request.settings());
    double learnEveryMs = loaded.experiment().time().learnEveryMs();
    if (bin != null) {
      refuseBin(
          request.hasOtherBin(loaded.experiment()),
          "is %s ms, but learn_every is %s ms; delete %s to have its parameters chosen for the rates"
              .formatted(AttributeTable.cell(1000 * bin), AttributeTable.cell(learnEveryMs), parameters));
    }
    InitOptions complete = couplings.map(recorded -> withCouplings(recorded, loaded.experiment())).orElse(options);
    Provenance.Recording learned = recording.map(file -> new Provenance.Recording(file.path(), file.sha256())).orElse(null);
    Provenance provenance = Provenance.of(request.sources, learned, LearnedRecording.foldOf(request.sources));
    InitOptions chosen = complete.with(reporter.context().threadsFor(loaded.experiment())).with(request.settings());
    if (request.sources.embed && estimates.isPresent()) {
      return embed(estimates.get(), chosen, provenance, loaded.experiment());
    }
    recording.filter(file -> !FitMethod.learnsMeanResponsesOf(file.session()) && FitMethod.of(loaded.experiment()).learnsMeanResponses())
        .ifPresent(
            file -> reporter.warn(Warning.Kind.RECORDING, file + ": only its mean rates are learned; 'entrain fit' learns its signals"));
    return FitMethod.of(loaded.experiment()).hasHiddenPopulation()
        ? calibrate(chosen, provenance, loaded.experiment())
        : initialise(directory, chosen, provenance, reporter);
  }

  private void requireHiddenPossible(boolean hasParameters) {
    String inputs = "`inputs` " + method.name();
    if (!hasParameters) {
      refuseBin(
          request.binS == null && recording.isEmpty(), "is needed with " + inputs + ": give the time between two rows of the rates");
    } else if (!method.recognises(ConfigLoader.inspectForInitialisation(request.directory, request.settings()).experiment())) {
      throw new ConfigException(inputs + ": " + request.directory + " has the parameters for other inputs; use a new directory");
    }
  }

  /** The calibration of a network that no fit makes. */
  public static Provenance.Refinement plannedCalibration(ExperimentConfig config) {
    int loops = FitMethod.of(config).generatesActivity() ? PLANNED_PULSE_LOOPS : PLANNED_LOOPS;
    return new Provenance.Refinement(0, loops, false, 0);
  }

  private InitOptions withCouplings(RecordedCouplings recorded, ExperimentConfig config) {
    FitMethod actual = FitMethod.of(config);
    NetworkTraits traits = NetworkTraits.of(config, recorded.estimateFor(actual.couplingTauMs(config, recorded.simultaneous())), List.of());
    return recorded.addTo(options, config, actual.design(traits, OptionalInt.of(PLANNED_LOOPS), WITHOUT_REGRESSION), this::warn);
  }

  private void warn(CouplingOutcome outcome, String message) {
    reporter.warn(Warning.Kind.COUPLINGS, message);
  }

  private Result calibrate(InitOptions chosen, Provenance provenance, ExperimentConfig config) {
    CalibrationStage stage = new CalibrationStage(request.directory, request.settings(), DesignOverrides.NONE, reporter);
    try (RunLock _ = RunLock.forCommand(request.directory, reporter::warn)) {
      SharedInitialisation.requireNoCheckpoints(request.directory, config);
      try {
        Result draft = stage.writeDraft(chosen, provenance.calibrated(plannedCalibration(config)));
        stage.run(stage.designOfDraft(), null, Optional.empty(), _ -> {});
        return draft;
      } finally {
        stage.discard();
      }
    }
  }

  /** Of a recording with trials, an embedding learns the same denoised rates as a fit. */
  private Result embed(Estimates known, InitOptions chosen, Provenance provenance, ExperimentConfig config) {
    Path file = request.directory.resolve(ProvenanceFile.ESTIMATED_RATES);
    reporter.outputs().reading(request.sources.files()).require(request.directory, ResultFiles.ESTIMATION);
    SharedInitialisation.requireNoCheckpoints(request.directory, config);
    EstimatedRates estimated = estimatedRates(known);
    if (!EstimatedRatesFile.write(file, estimated, recording.orElseThrow(), AlignmentCheck.NONE)) {
      return initialise(request.directory, chosen, provenance, reporter);
    }
    InitSources denoised = OptionGroup.copy(request.sources);
    denoised.rates = List.of(file.toString());
    denoised.fold = null;
    denoised.dataset = null;
    return initialise(
        request.directory, SourceResolver.resolve(denoised).with(chosen.threads()).with(chosen.settings()).with(chosen.hardware()),
        Provenance.of(denoised, provenance.recording(), provenance.heldOutFold()), reporter);
  }

  private static void refuseBin(boolean wrong, String rule) {
    if (wrong) {
      throw new ConfigException("`bin`: " + rule);
    }
  }

  private String parameters() {
    if (estimates.isPresent()) {
      EstimatedRates estimated = estimatedRates(estimates.get());
      return couplings.map(recorded -> {
        NetworkRequest network = new NetworkRequest(estimated, Optional.empty(), recorded.excitatoryCount(), null, WITHOUT_REGRESSION);
        return method.chooseParameters(network, new CouplingSearch(recorded, request.settings(), request.directory));
      }).orElseGet(() -> parametersWithoutCouplings(estimated));
    }
    return parametersWithoutCouplings(givenRates(1000 * Objects.requireNonNull(request.binS)));
  }

  private EstimatedRates estimatedRates(Estimates known) {
    return reporter.during("estimating the recorded rates", known::rates);
  }

  private GivenRates givenRates(double rowMs) {
    return GivenRates.read(rates.orElseThrow(), rowMs);
  }

  private static String timesOf(RatesToLearn learned) {
    return "train_duration = %s\nlearn_every = %s\n"
        .formatted(ParameterTexts.ms(learned.rows() * learned.rowMs()), ParameterTexts.ms(learned.rowMs()));
  }

  private String balancedParameters(BaseParameters own) {
    Double bin = request.binS;
    RatesToLearn learned = estimates.<RatesToLearn>map(this::estimatedRates).orElseGet(
        () -> givenRates(
            1000 * (bin != null
                ? bin
                : recording.map(file -> file.session().timing().binWidthS())
                    .orElseGet(() -> own.after("").experiment().time().learnEveryMs() / 1000))));
    return BalancedParameters.text(learned, own, options.wiring(), options.hardware(), reporter.context()::threadsFor, reporter);
  }

  private String parametersWithoutCouplings(RatesToLearn learned) {
    String text = method.parameters(NetworkRequest.of(learned));
    return method.hasHiddenPopulation() ? LongSteps.addTo(text, learned, request.settings(), request.directory) : text;
  }

  /** The last step of every initialisation, also in fits and sweeps. */
  public static Result initialise(Path directory, InitOptions options, Provenance provenance, Reporter reporter) {
    return initialise(directory, options, TargetDivision.NONE, provenance, reporter);
  }

  static Result initialise(Path directory, InitOptions options, TargetDivision division, Provenance provenance, Reporter reporter) {
    Consumer<ExperimentFiles> writer = ProvenanceFile.writer(provenance, directory);
    InitOptions placed =
        options.hardware() instanceof InitialPassHardware ? options : options.with(new InitialPassHardware(reporter.context()));
    InitReport report = reporter.during("reading the inputs", () -> LocalExperiment.init(directory, placed, division, reporter, writer));
    report.problems().forEach((problem, note) -> reporter.warn(switch (problem) {
      case SYNCHRONY -> Warning.Kind.SYNCHRONY;
      case SILENCE -> Warning.Kind.SILENT_NETWORK;
    }, note));
    return new Result(report, reporter.warnings());
  }
}
