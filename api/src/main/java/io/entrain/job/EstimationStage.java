package io.entrain.job;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.files.AtomicFile;
import io.entrain.files.Directories;
import io.entrain.files.SafeText;
import io.entrain.fit.Calibration;
import io.entrain.fit.CandidateNetwork;
import io.entrain.fit.EstimatedRates;
import io.entrain.fit.FitSpec;
import io.entrain.fit.LongSteps;
import io.entrain.fit.ShortLeadIn;
import io.entrain.initialisation.InitOptions;
import io.entrain.provenance.InitSources;
import io.entrain.provenance.Provenance;
import io.entrain.provenance.ProvenanceFile;
import io.entrain.recording.TrialEvents;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The first stage of a fit: estimates rates and couplings from the trials to be learned, chooses parameters for them unless the user has,
 * and stores the network that follows from them as the draft of the calibration.
 */
record EstimationStage(Path directory, FitPlan plan, Estimates estimates, Reporter reporter) {
  /** The decision that says for which parameters the estimates were made. */
  static final String PARAMETERS = "parameters_digest";

  private static final String NOTE = "note: ";

  /**
   * Runs the stage, and records it in the plan.
   *
   * @param conditions number of the tasks without a stimulation
   */
  void run(int conditions) {
    FitSpec spec = plan.spec();
    EstimatedRates rates = reporter.during("estimating the recorded rates", this::rates).predicting(spec.predict());
    String denoising = rates.denoise(reporter).orElse("none");
    RecordedCouplings couplings = new RecordedCouplings(estimates, !spec.noCouplings(), spec.excitatory(), spec.predict(), reporter);
    Integer loopsPerTask = spec.loops() == null ? null : (Integer) Math.ceilDiv(spec.loops(), conditions);
    if (!Files.exists(parameterFile())) {
      List<String> candidates =
          couplings.candidates(rates, Objects.requireNonNull(spec.inputs()), spec.settings(), directory, true).stream()
              .map(text -> LongSteps.addTo(text, rates, spec.settings(), directory))
              .map(text -> ShortLeadIn.addTo(text, spec.settings(), directory)).toList();
      writeParameters(candidates.getFirst());
      if (candidates.size() > 1 && Calibration.isPossible(config())) {
        List<CandidateNetwork> validated = candidates.stream().map(text -> validate(text, rates, couplings, loopsPerTask)).toList();
        writeParameters(CandidateNetwork.choose(validated, message -> reporter.warn(Warning.Kind.COUPLINGS, message)).parameters());
      }
      reportParameters(rates);
    }
    Draft draft = writeDraft(rates, couplings, loopsPerTask, reporter);
    Map<String, Object> decisions = Map.of(
        PARAMETERS, draft.parametersDigest, "couplings", draft.coupled, "denoising", denoising, "events",
        rates.events().stream().map(TrialEvents.Event::column).toList());
    plan.record(FitPlan.Stage.ESTIMATION, true, decisions, reporter.warnings());
    reporter.report(draft.result);
  }

  private record Draft(InitJob.Result result, String parametersDigest, boolean coupled) {}

  /** Stores the network of the present parameter file. {@code loopsPerTask}: null for the default. */
  private Draft writeDraft(EstimatedRates rates, RecordedCouplings couplings, @Nullable Integer loopsPerTask, Reporter listener) {
    FitSpec spec = plan.spec();
    int fold = Objects.requireNonNull(spec.fold());
    ExperimentConfig config = config();
    Path estimated = directory.resolve(ProvenanceFile.ESTIMATED_RATES);
    InitSources sources = rates.write(estimated)
        ? InitSources.ofRates(estimated, null, spec.excitatory())
        : InitSources.ofRates(estimates.recording().path(), fold == 0 ? null : fold, spec.excitatory());
    int ifCoupled = Objects.requireNonNullElse(loopsPerTask, TrainingSchedule.defaultLoopsPerTask(config, false));
    InitOptions options =
        couplings.addTo(SourceResolver.resolve(sources).with(listener.context().threadsFor(config)), config, ifCoupled, listener);
    boolean coupled = options.wiring().couplings().isPresent();
    int planned =
        Objects.requireNonNullElse(loopsPerTask, TrainingSchedule.defaultLoopsPerTask(config, !coupled && couplings.hasStimulations()));
    Provenance provenance = new Provenance(
        null, null, sources, new Provenance.Recording(estimates.recording().path(), plan.recording()), fold, spec,
        new Provenance.Refinement(rates.afterMs(), planned, false, 0), null, null);
    return new Draft(new CalibrationStage(directory, spec.settings(), listener).writeDraft(options, provenance), config.digest(), coupled);
  }

  private CandidateNetwork validate(String parameters, EstimatedRates rates, RecordedCouplings couplings, @Nullable Integer loopsPerTask) {
    writeParameters(parameters);
    return reporter.context().with(new CalibrationStage.PilotListener(reporter)).run(quiet -> {
      boolean coupled = writeDraft(rates, couplings, loopsPerTask, quiet).coupled;
      return new CandidateNetwork(parameters, coupled, new CalibrationStage(directory, plan.spec().settings(), quiet).unexplained());
    });
  }

  /** The earlier file goes first, so that one that is left by an interruption is never taken for that of the user. */
  private void writeParameters(String text) {
    Directories.remove(parameterFile());
    AtomicFile.writeText(parameterFile(), plan.withParameterFile(text));
  }

  private Path parameterFile() {
    return directory.resolve(ConfigLoader.FILE_NAME);
  }

  private ExperimentConfig config() {
    return ConfigLoader.loadForInitialisation(directory, plan.spec().settings()).experiment();
  }

  /** The recorded rates, in bins as long as the parameter file says, or in those that a new file will have. */
  private EstimatedRates rates() {
    List<String> events = plan.spec().events();
    EstimatedRates rates = events.isEmpty() ? estimates.rates() : estimates.rates().withEvents(events);
    return Files.exists(parameterFile()) ? rates.withRowsOf(config().time().learnEveryMs()).orElse(rates) : rates.resolved();
  }

  private void reportParameters(EstimatedRates rates) {
    List<String> lines = rates.describeEvents().stream().map(SafeText::printableWords).toList();
    lines.stream().filter(line -> line.startsWith(NOTE)).forEach(line -> reporter.warn(Warning.Kind.EVENTS, line.substring(NOTE.length())));
    reporter.report(
        new InitJob.ParametersCreated(
            parameterFile(), "for the recording",
            lines.stream().filter(line -> !line.startsWith(NOTE)).map(OptionNames::neutral).toList()));
  }
}
