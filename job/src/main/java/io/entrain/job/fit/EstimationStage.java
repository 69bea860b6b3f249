package io.entrain.job.fit;

import io.entrain.comparison.RecordingFile;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.GivenSettings;
import io.entrain.engine.parallel.Parallel;
import io.entrain.files.AtomicFile;
import io.entrain.files.SafeText;
import io.entrain.fit.EstimatedRatesFile;
import io.entrain.fit.FitTiming;
import io.entrain.fit.RecordedNetwork;
import io.entrain.fit.SettingsCheck;
import io.entrain.fit.design.FitDesign;
import io.entrain.fit.design.NetworkTraits;
import io.entrain.fit.events.AlignmentCheck;
import io.entrain.fit.method.CouplingSearch;
import io.entrain.fit.method.FitMethod;
import io.entrain.fit.network.CouplingOutcome;
import io.entrain.fit.network.Estimates;
import io.entrain.fit.network.NetworkRequest;
import io.entrain.fit.network.RecordedCouplings;
import io.entrain.fit.network.TypeContradictions;
import io.entrain.fit.rates.EstimatedRates;
import io.entrain.job.CalibrationStage;
import io.entrain.job.InitJob;
import io.entrain.job.OptionNames;
import io.entrain.job.Reporter;
import io.entrain.job.SourceResolver;
import io.entrain.job.Warning;
import io.entrain.recordings.TrialEvents;
import io.entrain.request.FitSpec;
import io.entrain.request.InitSources;
import io.entrain.result.provenance.Provenance;
import io.entrain.result.provenance.ProvenanceFile;
import io.entrain.training.initialisation.InitOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The first stage of a fit: estimates rates and couplings from the trials to be learned, chooses parameters for them unless the user has,
 * and stores the network that follows from them as the draft of the calibration.
 */
record EstimationStage(Path directory, FitPlan plan, RecordingFile recording, Estimates estimates, Reporter reporter) {
  /** The decision that says for which parameters the estimates were made. */
  static final String PARAMETERS = "parameters_digest";

  /** Runs the stage, and records it in the plan. */
  void run() {
    FitSpec spec = plan.spec();
    if (Files.exists(parameterFile())) {
      Continuation.requireHidden(spec, config(), directory);
    }
    if (spec.excitatory != null) {
      TypeContradictions.requireDirections(estimates.training(), spec.excitatory);
    }
    EstimatedRates rates = reporter.during("estimating the recorded rates", this::rates);
    String denoising = rates.denoise(reporter).orElse("none");
    rates.rareConditions().ifPresent(note -> reporter.warn(Warning.Kind.RECORDING, note));
    AlignmentCheck alignment =
        spec.events.isEmpty() && method().learnsMeanResponses() ? AlignmentCheck.of(recording, rates.sessionEvents()) : AlignmentCheck.NONE;
    CouplingOutcome.Listener listener = (outcome, message) -> {
      if (method().connectsRecordedUnits()) {
        plan.addOutcome(outcome);
        reporter.warn(Warning.Kind.COUPLINGS, message);
      }
    };
    RecordedCouplings couplings =
        new RecordedCouplings(estimates, !spec.noCouplings, spec.excitatory, reporter, listener);
    boolean userParameters = Files.exists(parameterFile());
    if (!userParameters) {
      chooseParameters(rates, couplings);
      reportParameters(rates, alignment);
    }
    CalibrationStage calibration = new CalibrationStage(directory, spec.settings(), plan.overrides(), reporter);
    Continuation.requireHidden(spec, calibration.config(), directory);
    if (!spec.events.isEmpty() && (userParameters || calibration.config().population().feedForward() == 0)) {
      String reason = userParameters ? parameterFile() + " sets the inputs" : "the network has no input neurons";
      reporter.warn(Warning.Kind.EVENTS, "`events` only chooses the events that figures mark, because " + reason);
    }
    Draft draft = writeDraft(calibration, rates, alignment, couplings, listener);
    Map<String, Object> decisions = Map.of(
        PARAMETERS, calibration.config().digest(), "couplings", draft.design.start().couplings(), "denoising", denoising, "events",
        rates.events().stream().map(TrialEvents.Event::column).toList());
    plan.setDesign(draft.design);
    plan.record(FitPlan.Stage.ESTIMATION, true, decisions, reporter.warnings());
    reporter.report(draft.result);
  }

  private void chooseParameters(EstimatedRates rates, RecordedCouplings couplings) {
    GivenSettings settings = plan.spec().settings();
    NetworkRequest request = new NetworkRequest(rates, Optional.empty(), couplings.excitatoryCount(), plan.spec().hidden, plan.overrides());
    String chosen = method().chooseParameters(request, new CouplingSearch(couplings, settings, directory), estimates, reporter);
    AtomicFile.writeText(parameterFile(), plan.withParameterFile(FitTiming.addTo(chosen, rates, settings, directory, plan.overrides())));
  }

  private FitDesign design(ExperimentConfig config, boolean coupled, EstimatedRates rates) {
    Integer loops = plan.spec().loops;
    int conditions = recording.session().undisturbedTasks();
    OptionalInt loopsPerTask = loops == null ? OptionalInt.empty() : OptionalInt.of(Math.ceilDiv(loops, conditions));
    return FitMethod.of(config).forRecording(recording.session())
        .designOfFit(config, NetworkTraits.of(config, coupled, rates.stimulations()), estimates, loopsPerTask, plan.overrides());
  }

  /** The method that the options of the fit ask for. */
  private FitMethod method() {
    return RecordedNetwork.method(plan.spec().inputs).forRecording(recording.session());
  }

  private record Draft(InitJob.Result result, FitDesign design) {}

  /** Decides the design for the present parameter file, and stores its network. */
  private Draft writeDraft(
      CalibrationStage calibration, EstimatedRates rates, AlignmentCheck alignment, RecordedCouplings couplings,
      CouplingOutcome.Listener outcomes) {
    FitSpec spec = plan.spec();
    int fold = Objects.requireNonNull(spec.fold);
    ExperimentConfig config = calibration.config();
    Path estimated = directory.resolve(ProvenanceFile.ESTIMATED_RATES);
    InitSources sources = EstimatedRatesFile.write(estimated, rates, recording, alignment)
        ? InitSources.ofRates(estimated, null, spec.excitatory)
        : InitSources.ofRates(recording.path(), fold == 0 ? null : fold, spec.excitatory);
    InitOptions options = SourceResolver.resolve(sources).with(reporter.context().threadsFor(config));
    FitDesign design = design(config, couplings.estimateFor(FitMethod.of(config).couplingTauMs(config, couplings.simultaneous())), rates);
    Provenance provenance = new Provenance(
        null, null, sources, new Provenance.Recording(recording.path(), plan.recording()), fold, spec.withoutReadout(),
        new Provenance.Refinement(rates.afterMs(), design.training().plannedLoopsPerTask(), false, 0), null, null, null);
    // Only this node can write the draft. The others meanwhile measure the variability, which the calibration needs next.
    Runnable nextStep = design.allowsCalibration() && spec.hasVariability() ? estimates::variability : () -> {};
    return new Draft(
        Parallel.beside(nextStep, () -> calibration.writeDraft(couplings.addTo(options, config, design, outcomes), provenance)), design);
  }

  private Path parameterFile() {
    return directory.resolve(ConfigLoader.FILE_NAME);
  }

  private ExperimentConfig config() {
    return ConfigLoader.loadForInitialisation(directory, plan.spec().settings()).experiment();
  }

  /** The recorded rates, in bins as long as the parameter file says, or in those that a new file will have. */
  private EstimatedRates rates() {
    List<String> events = plan.spec().events;
    EstimatedRates rates = events.isEmpty() ? estimates.rates() : estimates.rates().withEvents(events);
    if (Files.exists(parameterFile())) {
      ExperimentConfig config = config();
      EstimatedRates inRows = rates.withRowsOf(config.time().learnEveryMs()).orElse(rates);
      SettingsCheck.requireSuitable(config, List.of(inRows));
      return inRows;
    }
    FitSpec spec = plan.spec();
    SettingsCheck settings =
        new SettingsCheck(spec.settings(), RecordedNetwork.method(spec.inputs), spec.hidden, plan.overrides(), directory);
    settings.run(rates);
    EstimatedRates resolved = rates.resolved();
    return method().buildsBriefPeaks() ? resolved.withBriefPeaks(settings::permits).orElse(resolved) : resolved;
  }

  private void reportParameters(EstimatedRates rates, AlignmentCheck alignment) {
    List<String> ofMeans = method().learnsMeanResponses() ? rates.eventWarnings() : List.of();
    Stream.concat(alignment.warnings().stream(), ofMeans.stream())
        .forEach(warning -> reporter.warn(Warning.Kind.EVENTS, SafeText.printableWords(warning)));
    List<String> events =
        rates.sessionEvents().describe(rates.session()).stream().map(SafeText::printableWords).map(OptionNames::neutral).toList();
    reporter.report(new InitJob.ParametersCreated(parameterFile(), "for the recording", events));
  }
}
