package io.entrain.job;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.comparison.MeanRateScore;
import io.entrain.comparison.RecordingFile;
import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.files.AtomicFile;
import io.entrain.files.HeldResults;
import io.entrain.files.Json;
import io.entrain.files.RunLock;
import io.entrain.request.AnalyseRequest;
import io.entrain.request.CompareRequest;
import io.entrain.request.EmbedRequest;
import io.entrain.request.InitRequest;
import io.entrain.request.TestRequest;
import io.entrain.result.Document;
import io.entrain.result.provenance.Provenance;
import io.entrain.training.TrainOptions;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.checkpoint.RestorePoint;
import io.entrain.training.checkpoint.WeightsId;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.ExperimentIdentity;
import io.entrain.training.output.ResultFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Embeds recorded neurons in a balanced network: initialises, trains, tests, compares and analyses it. The file {@value #FILE} says how far
 * it has come, so the same request continues an interrupted embedding, and returns the result of a complete one at once.
 */
public final class EmbedJob {
  private static final String FILE = "embedding.json";

  /** Each condition has at least this number of loops, and at most as many as trials of this duration need. */
  private static final int MIN_LOOPS = 50;
  private static final double MIN_TRIAL_S = 0.5;

  /** The tables of the result. Later comparisons and analyses replace them. */
  private static final List<String> TABLES =
      List.of("comparison-mean-rates.csv", "analysis-components.csv", "analysis-selectivity.csv", "comparison-variance.csv");

  /**
   * The outcome of an embedding.
   *
   * @param evaluation null if training was stopped
   */
  public record Result(@Nullable Evaluation evaluation, List<Warning> warnings) {}

  /**
   * How good the network is.
   *
   * @param trials the number of simulated trials of each condition
   * @param heldOutFold the fold in which it was scored, from 1; 0: none
   * @param comparison the folder of this score, relative to the data directory; null: none
   * @param tables the checksum of each table, by its name
   */
  public record Evaluation(
      WeightsId weights, int trials, int heldOutFold, @Nullable Path comparison, Map<String, String> tables, ObjectNode document) {
    /** The document without its figures. */
    public Document text() {
      return Json.read(document.deepCopy().set("figures", document.arrayNode()), Document.class);
    }
  }

  /**
   * The content of the file.
   *
   * @param sources the fingerprint of what was embedded
   * @param network the identity of the initialisation that has done so
   * @param warnings those of this initialisation
   * @param result the last complete one; null: none
   */
  private record Stored(String sources, String network, List<Warning> warnings, @Nullable Result result) {}

  private final EmbedRequest request;
  private final Path directory;
  private final Reporter reporter;
  private final Optional<RecordingFile> recording;
  private final InitRequest initialisation;

  private EmbedJob(EmbedRequest request, Reporter reporter) {
    this.request = request;
    this.reporter = reporter;
    directory = request.directory;
    initialisation = request.initialisation();
    recording = initialisation.sources.targetFiles().stream().findFirst().map(RecordingFile::new)
        .filter(file -> file.sessionIfConverted().isPresent());
    if (request.fold == null && request.dataset == null
        && recording.filter(file -> LearnedRecording.folds(file.session()) > 0).isPresent()) {
      initialisation.sources.fold = 1;
    }
  }

  public static Result run(EmbedRequest request, JobContext context) {
    request.check();
    return context.run(reporter -> new EmbedJob(request, reporter).run());
  }

  private Result run() {
    reporter.outputs().reading(initialisation.sources.files()).advising("give another directory").require(
        directory, ResultFiles.EMBEDDING, ResultFiles.TRAINING, ResultFiles.TEST, ResultFiles.spikes("spikes.h5"), ResultFiles.MEAN_RATES,
        ResultFiles.COMPARISON, ResultFiles.ANALYSIS);
    Stored stored = initialise();
    ExperimentDirectory opened = ExperimentDirectory.open(directory);
    int loops = loops(opened);
    Result earlier = stored.result;
    if (earlier != null && earlier.evaluation != null && isCurrent(earlier.evaluation, loops)) {
      earlier.warnings.forEach(reporter::warn);
      return earlier;
    }
    stored.warnings.stream().filter(warning -> !reporter.warnings().contains(warning)).forEach(reporter::warn);
    TrainJob.Result training = train(opened, loops);
    reporter.report(training);
    if (!training.complete()) {
      return new Result(null, reporter.warnings());
    }
    try (RunLock _ = RunLock.forCommand(directory, reporter::warn)) {
      Result result = new Result(evaluate(opened.loaded().experiment()), reporter.warnings());
      store(new Stored(stored.sources, stored.network, stored.warnings, result));
      return result;
    }
  }

  /** Whether a directory has an embedding that has failed, and was not trained since. */
  static boolean hasFailed(Path directory) {
    return Json.readExact(directory.resolve(FILE), Stored.class).map(Stored::result)
        .filter(result -> Warning.first(result.warnings, Warning.Kind.FAILED_FIT).isPresent()).map(Result::evaluation)
        .map(Evaluation::weights).filter(weights -> newestWeights(directory).equals(Optional.of(weights))).isPresent();
  }

  /** Initialises the directory unless it has the network that is asked for. */
  private Stored initialise() {
    String sources = SourceResolver.fingerprint(initialisation.sources);
    Optional<Stored> stored =
        Json.readExact(directory.resolve(FILE), Stored.class).filter(_ -> ExperimentDirectory.isInitialised(directory))
            .filter(earlier -> earlier.network.equals(ExperimentIdentity.readOrCreate(directory).toString()));
    Optional<String> difference = stored.isEmpty() ? Optional.of("was not made by this command") : difference(stored.get(), sources);
    if (difference.isEmpty()) {
      return stored.orElseThrow();
    }
    if (Files.exists(directory.resolve(ConfigLoader.FILE_NAME)) && new CheckpointStore(directory, "").highestLoop().isPresent()) {
      throw new ConfigException("%s: has a trained network that %s; use a new directory".formatted(directory, difference.get()));
    }
    reporter.report(InitJob.run(initialisation, reporter.context()));
    return store(new Stored(sources, ExperimentIdentity.readOrCreate(directory).toString(), reporter.warnings(), null));
  }

  private Optional<String> difference(Stored stored, String sources) {
    if (!stored.sources.equals(sources)) {
      return Optional.of("has other rates, another fold or other synapses");
    } else if (initialisation.hasOtherBin(ConfigLoader.inspect(directory).experiment())) {
      return Optional.of("has another `bin`");
    }
    List<String> differences = ConfigLoader.differencesOfNew(directory, initialisation.settings(), directory, true);
    return differences.isEmpty()
        ? Optional.empty()
        : Optional.of("has another seed or other parameters (" + String.join("; ", differences) + ")");
  }

  private boolean isCurrent(Evaluation evaluation, int loops) {
    if (loops != evaluation.weights.loop() || !newestWeights(directory).equals(Optional.of(evaluation.weights))) {
      return false;
    }
    reporter.holdResultsIn(directory);
    return evaluation.trials == request.trials && evaluation.tables.equals(checksums());
  }

  private static Optional<WeightsId> newestWeights(Path directory) {
    return Checkpoints.store(ExperimentDirectory.open(directory)).list().stream().findFirst().map(WeightsId::of);
  }

  /** The last loop. Training on to a later one gives the weights of a new embedding, but there is no way back to an earlier one. */
  private int loops(ExperimentDirectory opened) {
    double trialS = opened.loaded().experiment().time().trainDurationMs() / 1000;
    int perCondition = Math.max(MIN_LOOPS, (int) Math.ceil(EmbedRequest.TRAINED_SECONDS / Math.max(MIN_TRIAL_S, trialS)));
    int loops = Objects.requireNonNullElseGet(request.loops, () -> perCondition * Experiment.read(opened).trainedTasks().size());
    int trained = newestWeights(directory).map(WeightsId::loop).orElse(0);
    if (trained > loops) {
      throw new ConfigException(
          "%s: has a network that was trained for %d loops, not %d; give `nloops` %2$d, or use a new directory"
              .formatted(directory, trained, loops));
    }
    return loops;
  }

  private TrainJob.Result train(ExperimentDirectory opened, int loops) {
    TrainOptions options = new TrainOptions(loops, loops, false, null, Duration.ofMinutes(TrainOptions.CHECKPOINT_MINUTES), 0);
    return TrainJob.run(new TrainJob.Request(directory, options, true), opened, reporter.context());
  }

  /** The listener writes the tables of the analysis when it is reported. */
  private Evaluation evaluate(ExperimentConfig config) {
    JobContext context = reporter.context();
    TestRequest test = TestRequest.of(directory, request.trials);
    test.spikes = "all";
    test.restore = new RestorePoint.Latest().text(); // an earlier result of these weights may have failed
    TestJob.run(test, context);
    int binMs = (int) Math.clamp(config.time().trainDurationMs() / 2, 1, CompareRequest.DEFAULT_BIN_MS);
    CompareRatesJob.Result rates = CompareRatesJob.run(directory, binMs, context);
    Optional<CompareJob.Result> heldOut = recording.filter(file -> initialisation.sources.fold != null && file.hasTrials())
        .filter(_ -> request.rows == null).map(file -> CompareJob.run(CompareRequest.of(directory, file.path()), context));
    heldOut.ifPresent(reporter::report);
    if (explainsNothing(rates)) {
      reporter.warn(
          Warning.Kind.FAILED_FIT,
          "This embedding has failed: the trained neurons explain nothing of the recorded rates. Train longer with `nloops`, or use a new "
              + "directory, in which Entrain chooses the network unless you give it parameters.");
    }
    AnalyseRequest analyse = new AnalyseRequest();
    analyse.directories = List.of(directory);
    analyse.trials = request.trials;
    analyse.restore = test.restore;
    AnalyseJob.Network analysed = AnalyseJob.run(analyse, context.with(new Progress(reporter))).networks().getFirst();
    reporter.report(analysed);
    return new Evaluation(
        newestWeights(directory).orElseThrow(), request.trials, heldOut.map(CompareJob.Result::heldOutFold).orElse(0),
        heldOut.map(compared -> directory.relativize(compared.folder())).orElse(null), checksums(),
        Json.of(EmbedDocument.of(rates, heldOut, analysed, reporter.warnings())));
  }

  /** Whether in no condition the trained neurons are closer to the rates than constant ones would be. */
  private static boolean explainsNothing(CompareRatesJob.Result rates) {
    return rates.scores().stream().mapToDouble(MeanRateScore::explained).filter(Double::isFinite).max().orElse(1) <= 0;
  }

  /** Drops the warnings of an analysis. They are about its weights, which are no part of this result. */
  private record Progress(Reporter reporter) implements JobListener {
    @Override
    public void advanced(String phase, long done, long total) {
      reporter.advanced(phase, done, total);
    }

    @Override
    public HeldResults heldResults() {
      return reporter.heldResults();
    }
  }

  private Map<String, String> checksums() {
    Map<String, String> checksums = new TreeMap<>();
    TABLES.stream().filter(name -> Files.exists(directory.resolve(name)))
        .forEach(name -> checksums.put(name, Provenance.Recording.of(directory.resolve(name)).sha256()));
    return checksums;
  }

  private Stored store(Stored stored) {
    AtomicFile.writeText(directory.resolve(FILE), Json.exactText(stored) + "\n");
    return stored;
  }
}
