package io.entrain.job;

import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.GivenSettings;
import io.entrain.coupling.CouplingEstimate;
import io.entrain.experiment.ExperimentDirectory;
import io.entrain.files.SafeText;
import io.entrain.fit.EstimatedRates;
import io.entrain.fit.LongSteps;
import io.entrain.fit.PilotRunRefinement;
import io.entrain.fit.RecordedNetwork;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.initialisation.InitOptions;
import io.entrain.provenance.InitSources;
import io.entrain.provenance.Provenance;
import io.entrain.provenance.ProvenanceFile;
import io.entrain.recording.ConvertedRecording.Session;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The first step of a fit: initialises the data directory from the recording, or checks that a trained network agrees with the request. */
record FitPreparation(FitJob.Request request, Session session, Reporter reporter) {
  private static final String NOTE = "note: ";

  /** The fold that a request holds out of a recording if the directory has recorded none. */
  static int fold(FitJob.Request request, Session session) {
    return Objects.requireNonNullElse(request.fold(), Math.min(1, LearnedRecording.folds(session)));
  }

  /**
   * What later steps need.
   *
   * @param heldOutFold from 1; 0: none; empty if the directory is of an earlier release and it cannot be known
   * @param scoredFold the held-out fold; if it is not known, the one of the request
   * @param couplings an estimate that the comparison need not repeat
   */
  record Prepared(OptionalInt heldOutFold, int scoredFold, Optional<CouplingEstimate> couplings) {}

  Prepared prepare() {
    Path directory = request.directory();
    int folds = LearnedRecording.folds(session);
    if (fold(request, session) > folds) {
      throw new ConfigException(
          "`fold` %d: %s has %s"
              .formatted(request.fold(), request.recording(), folds == 0 ? "no folds; convert it with `folds` 5" : folds + " folds"));
    }
    if (!hasParameters()) {
      request.settings().requireKnownKeys(directory);
      return initialise(fold(request, session), choices(null));
    }
    Provenance provenance = ProvenanceFile.read(directory);
    ExperimentDirectory opened = ExperimentDirectory.local(directory, ConfigLoader.inspect(directory, request.allSettings()));
    Inputs inputs = RecordedNetwork.inputs(opened.loaded().experiment());
    requireEqual("inputs", request.inputs(), inputs, "has the parameters for");
    if (Checkpoints.store(opened).highestLoop().isEmpty()) {
      // Nothing is trained, so the request may differ from that of an interrupted fit.
      boolean interrupted = provenance.fit() != null && LearnedRecording.isSame(directory, provenance, request.recording(), session);
      Integer recordedFold = interrupted && request.fold() == null ? provenance.heldOutFold() : null;
      Provenance.Fit choices = choices(interrupted ? provenance.fit() : null);
      return initialise(Objects.requireNonNullElse(recordedFold, fold(request, session)), choices);
    }
    LearnedRecording.requireSame(directory, provenance, request.recording(), session);
    OptionalInt heldOutFold = LearnedRecording.heldOutFold(directory, provenance, request.recording(), reporter);
    LearnedRecording.requireFold(directory, heldOutFold, request.fold());
    requireSameChoices(provenance.fit());
    return new Prepared(heldOutFold, heldOutFold.orElse(fold(request, session)), Optional.empty());
  }

  private boolean hasParameters() {
    return Files.exists(request.directory().resolve(ConfigLoader.FILE_NAME));
  }

  /** The choices of the request. What it leaves open is taken from the recorded ones, if there are any. */
  private Provenance.Fit choices(Provenance.@Nullable Fit recorded) {
    Inputs inputs = hasParameters()
        ? RecordedNetwork.inputs(ConfigLoader.inspect(request.directory(), request.allSettings()).experiment())
        : Objects.requireNonNullElse(request.inputs(), Inputs.parse(InitJob.DEFAULT_INPUTS));
    Provenance.Fit defaults = recorded == null ? new Provenance.Fit(inputs, List.of(), List.of(), null, true, null) : recorded;
    return new Provenance.Fit(
        inputs, request.events().isEmpty() ? defaults.events() : request.events(),
        request.predict().isEmpty() ? defaults.predict() : request.predict(),
        request.excitatory() == null ? defaults.excitatory() : request.excitatory(), defaults.couplings() && !request.noCouplings(),
        request.loops());
  }

  private void requireSameChoices(Provenance.@Nullable Fit recorded) {
    Provenance.Fit choices = choices(recorded);
    if (recorded == null) {
      if (!choices.events().isEmpty() || !choices.predict().isEmpty() || choices.excitatory() != null || !choices.couplings()) {
        reporter.warn(
            Warning.Kind.UNKNOWN_PROVENANCE,
            "`events`, `predict`, `excitatory` and `no_couplings` have no effect on the network in " + request.directory()
                + ", which is trained already; it does not record whether it was made with the same ones");
      }
      return;
    }
    requireEqual("events", names(choices.events(), ""), names(recorded.events(), "all that the neurons respond to"), "was fitted with");
    requireEqual("predict", names(choices.predict(), ""), names(recorded.predict(), "none"), "was fitted with");
    requireEqual("excitatory", choices.excitatory(), Objects.requireNonNullElse(recorded.excitatory(), "none"), "was fitted with");
    if (choices.couplings() != recorded.couplings()) {
      throw new ConfigException(
          "`no_couplings`: the network in " + request.directory() + " was fitted with couplings; use a new directory");
    }
  }

  /** A set of names as one text, so that their order does not count. */
  private static String names(List<String> names, String ifEmpty) {
    return names.isEmpty() ? ifEmpty : String.join(",", new TreeSet<>(names));
  }

  /** {@code requested}: null or empty if the option is not given. */
  private void requireEqual(String option, @Nullable Object requested, Object recorded, String verb) {
    if (requested != null && !requested.equals("") && !requested.equals(recorded)) {
      throw new ConfigException(
          "`%s` %s: the network in %s %s this value: %s; leave the option out, or use a new directory"
              .formatted(option, text(requested), request.directory(), verb, text(recorded)));
    }
  }

  private static String text(Object value) {
    return value instanceof Inputs inputs ? inputs.name().toLowerCase(Locale.ROOT) : value.toString();
  }

  private Prepared initialise(int heldOutFold, Provenance.Fit choices) {
    Path directory = request.directory();
    Path recording = request.recording();
    GivenSettings settings = request.allSettings();
    EstimatedRates rates =
        reporter.during("estimating the recorded rates", () -> estimate(heldOutFold, choices.events())).predicting(choices.predict());
    RecordedCouplings couplings =
        new RecordedCouplings(recording, heldOutFold, choices.couplings(), choices.excitatory(), choices.predict(), reporter);
    couplings.useTrialsOf(rates);
    Supplier<String> parameters =
        () -> LongSteps.addTo(couplings.parameters(rates, choices.inputs(), settings, directory), rates, settings, directory);
    if (NewParameterFile.writeIfMissing(directory, parameters, this::precedesFit)) {
      reportParameters(rates);
    }
    ExperimentConfig config = ConfigLoader.inspect(directory, settings).experiment();
    Path estimated = directory.resolve(ProvenanceFile.ESTIMATED_RATES);
    InitSources sources = rates.write(estimated)
        ? InitSources.ofRates(estimated, null, choices.excitatory())
        : InitSources.ofRates(recording, heldOutFold == 0 ? null : heldOutFold, choices.excitatory());
    int loopsPerTask = request.loops() == null ? FitJob.MAX_LOOPS_PER_TASK : Math.ceilDiv(request.loops(), session.undisturbedTasks());
    JobContext context = reporter.context();
    InitOptions resolved = SourceResolver.resolve(sources).with(context.threadsFor(config)).with(settings);
    InitOptions options = couplings.addTo(resolved, config, loopsPerTask);
    PilotRunRefinement pilotRun =
        new PilotRunRefinement(rates.afterMs(), loopsPerTask, context.parallelism(), couplings.fallback());
    Provenance provenance = new Provenance(
        null, null, sources, Provenance.Recording.of(recording), heldOutFold, choices,
        new Provenance.Refinement(rates.afterMs(), loopsPerTask, false), null, null);
    reporter.report(InitJob.initialise(directory, options.with(pilotRun), provenance, reporter));
    return new Prepared(OptionalInt.of(heldOutFold), heldOutFold, couplings.baseline());
  }

  /** Whether a file belongs into a new data directory: the recording, a hidden file, or the events of a cluster. */
  private boolean precedesFit(Path file) {
    String name = String.valueOf(file.getFileName());
    return name.equals("events.jsonl") || name.startsWith(".")
        || file.toAbsolutePath().normalize().equals(request.recording().toAbsolutePath().normalize());
  }

  /** The recorded rates, in bins as long as the parameter file says, or in those that a new file will have. */
  private EstimatedRates estimate(int heldOutFold, List<String> events) {
    EstimatedRates found = EstimatedRates.of(request.recording(), heldOutFold);
    EstimatedRates rates = events.isEmpty() ? found : found.withEvents(events);
    return hasParameters()
        ? rates.withRowsOf(ConfigLoader.inspect(request.directory(), request.allSettings()).experiment().time().learnEveryMs())
            .orElse(rates)
        : rates.resolved();
  }

  private void reportParameters(EstimatedRates rates) {
    List<String> lines = rates.describeEvents().stream().map(SafeText::printableWords).toList();
    lines.stream().filter(line -> line.startsWith(NOTE)).forEach(line -> reporter.warn(Warning.Kind.EVENTS, line.substring(NOTE.length())));
    reporter.report(
        new InitJob.ParametersCreated(
            request.directory().resolve(ConfigLoader.FILE_NAME), "for the recording",
            lines.stream().filter(line -> !line.startsWith(NOTE)).map(OptionNames::neutral).toList()));
  }
}
