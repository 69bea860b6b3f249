package io.entrain.job;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.CalciumImaging;
import io.entrain.comparison.Baseline;
import io.entrain.comparison.Baselines;
import io.entrain.comparison.ComparedRates;
import io.entrain.comparison.ComparedResponses;
import io.entrain.comparison.ComparedSessions;
import io.entrain.comparison.Comparison;
import io.entrain.comparison.ComparisonResults;
import io.entrain.comparison.Drift;
import io.entrain.comparison.LearnedRates;
import io.entrain.comparison.MeanRates;
import io.entrain.comparison.RecordingFile;
import io.entrain.comparison.Runaways;
import io.entrain.comparison.SessionComparison;
import io.entrain.comparison.SessionTrials;
import io.entrain.comparison.SpikeTrains;
import io.entrain.comparison.StimulationEffect;
import io.entrain.comparison.VarianceShare;
import io.entrain.config.ConfigException;
import io.entrain.config.TimeConfig;
import io.entrain.config.expression.ValueText;
import io.entrain.engine.linalg.Quantiles;
import io.entrain.engine.parallel.Lazy;
import io.entrain.files.Directories;
import io.entrain.files.SafeText;
import io.entrain.fit.coupling.SingleTrialScore;
import io.entrain.fit.data.TrainingSet;
import io.entrain.fit.method.FitMethod;
import io.entrain.fit.network.Estimates;
import io.entrain.fit.rates.EstimatedRates;
import io.entrain.hdf5.Hdf5File;
import io.entrain.input.TaskInputs;
import io.entrain.job.task.ComparisonTasks;
import io.entrain.job.task.TaskRecording;
import io.entrain.perturbation.ExpectedRates;
import io.entrain.perturbation.InputChange;
import io.entrain.perturbation.PerturbationChoice;
import io.entrain.perturbation.PerturbationResultsFile;
import io.entrain.recordings.PartlyObserved;
import io.entrain.recordings.RecordedTrials;
import io.entrain.recordings.Stimulation;
import io.entrain.request.CompareRequest;
import io.entrain.result.Document;
import io.entrain.result.provenance.Provenance;
import io.entrain.result.provenance.ResultInputs;
import io.entrain.result.provenance.StoredNetwork;
import io.entrain.result.provenance.StoredResults;
import io.entrain.result.table.ComparisonTables;
import io.entrain.training.checkpoint.WeightsId;
import io.entrain.training.experiment.ExperimentFiles;
import io.entrain.training.experiment.NeuronAttributes;
import io.entrain.training.experiment.UnitNames;
import io.entrain.training.metrics.InputBalance;
import io.entrain.training.metrics.RecordedUnits;
import io.entrain.training.metrics.SpikeFormat;
import io.entrain.training.metrics.TestResults;
import io.entrain.training.output.OutputCheck;
import io.entrain.training.output.ResultFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares the spikes of the last test of a network with a recording, and writes the tables of this comparison. */
public final class CompareJob {
  /** Below this ratio of their Fano factors, trials of the network vary much less than recorded ones. */
  private static final double MIN_FANO_RATIO = 0.75;

  /** Above this ratio, they vary much more. */
  private static final double MAX_FANO_RATIO = 2;

  private static final int MAX_NAMES = 5;

  /**
   * The comparison.
   *
   * @param loop the checkpoint that was tested; 0: the untrained network
   * @param heldOutFold the fold in which the score was measured, from 1; 0 if its trials are not known to be held out
   * @param singleTrials how well the weights predict single trials, if this was measured
   * @param denoising the estimates that make up the denoised baseline, if there is one
   * @param period for a perturbation, which one it is and from when on its trials were compared
   * @param folder where the files are
   */
  public record Result(
      ComparisonResults results,
      int loop,
      int heldOutFold,
      Optional<SingleTrialScore> singleTrials,
      Optional<String> denoising,
      Optional<String> period,
      Path folder,
      List<Path> files,
      List<Warning> warnings) implements JobEvent {

    public Document document() {
      return CompareDocument.of(this);
    }
  }

  private final CompareRequest request;
  private final Path directory;
  private final StoredNetwork network;
  private final RecordingFile recording;
  private final int binMs;
  private final Optional<RecordedUnits> matched;
  /** Whether the recorded neurons have other numbers in the network than in the recording. */
  private final boolean renumbered;
  private final Reporter reporter;

  private CompareJob(CompareRequest request, StoredNetwork network, RecordingFile recording, Reporter reporter) {
    this.request = request;
    this.reporter = reporter;
    directory = request.directory;
    this.network = network;
    this.recording = recording;
    binMs = request.binMs;
    matched = NeuronAttributes.matched(directory);
    renumbered = matched.filter(RecordedUnits::areEmbedded).isPresent();
  }

  public static Result run(CompareRequest request, JobContext context) {
    request.check();
    RecordingFile recording = new RecordingFile(Objects.requireNonNull(request.recording));
    IntFunction<Estimates> estimates = fold -> new Estimates(TrainingSet.of(recording, fold, List.of()));
    return run(request, StoredNetwork.in(request.directory), recording, estimates, false, context);
  }

  /** Computes the score of a fit, and stores it in the data directory. {@code estimates}: those for a held-out fold. */
  public static Result scoreFit(
      CompareRequest request, StoredNetwork network, RecordingFile recording, IntFunction<Estimates> estimates, JobContext context) {
    return run(request, network, recording, estimates, true, context);
  }

  private static Result run(
      CompareRequest request, StoredNetwork network, RecordingFile recording, IntFunction<Estimates> estimates, boolean isScoreOfFit,
      JobContext context) {
    requireMeanResponses(network);
    return context.run(reporter -> {
      if (request.perturbation == null) {
        reporter.holdResultsIn(request.directory, Objects.requireNonNullElse(request.savedIn, request.directory));
      } else {
        String stored = PerturbationResultsFile.choice(request.directory, request.perturbation).fileName();
        reporter.hold(List.of(PerturbJob.heldName(request.directory, stored)));
      }
      CompareJob job = new CompareJob(request, network, recording, reporter);
      reporter.advanced(ComparedSessions.PHASE, 0, 1);
      return request.perturbation == null ? job.compareTest(estimates, isScoreOfFit) : job.comparePerturbation(request.perturbation);
    });
  }

  private Result compareTest(IntFunction<Estimates> ofFold, boolean isScoreOfFit) {
    Path spikes = spikesOfTest(network, Objects.requireNonNullElse(request.savedIn, network.path()), reporter);
    SpikeTrains allModel = read(spikes);
    List<SessionTrials> sessions = RecordingValidator.read(recording, 0);
    SpikeTrains first = sessions.getFirst().read();
    RecordingValidator.requireCompatible(network, recording, allModel, first, Objects.requireNonNullElse(request.fold, 0))
        .ifPresent(note -> reporter.warn(Warning.Kind.EVENTS, note));
    warnOfUnknownObservation();
    Provenance provenance = network.provenance();
    int fold = request.fold == null ? defaultFold(provenance, first) : request.fold;
    boolean heldOut = fold > 0 && isHeldOut(provenance, fold);
    int heldOutFold = heldOut ? fold : 0;
    boolean unverified = fold > 0 && !heldOut;
    List<Stimulation> stimulations = ExperimentFiles.stimulations(directory);
    int controlTasks = allModel.tasks() - stimulations.size();
    Lazy<Estimates> estimates = new Lazy<>(() -> ofFold.apply(fold)); // only a converted recording has them
    Optional<EstimatedRates> denoised = recording.sessionIfConverted()
        .filter(session -> fold > 0 && session.undisturbedTasks() >= Math.min(controlTasks, session.tasks().size()))
        .map(_ -> estimates.get().rates().resolved());
    Optional<String> denoising = denoised.flatMap(rates -> rates.denoise(reporter));
    ComparedSessions compared = new ComparedSessions(allModel, RecordingValidator.read(recording, fold), reporter);
    ResultInputs inputs = inputs(spikes, fold);
    List<SessionComparison> parts = compareSessions(
        compared, sessions, spikes, inputs, denoised,
        new SessionComparison.Request(binMs, fold, heldOutFold, controlTasks, renumbered ? List.of() : stimulations, binsOfFigures()));
    ComparisonResults results = results(
        spikes, compared, parts.stream().map(SessionComparison::responses).toList(),
        parts.stream().map(SessionComparison::runaways).toList(), unverified ? "PSTH of the other folds" : "PSTH of the training trials",
        compared.effects(parts), compared.drift(parts),
        share -> unverified ? share.withTrials(share.trials().equals(VarianceShare.HELD_OUT) ? "fold " + fold : "other") : share);
    ComparisonFolder choice = new ComparisonFolder(network, directory, request, inputs);
    Path folder = folder(choice, results, isScoreOfFit);
    outputs().require(directory, ResultFiles.COMPARISON_NOTES);
    outputs().require(folder, ResultFiles.COMPARISON);
    Directories.create(folder);
    Optional<SingleTrialScore> singleTrials = !needsConnectivityCheck(folder, inputs.checkpointLoop(), heldOut)
        ? Optional.empty()
        : new SingleTrialCheck(network, estimates, recording, sessions, heldOutFold, inputs, results.isPoorFit()).run(reporter);
    boolean repeatsFit = isScoreOfFit
        ? Files.exists(folder.resolve(StoredResults.COMPARISON)) && ComparisonTables.hasSameScores(folder, results)
        : folder.equals(directory) && provenance.selection() != null;
    List<Path> files = ComparisonFolder.replace(
        folder, inputs, binMs, repeatsFit,
        () -> Stream
            .concat(ComparisonTables.write(results, folder).stream(), writeRates(compared, parts, folder, inputs.weights()).stream())
            .toList());
    if (isScoreOfFit && repeatsFit) { // a fit draws its figures anew
      ResultFiles.COMPARISON.removeFrom(folder, files);
    }
    choice.markAsLatest(folder);
    return new Result(
        results, inputs.checkpointLoop(), heldOutFold, singleTrials, denoising, Optional.empty(), folder,
        files, reporter.warnings());
  }

  /** Refuses a network whose trials have their own inputs, because its means over trials depend on which of them were simulated. */
  static void requireMeanResponses(StoredNetwork network) {
    if (!FitMethod.of(network.config()).learnsMeanResponses()) {
      throw new ConfigException(
          network.path() + (TaskInputs.areInputsOf(network.config())
              ? ": the network has learned a task, and no mean responses to compare; 'entrain test' scores its outputs"
              : ": the network has learned single trials with signals, so means over trials with other signals cannot be compared; "
                  + "'entrain fit' gives its score in the held-out trials, in bits per spike"));
    }
  }

  private void warnOfUnknownObservation() {
    if (PartlyObserved.lacksTimes(recording.path())) {
      reporter.warn(
          Warning.Kind.RECORDING,
          recording + ": does not say when its units were observed, so they count as silent in the other trials, and "
              + "their rates are too low. Convert it again, and fit in a new directory.");
    }
  }

  private List<SessionComparison> compareSessions(
      ComparedSessions compared, List<SessionTrials> sessions, Path spikes, ResultInputs inputs, Optional<EstimatedRates> denoised,
      SessionComparison.Request wanted) {
    List<ComparisonTasks.Session> each = sessions.stream().map(SessionTrials::part)
        .map(part -> new ComparisonTasks.Session(part.name(), part.neurons().length, denoised.flatMap(rates -> rates.baseline(part))))
        .toList();
    ComparisonTasks tasks =
        new ComparisonTasks(directory.toAbsolutePath(), spikes.toAbsolutePath(), TaskRecording.of(recording), inputs, wanted, each);
    return DividedWork.ofEvaluation(directory, tasks, task -> tasks.compare(task, compared), ComparedSessions.PHASE, reporter.context());
  }

  /** The bins of the PSTHs that figures and the report show; empty if there are none. */
  private Optional<ComparedRates.Bins> binsOfFigures() {
    return RecordedTrials.in(directory.resolve(ExperimentFiles.RATES)).filter(_ -> !renumbered).map(trials -> {
      TimeConfig time = network.config().time();
      return new ComparedRates.Bins(time.targetRows(), time.learnEveryMs(), trials.smoothing());
    });
  }

  /** Writes these PSTHs. */
  private List<Path> writeRates(ComparedSessions compared, List<SessionComparison> parts, Path folder, WeightsId weights) {
    Optional<ComparedRates> rates = compared.rates(parts);
    if (rates.isEmpty()) {
      return List.of();
    }
    String digest = network.config().digest();
    Path smoothed = rates.get().write(folder, digest, weights);
    return Stream.concat(Stream.of(smoothed), compared.psths(parts).map(psths -> psths.write(folder, digest, weights)).stream()).toList();
  }

  /** Where the tables belong. */
  private Path folder(ComparisonFolder choice, ComparisonResults results, boolean isScoreOfFit) {
    if (isScoreOfFit) {
      return directory;
    }
    if (network.provenance().selection() == null) {
      return choice.besideOthers();
    }
    if (isLearned()) {
      return choice.besideFit(results);
    }
    reporter.warn(
        Warning.Kind.RECORDING,
        "%s: is not the recording that the network has learned. The fit keeps its own score, and this comparison is in %s."
            .formatted(recording, choice.separate()));
    return choice.separate();
  }

  private boolean isLearned() {
    return recording.sessionIfConverted().isPresent() && LearnedRecording.isSame(network, recording);
  }

  /** The connectivity check is stored for each checkpoint. Other comparisons add one, but do not change the one of a stored score. */
  private boolean needsConnectivityCheck(Path folder, int loop, boolean heldOut) {
    return !renumbered && (folder.equals(directory)
        || heldOut && request.savedIn == null && isLearned() && Identifiability.read(network).scoreOf(loop).isEmpty());
  }

  private OutputCheck outputs() {
    return reporter.outputs().reading(List.of(recording.path()));
  }

  /** The spikes that a test has saved in a folder. Refuses them, or warns, if they are those of other weights or of an earlier test. */
  static Path spikesOfTest(StoredNetwork network, Path folder, Reporter reporter) {
    Path spikes = spikesIn(folder, "a test with `spikes` all creates it");
    network.results().spikes(spikes).check(message -> reporter.warn(Warning.Kind.NOT_CURRENT, message));
    if (StoredResults.precedeLastTest(spikes)) {
      reporter.warn(
          Warning.Kind.NOT_CURRENT,
          "The compared spikes are those of an earlier test or fit, because the last test has not saved any in spikes.h5. To compare "
              + "its trials, repeat it with `spikes` all.");
    }
    return spikes;
  }

  /** Of a network with unrecorded neurons, only the recorded neurons are compared, in the order of the recording. */
  private SpikeTrains read(Path spikes) {
    SpikeTrains all = SpikeTrains.read(spikes);
    return matched.map(units -> all.ofNeurons(units.neurons())).orElse(all);
  }

  private int defaultFold(Provenance provenance, SpikeTrains recorded) {
    int fold = Objects.requireNonNullElse(provenance.heldOutFold(), 0);
    return recorded.trials().stream().anyMatch(trial -> trial.fold() == fold - 1) && LearnedRecording.hasSameFolds(provenance, recording)
        ? fold
        : 0;
  }

  /** Refuses a fold that the network is known to have learned, and warns if this cannot be known. */
  private boolean isHeldOut(Provenance provenance, int fold) {
    OptionalInt known = LearnedRecording.heldOutFold(provenance);
    LearnedRecording.requireFold(directory, known, fold);
    boolean heldOut = known.isPresent() && LearnedRecording.hasSameFolds(provenance, recording);
    if (!heldOut) {
      reporter.warn(
          Warning.Kind.UNKNOWN_PROVENANCE,
          "it is not known whether the network has learned the trials of fold " + fold + ", so they are not scored as held-out trials");
    }
    return heldOut;
  }

  /** Compares from the time on at which the trials of the perturbation differ from the learned ones. */
  private Result comparePerturbation(String name) {
    PerturbationChoice choice = PerturbationResultsFile.choice(directory, name);
    Path home = PerturbationResultsFile.folder(directory, choice);
    Path spikes = spikesIn(home, "test the perturbation again with `spikes` all");
    network.results().perturbation(spikes).check(message -> reporter.warn(Warning.Kind.NOT_CURRENT, message));
    ExpectedRates expected = ExpectedRates.of(network.directory(), choice);
    double fromMs = expected.fromMs();
    boolean mixed = choice.change() instanceof InputChange.Mix; // the same inputs in all tasks
    SpikeTrains allModel = read(spikes);
    List<SessionTrials> sessions = RecordingValidator.read(recording, 0);
    IntUnaryOperator taskOf = RecordingValidator.ofPerturbation(network, recording, allModel, sessions.getFirst().read(), mixed);
    ComparedSessions compared = new ComparedSessions((mixed ? allModel.withTasks(_ -> 0) : allModel).from(fromMs), sessions, reporter);
    List<ComparedResponses> responses = compared.map((part, model, trials) -> {
      SpikeTrains recorded = trials.withTasks(taskOf).from(fromMs);
      Optional<Baseline> baseline = Optional.of(expected.tasks()).filter(tasks -> !tasks.isEmpty() && !renumbered)
          .map(tasks -> LearnedRates.of(tasks, expected.rowMs(), fromMs, model, recorded, binMs).select(part.neurons(), task -> task));
      return ComparedResponses.of(model, recorded, binMs, 0, Baselines.of(baseline));
    });
    ComparisonResults results = results(
        spikes, compared, responses, compared.map((part, model, recorded) -> Runaways.of(part.neurons(), model, recorded)),
        choice.change() instanceof InputChange ? "learned responses, changed alike" : "learned responses",
        List.of(), Optional.empty(), UnaryOperator.identity());
    String start = RecordedTrials.in(directory.resolve(ExperimentFiles.RATES))
        .map(trials -> ValueText.plain(Math.rint(fromMs + trials.startMs()) / 1000) + " s after " + trials.event())
        .orElse(ValueText.plain(fromMs) + " ms");
    Optional<String> period = Optional.of(choice + ": compared from " + start + " on");
    ResultInputs inputs = inputs(spikes, 0);
    Path folder = new ComparisonFolder(network, home, request, inputs).besideOthers();
    outputs().require(folder, ResultFiles.COMPARISON);
    Directories.create(folder);
    List<Path> files = ComparisonFolder.replace(folder, inputs, binMs, false, () -> ComparisonTables.write(results, folder));
    return new Result(results, inputs.checkpointLoop(), 0, Optional.empty(), Optional.empty(), period, folder, files, reporter.warnings());
  }

  private static Path spikesIn(Path folder, String advice) {
    Path spikes = folder.resolve(SpikeFormat.SONATA.fileName());
    if (!Files.exists(spikes)) {
      throw new ConfigException(spikes + ": there is no such file; " + advice);
    }
    return spikes;
  }

  private ResultInputs inputs(Path spikes, int fold) {
    try (Hdf5File file = Hdf5File.open(spikes)) {
      return ResultInputs.of(file, recording, fold);
    }
  }

  /** {@code naming}: gives the trials of each share their final name. */
  private ComparisonResults results(
      Path spikes,
      ComparedSessions compared,
      List<ComparedResponses> ofSessions,
      List<Runaways> runaways,
      String baselineName,
      List<StimulationEffect> stimulations,
      Optional<Drift> drift,
      UnaryOperator<VarianceShare> naming) {
    ComparedResponses responses = compared.join(ofSessions);
    drift.ifPresent(evident -> reporter.warn(Warning.Kind.DRIFT, evident.describe()));
    variability(responses.comparison()).ifPresent(reporter::warn);
    AttributeTable neurons = NeuronAttributes.ofRecorded(directory, compared.networkNeurons());
    CalciumImaging.describe(neurons).ifPresent(clause -> reporter.warn(Warning.Kind.RECORDING, clause));
    wrongRates(responses.rates(), new UnitNames(neurons)).filter(_ -> request.perturbation == null).ifPresent(reporter::warn);
    Runaways.warning(runaways, new UnitNames(neurons)::neuron).ifPresent(message -> reporter.warn(Warning.Kind.WRONG_RATES, message));
    List<String> areas = IntStream.range(0, neurons.rows()).mapToObj(neuron -> neurons.textOr(TestResults.AREA, neuron, "other")).toList();
    List<VarianceShare> areaShares = areas.stream().distinct().count() < 2 ? List.of() : responses.scoredShares(areas);
    List<VarianceShare> shares = responses.shares(NeuronAttributes.roles(neurons)).stream().map(naming).toList();
    try (Hdf5File file = Hdf5File.open(spikes)) {
      ComparisonResults results = new ComparisonResults(
          responses.comparison(), shares, areaShares.stream().map(naming).toList(),
          compared.shares(ofSessions).stream().map(naming).toList(),
          responses.variability().filter(_ -> shares.getLast().trials().equals(VarianceShare.HELD_OUT)),
          InputBalance.mean(
              InputBalance.read(file).stream().map(all -> matched.map(units -> all.ofNeurons(units.neurons())).orElse(all)).toList(),
              neurons.rows()),
          neurons, stimulations, baselineName, drift);
      boolean learned = request.perturbation == null && results.scoredTrials().equals("all") && LearnedTrials.areIn(recording, network);
      return learned ? results.withoutScores() : results;
    }
  }

  /** Names the neurons whose mean rate is far off. */
  public static Optional<Warning> wrongRates(MeanRates rates, UnitNames units) {
    List<Integer> neurons = rates.farOff();
    String names = SafeText.list(
        neurons, MAX_NAMES,
        i -> String.format(Locale.ROOT, "%s (%.1f Hz instead of %.1f)", units.neuron(i), rates.modelHz()[i], rates.recordedHz()[i]));
    String message = "In %d of the %d neurons, the mean rate differs from the recorded one by more than a factor of %d: %s"
        .formatted(neurons.size(), rates.modelHz().length, MeanRates.MIN_RATIO, names);
    return neurons.isEmpty() ? Optional.empty() : Optional.of(new Warning(Warning.Kind.WRONG_RATES, message));
  }

  /** Warns if trials of the network vary much less than recorded ones, or much more. */
  public static Optional<Warning> variability(Comparison comparison) {
    double model = Quantiles.of(comparison.model().fano()).median();
    double recorded = Quantiles.of(comparison.recorded().fano()).median();
    if (model > MAX_FANO_RATIO * Math.max(1, recorded)) {
      String excess = "Whole trials of the network vary more than recorded ones: the Fano factor of their spike counts is %.2f instead of "
          + "%.2f. Judge it by mean rates, not by their spread.";
      return Optional.of(new Warning(Warning.Kind.RUN, String.format(Locale.ROOT, excess, model, recorded)));
    }
    String message = String.format(
        Locale.ROOT,
        "Trials of the network vary less than recorded ones: the Fano factor of their spike counts is %.2f instead of %.2f. Judge it by "
            + "mean rates, not by their spread. Both Fano factors are those of whole trials.",
        model, recorded);
    return model < MIN_FANO_RATIO * recorded ? Optional.of(new Warning(Warning.Kind.LOW_VARIABILITY, message)) : Optional.empty();
  }
}
