package io.entrain.job;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.Parameter;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.ConfigTemplate;
import io.entrain.config.loading.GivenSettings;
import io.entrain.config.loading.LoadedConfig;
import io.entrain.conversion.RecordingFile;
import io.entrain.experiment.ExperimentFiles;
import io.entrain.experiment.NeuronChoice;
import io.entrain.files.RunLock;
import io.entrain.fit.RecordedNetwork;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.fit.data.TrainingSet;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.design.FitDesign;
import io.entrain.fit.design.NetworkTraits;
import io.entrain.fit.network.CouplingOutcome;
import io.entrain.fit.network.Estimates;
import io.entrain.fit.network.LongSteps;
import io.entrain.fit.network.RecordedCouplings;
import io.entrain.fit.rates.EstimatedRates;
import io.entrain.fit.rates.GivenRates;
import io.entrain.fit.rates.RatesToLearn;
import io.entrain.initialisation.InitOptions;
import io.entrain.initialisation.InitReport;
import io.entrain.initialisation.SharedInitialisation;
import io.entrain.input.EventPulses;
import io.entrain.provenance.InitSources;
import io.entrain.provenance.Provenance;
import io.entrain.provenance.ProvenanceFile;
import io.entrain.recording.TargetSource;
import io.entrain.training.LocalExperiment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Creates the network, the stimulus and the targets of a data directory, and its parameter file if there is none. */
public final class InitJob {
  public static final String DEFAULT_INPUTS = "tiled";

  /** The number of training loops for each task for which couplings are prepared. Results hardly depend on it. */
  private static final int PLANNED_LOOPS = 50;

  /** Unlike a fit, an initialisation leaves the input weights to the training. */
  private static final DesignOverrides WITHOUT_REGRESSION = DesignOverrides.parse("regression=false");

  /**
   * What to initialise.
   *
   * @param settings parameters besides those in {@code entrain.conf}
   * @param inputs what tells a new network for recorded rates the time and the condition
   * @param bin time between two rows of tables with rates, s; with it, a new network gets parameters for these rates
   */
  public record Request(Path directory, InitSources sources, GivenSettings settings, Inputs inputs, @Nullable Double bin) {
    /** For a directory that has its parameters. */
    public static Request of(Path directory, InitSources sources) {
      return new Request(directory, sources, GivenSettings.NONE, Inputs.parse(DEFAULT_INPUTS), null);
    }
  }

  /** The notes of the report include the warnings that the initialisation itself gave. */
  public record Result(InitReport report, List<Warning> warnings) implements JobEvent {}

  /**
   * A parameter file was written.
   *
   * @param description what the parameters were chosen for, as the end of a sentence
   * @param events a line for each event that the inputs follow
   */
  public record ParametersCreated(Path file, String description, List<String> events) implements JobEvent {}

  /** These parameters, which an earlier initialisation was given, still take the place of those in {@code entrain.conf}. */
  public record SettingsKept(Path file, List<Parameter> parameters) implements JobEvent {}

  private final Request request;
  private final Reporter reporter;
  private final InitOptions options;
  private final Optional<RecordingFile> recording;
  private final Optional<TargetSource> rates;
  private final Optional<Estimates> estimates;
  private final Optional<RecordedCouplings> couplings;

  private InitJob(Request request, Reporter reporter) {
    this.request = request;
    this.reporter = reporter;
    InitSources sources = request.sources();
    options = SourceResolver.resolve(sources);
    recording = sources.targetFiles().stream().findFirst().map(RecordingFile::new).filter(file -> file.sessionIfConverted().isPresent());
    rates = Optional.ofNullable(options.targets()).filter(targets -> targets.activity() instanceof TargetSource.Activity.Rates);
    estimates = recording.filter(_ -> !sources.embed()).map(file -> new Estimates(TrainingSet.of(file, sources.heldOutFold().orElse(0), List.of())));
    boolean wholeRecording =
        sources.wiring() == null && sources.connect() == null && sources.neuronMap() == null && options.neurons().equals(NeuronChoice.ALL);
    couplings = estimates.filter(_ -> wholeRecording && request.inputs() != Inputs.PULSES)
        .map(known -> new RecordedCouplings(known, true, sources.excitatory(), reporter, this::warn));
  }

  public static Result run(Request request, JobContext context) {
    return context.run(reporter -> new InitJob(request, reporter).run());
  }

  private Result run() {
    Path directory = request.directory();
    Double bin = request.bin();
    if (bin != null) {
      refuseBin(bin <= 0, "must be above 0");
      refuseBin(rates.isEmpty(), "applies to firing rates, but `rates` names no file");
      refuseBin(recording.isPresent(), "is not needed: the file says how far its rows are apart");
      refuseBin(request.sources().embed(), "cannot be combined with `embed`; set learn_every to the time between two rows");
      refuseBin(request.sources().neuronMap() != null, "cannot be combined with `neuron_map`, because each column becomes a neuron");
    }
    Path parameters = directory.resolve(ConfigLoader.FILE_NAME);
    if (request.inputs() == Inputs.PULSES) {
      requirePulsesPossible(Files.exists(parameters));
    }
    if (!Files.exists(parameters)) {
      request.settings().requireKnownKeys(directory);
    }
    if (NewParameterFile.writeIfMissing(directory, this::parameters, NewParameterFile.filesOfNewJob(request.sources().files()))) {
      String hint = rates.isPresent() ? "; in a new directory, `bin` chooses them for the rates" : "";
      String description = bin != null || estimates.isPresent() ? "for the recording" : "with default parameters" + hint;
      reporter.report(new ParametersCreated(parameters, description, List.of()));
    }
    LoadedConfig loaded = ConfigLoader.inspect(directory, request.settings());
    double learnEveryMs = loaded.experiment().time().learnEveryMs();
    if (bin != null) {
      refuseBin(
          Math.abs(1000 * bin - learnEveryMs) > 1e-6,
          "is %s ms, but learn_every is %s ms; delete %s to have its parameters chosen for the rates"
              .formatted(AttributeTable.cell(1000 * bin), AttributeTable.cell(learnEveryMs), parameters));
    }
    List<Parameter> kept =
        loaded.parameters().stream().filter(parameter -> parameter.origin().startsWith(GivenSettings.FILE_NAME)).toList();
    if (!kept.isEmpty()) {
      reporter.report(new SettingsKept(directory.resolve(GivenSettings.FILE_NAME), kept));
    }
    InitOptions complete = couplings.map(recorded -> withCouplings(recorded, loaded.experiment())).orElse(options);
    Provenance.Recording learned = recording.map(file -> new Provenance.Recording(file.path(), file.sha256())).orElse(null);
    Provenance provenance = Provenance.of(request.sources(), learned, LearnedRecording.foldOf(request.sources()));
    InitOptions chosen = complete.with(reporter.context().threadsFor(loaded.experiment())).with(request.settings());
    return request.sources().embed() || EventPulses.areInputsOf(loaded.experiment())
        ? calibrate(chosen, provenance, loaded.experiment())
        : initialise(directory, chosen, provenance, reporter);
  }

  private void requirePulsesPossible(boolean hasParameters) {
    SourceResolver.requireSuitableForPulses(request.sources());
    if (!hasParameters) {
      refuseBin(
          request.bin() == null && recording.isEmpty(), "is needed with `inputs` pulses: give the time between two rows of the rates");
    } else if (!EventPulses.areInputsOf(ConfigLoader.inspect(request.directory(), request.settings()).experiment())) {
      throw new ConfigException("`inputs` pulses: " + request.directory() + " has the parameters for other inputs; use a new directory");
    }
  }

  /** The calibration of a network that no fit makes. */
  public static Provenance.Refinement plannedCalibration(ExperimentConfig config) {
    FitDesign withPulses = FitDesign.of(NetworkTraits.generated(Inputs.PULSES, false), DesignOverrides.NONE);
    int loops = EventPulses.areInputsOf(config) ? withPulses.training().defaultLoopsPerTask() : PLANNED_LOOPS;
    return new Provenance.Refinement(0, loops, false, 0);
  }

  private InitOptions withCouplings(RecordedCouplings recorded, ExperimentConfig config) {
    NetworkTraits traits = NetworkTraits.of(config, recorded.estimateFor(config), List.of());
    return recorded.addTo(options, config, FitDesign.of(traits, OptionalInt.of(PLANNED_LOOPS), WITHOUT_REGRESSION), this::warn);
  }

  private void warn(CouplingOutcome outcome, String message) {
    reporter.warn(Warning.Kind.COUPLINGS, message);
  }

  private Result calibrate(InitOptions chosen, Provenance provenance, ExperimentConfig config) {
    CalibrationStage stage = new CalibrationStage(request.directory(), request.settings(), reporter);
    try (RunLock _ = RunLock.forCommand(request.directory(), reporter::warn)) {
      SharedInitialisation.requireNoCheckpoints(request.directory(), config);
      try {
        Result draft = stage.writeDraft(chosen, provenance.calibrated(plannedCalibration(config)));
        stage.run(stage.designOfDraft(DesignOverrides.NONE), null, Optional.empty(), _ -> {});
        return draft;
      } finally {
        stage.discard();
      }
    }
  }

  private static void refuseBin(boolean wrong, String rule) {
    if (wrong) {
      throw new ConfigException("`bin`: " + rule);
    }
  }

  private String parameters() {
    Inputs inputs = request.inputs();
    if (estimates.isPresent()) {
      EstimatedRates estimated = reporter.during("estimating the recorded rates", estimates.get()::rates);
      return couplings
          .map(recorded -> recorded.candidates(estimated, inputs, request.settings(), request.directory(), WITHOUT_REGRESSION).getFirst())
          .orElseGet(() -> parametersWithoutCouplings(estimated));
    }
    Double bin = request.bin();
    return bin == null
        ? ConfigTemplate.DEFAULTS.text()
        : parametersWithoutCouplings(GivenRates.read(rates.orElseThrow(), 1000 * bin));
  }

  private String parametersWithoutCouplings(RatesToLearn learned) {
    String text = RecordedNetwork.parameters(learned, request.inputs());
    return request.inputs() == Inputs.PULSES ? LongSteps.addTo(text, learned, request.settings(), request.directory()) : text;
  }

  /** The last step of every initialisation, also in fits and sweeps. */
  public static Result initialise(Path directory, InitOptions options, Provenance provenance, Reporter reporter) {
    Consumer<ExperimentFiles> writer = ProvenanceFile.writer(provenance, directory);
    InitReport report = reporter.during("reading the inputs", () -> LocalExperiment.init(directory, options, reporter, writer));
    report.notes().stream().filter(InitReport::isWarning)
        .forEach(note -> reporter.warn(InitReport.isAboutSynchrony(note) ? Warning.Kind.SYNCHRONY : Warning.Kind.SILENT_NETWORK, note));
    return new Result(report, reporter.warnings());
  }
}
