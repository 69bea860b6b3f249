package io.entrain;

import io.entrain.analysis.LearnedReader;
import io.entrain.analysis.NetworkAnalysis;
import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.Parameter;
import io.entrain.config.expression.ValueText;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.files.AtomicFile;
import io.entrain.files.Directories;
import io.entrain.job.AnalyseJob;
import io.entrain.job.Checkpoints;
import io.entrain.job.CompareJob;
import io.entrain.job.ExportJob;
import io.entrain.job.FailedFitException;
import io.entrain.job.InitJob;
import io.entrain.job.JobContext;
import io.entrain.job.PerturbJob;
import io.entrain.job.TestJob;
import io.entrain.job.TrainJob;
import io.entrain.job.convert.ConvertJob;
import io.entrain.job.convert.InspectJob;
import io.entrain.job.fit.FitJob;
import io.entrain.job.fit.ReportJob;
import io.entrain.job.sweep.SweepJob;
import io.entrain.request.InitRequest;
import io.entrain.request.ReportRequest;
import io.entrain.request.SweepRequest;
import io.entrain.result.provenance.StoredResult;
import io.entrain.result.provenance.StoredResults;
import io.entrain.training.LearningCurveFile;
import io.entrain.training.LocalExperiment;
import io.entrain.training.checkpoint.RestorePoint;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.TaskTables;
import io.entrain.training.initialisation.InitReport;
import io.entrain.training.metrics.TestResults;
import io.entrain.training.metrics.TestResultsFile;
import io.entrain.training.readout.OutputsFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.concurrent.atomic.AtomicReference;

/**
 * An experiment in a data directory. The methods run the same jobs as the commands, so a program and the commands can work on the same
 * directory in turn.
 *
 * <pre>{@code
 * Entrain network = Entrain.open(Path.of("my-data"));
 * network.init();
 * network.train(TrainOptions.loops(100));
 * double[] rate = network.test(TestOptions.trials(100)).psth(0);
 * }</pre>
 *
 * <p>A network for a recording needs no parameters:
 *
 * <pre>{@code
 * Entrain.convert(Path.of("session.nwb"), Path.of("session.h5"), ConvertOptions.defaults().align("cue").window(-1, 2).folds(5));
 * FitResult fit = Entrain.fit(Path.of("my-network"), Path.of("session.h5"), FitOptions.defaults().seed(1));
 * double explained = fit.comparison().orElseThrow().score().explained();
 * }</pre>
 *
 * <p>The <b>default checkpoint</b> is the one that a fit has selected, unless the network was trained since. Otherwise it is the newest
 * one, or the untrained network if there is none.
 *
 * <p>Neurons, tasks and trials count from 0, loops from 1. Methods that compute block until they are finished. A mistake of the user is a
 * {@link ConfigException}, a file that is missing or damaged a {@link io.entrain.files.DataFileException}; their messages say what to do.
 * Objects of this class may be used by several threads, but only one of them can initialise or train at a time. They have the parameters
 * that the directory had when they were created, or when {@link #init} was last called.
 */
public final class Entrain {
  /** Shared with the copies of this object; a new initialisation replaces it. */
  private final AtomicReference<LocalExperiment> experiment;
  private final int threads;
  private final Progress progress;

  private Entrain(AtomicReference<LocalExperiment> experiment, int threads, Progress progress) {
    this.experiment = experiment;
    this.threads = threads;
    this.progress = progress;
  }

  /**
   * Opens a data directory and reads its {@code entrain.conf}. If this file does not set a seed, a random one is chosen and saved in the
   * directory. If the directory is initialised, parameters that the file does not set have the value of the initialisation.
   *
   * @throws ConfigException if there is no such file, or if a parameter is invalid
   */
  public static Entrain open(Path directory) {
    return new Entrain(new AtomicReference<>(LocalExperiment.open(directory)), 0, Progress.NONE);
  }

  /**
   * Creates a data directory with an {@code entrain.conf}, and opens it.
   *
   * @param settings lines of the file, such as {@code Ncells = 1000}; all other parameters have their defaults
   * @throws ConfigException if the directory already has such a file, or if a parameter is invalid
   */
  public static Entrain create(Path directory, String... settings) {
    Path file = directory.resolve(ConfigLoader.FILE_NAME);
    if (Files.exists(file)) {
      throw new ConfigException(file + ": exists already; open the directory, or delete it first");
    }
    Directories.create(directory);
    AtomicFile.writeText(file, String.join("\n", settings) + "\n");
    return open(directory);
  }

  /**
   * Reads a recording in any format that {@link #convert} knows, and says what it contains.
   *
   * @param options only those count that say how the files are to be read
   * @throws ConfigException if it is no recording, or if the files do not say enough; the message names the option that is needed
   */
  public static Inspection inspect(Path recording, ConvertOptions options) {
    return Inspection.of(recording, InspectJob.run(options.inspection(recording), options.context()));
  }

  /**
   * Cuts a recording into trials, and writes their spikes and mean rates to a file for {@link #fit}.
   *
   * @param source a file or folder
   * @throws ConfigException if an option is invalid, or does not fit the recording
   */
  public static ConversionResult convert(Path source, Path target, ConvertOptions options) {
    return convert(List.of(source), target, options);
  }

  /** Pools several sessions in one file. With {@link ConvertOptions#simultaneous}, the sources are the parts of one session. */
  public static ConversionResult convert(List<Path> sources, Path target, ConvertOptions options) {
    return ConversionResult.of(ConvertJob.run(options.request(sources, null, target), options.context()));
  }

  /** Pools the sessions of a table with the column {@code source}, and perhaps {@code trials}, {@code session} and attributes of units. */
  public static ConversionResult convertSessions(Path table, Path target, ConvertOptions options) {
    return ConversionResult.of(ConvertJob.run(options.request(List.of(), table, target), options.context()));
  }

  /**
   * Trains a network on a converted recording, with parameters that follow from it, and scores the network in held-out trials. Figures are
   * drawn by {@link #plot}. If the calling thread is interrupted, the fit is {@linkplain Progress#cancelRequested cancelled}; the same call
   * continues it.
   *
   * @param directory a new data directory, one with a parameter file, or that of an earlier fit to this recording
   * @throws ConfigException if an option is invalid, or if the directory was made with other options, also by their defaults
   * @throws FailedFitException if the network explains much less than its baseline
   */
  public static FitResult fit(Path directory, Path recording, FitOptions options) {
    return fitted(directory, options.run(directory, recording));
  }

  /** Goes on with the recording and the options that a fit has recorded. The limit of loops may change, and no other option. */
  public static FitResult fit(Path directory, FitOptions options) {
    return fitted(directory, options.run(directory, null));
  }

  /**
   * Trains a network on a task, and scores it in held-out single trials. The same call returns the stored result.
   *
   * @param inputs {@code [trial][step][channel]}
   * @param outputs the wanted ones at the end of each step, in the same form; NaN where nothing is asked
   * @throws ConfigException if the arrays are no task, if the training diverges, or if the directory has another network
   */
  public static TaskResult trainTask(Path directory, float[][][] inputs, float[][][] outputs, TaskOptions options) {
    return options.run(directory, inputs, outputs);
  }

  private static FitResult fitted(Path directory, FitJob.Result result) {
    FailedFitException.throwIfFailed(directory, result.warnings());
    return FitResult.of(open(directory), result);
  }

  /**
   * Fits a network for each fold of a converted recording, as {@link #fit} would, and scores each in its held-out fold. The same call
   * continues a cross-validation that was interrupted.
   *
   * @param directory gets a data directory for each fit
   * @param options those of all fits, without a fold; the seed is 1 by default
   * @throws ConfigException if an option is invalid, or if the directory was made with other options, also by their defaults
   * @throws FailedFitException if a network explains much less than its baseline; all fits are made first
   */
  public static CrossValidation crossValidate(Path directory, Path recording, FitOptions options) {
    return options.crossValidate(directory, recording, null);
  }

  /** As the other method, with this number of consecutive seeds for each fold. */
  public static CrossValidation crossValidate(Path directory, Path recording, FitOptions options, int seeds) {
    return options.crossValidate(directory, recording, seeds);
  }

  /** Goes on with the recording and the options that a cross-validation has recorded. The limit of loops may change. */
  public static CrossValidation crossValidate(Path directory, FitOptions options) {
    return options.crossValidate(directory, null, null);
  }

  /** The same experiment, computed by this number of threads. By default, there are as many as its size makes useful. */
  public Entrain withThreads(int number) {
    ConfigException.requireAtLeast(1, "threads", number);
    return new Entrain(experiment, number, progress);
  }

  /** The same experiment, with a listener. */
  public Entrain withProgress(Progress listener) {
    return new Entrain(experiment, threads, listener);
  }

  /** The data directory. */
  public Path directory() {
    return experiment().directory().path();
  }

  /** All parameters. */
  public ExperimentConfig config() {
    return experiment().config();
  }

  /**
   * The value of a parameter with its unit, such as {@code 0.1 ms}.
   *
   * @param name its name in {@code entrain.conf}
   */
  public String parameter(String name) {
    for (Parameter parameter : experiment().directory().loaded().parameters()) {
      if (parameter.key().equals(name)) {
        return ValueText.withUnit(parameter.value(), parameter.unit());
      }
    }
    throw new ConfigException(name + ": there is no such parameter; 'entrain param " + directory() + "' shows all");
  }

  /** Generates the network, stimulus and targets with the plugins that the parameters name. */
  public InitialRates init() {
    return init(InitOptions.generated());
  }

  /**
   * Generates the network, simulates a trial without learning, and generates or reads the targets. The files of an earlier initialisation
   * are replaced.
   *
   * @throws ConfigException if an option is invalid, or if the directory is in use by another command or program
   */
  public InitialRates init(InitOptions options) {
    InitReport report = InitJob.run(InitRequest.of(directory(), options.sources(directory())), context()).report();
    experiment.set(LocalExperiment.open(directory()));
    report.details().forEach(progress::notice);
    return new InitialRates(report.excitatoryRateHz(), report.inhibitoryRateHz());
  }

  /** The mean firing rates before learning. */
  public record InitialRates(double excitatoryHz, double inhibitoryHz) {
    @Override
    public String toString() {
      return String.format(Locale.ROOT, "mean firing rates: excitatory %.2f Hz, inhibitory %.2f Hz", excitatoryHz, inhibitoryHz);
    }
  }

  /**
   * Trains the network, and saves the learning curve and checkpoints. If the calling thread is interrupted, training ends after the current
   * loop and a last checkpoint, and the thread remains interrupted.
   *
   * @return the trained loops
   * @throws ConfigException if an option is invalid, or if the directory is in use by another command or program
   */
  public LearningCurve train(TrainOptions options) {
    TrainJob.Request request = new TrainJob.Request(directory(), options.resolve(), false);
    ProgressAdapter listener = new ProgressAdapter(progress);
    return LearningCurve.of(listener.train(() -> TrainJob.run(request, listener.context(threads))).loops());
  }

  /**
   * Simulates trials without learning, and saves them in {@code test.h5}.
   *
   * @return the trials of the first task; those of others by {@link TestTrials#task}
   */
  public TestTrials test(TestOptions options) {
    TestJob.Result result = TestJob.run(options.request(directory()), context());
    return new TestTrials(result.results(), result.outputs(), 0);
  }

  /**
   * Compares the last test with a recording, and writes tables to the data directory. The test must have {@linkplain TestOptions#saveSpikes
   * saved its spikes}, as that of a fit does.
   *
   * @throws ConfigException if the network has learned another recording or the fold that the options name, or if the tested weights were
   *     replaced since
   */
  public ComparisonResult compare(Path recording, CompareOptions options) {
    return ComparisonResult.of(CompareJob.run(options.request(directory(), recording), context()));
  }

  /** Writes all results as the page {@code report.html} in the data directory, and returns this file. */
  public Path report() {
    return ReportJob.run(ReportRequest.of(directory()), context()).file();
  }

  /** Writes the report to a file. It also shows the learning curve of another network, and which parameters differ. */
  public Path report(Path file, Entrain other) {
    ReportRequest request = ReportRequest.of(directory());
    request.file = file;
    request.compareWith = other.directory();
    return ReportJob.run(request, context()).file();
  }

  /**
   * Simulates trials with and without a change to some neurons or synapses, in pairs that differ in nothing else. Saves the
   * results in the data directory.
   *
   * @return the effect in the first task; those in others by {@link PerturbationEffect#task}
   */
  public PerturbationEffect perturb(Perturbation perturbation) {
    PerturbJob.Result result = PerturbJob.run(perturbation.request(directory()), context());
    PerturbJob.Effect effect = result.effects().getFirst();
    return new PerturbationEffect(effect.results(), effect.verdicts(), effect.sessions(), 0, result.warnings());
  }

  /**
   * Trains and tests networks that differ from this one in seeds and parameters, several side by side, each on one thread. They are in the
   * folder {@code sweep} of the data directory. If one fails, the others continue. If the program ends, the same call continues the sweep.
   *
   * @return one entry for each network
   * @throws ConfigException if a value is invalid
   */
  public List<SweepEntry> sweep(SweepOptions options) {
    ProgressAdapter listener = new ProgressAdapter(progress);
    SweepRequest request = options.request(directory());
    return listener.train(() -> SweepJob.run(request, listener.context(threads))).networks().stream().map(SweepEntry::of).toList();
  }

  /**
   * The trials of the last test, read from {@code test.h5}. If they are not those of the default checkpoint, the listener gets a notice.
   *
   * @throws ConfigException if the tested weights were replaced since
   */
  public TestTrials lastTest() {
    StoredResults.in(directory()).test().ifPresent(test -> test.check(progress::notice));
    TestResults results = TestResultsFile.read(directory().resolve(TestResultsFile.NAME));
    return new TestTrials(results, OutputsFile.readOfTest(ExperimentDirectory.open(directory()).files()), 0);
  }

  /** Draws the last test for all tested neurons, and the learning curve, as PDF files. A test of replaced weights is left out. */
  public List<Path> plot() {
    return plot("pdf");
  }

  /**
   * Draws the last test for some of the tested neurons, and the learning curve.
   *
   * @param format pdf, svg or png
   * @param neurons neurons to draw, counted from 0
   * @return the files written
   */
  public List<Path> plot(String format, int... neurons) {
    StoredResults.in(directory()).test().map(StoredResult::message).filter(message -> !message.isEmpty()).ifPresent(progress::notice);
    return figures().draw(directory(), format, neurons.length == 0 ? null : neurons.clone());
  }

  private static Figures figures() {
    return ServiceLoader.load(Figures.class)
        .findFirst()
        .orElseThrow(() -> new ConfigException("figures need entrain.jar of the distribution on the class path"));
  }

  /** The learning curve of all loops since training began; empty if there are none. */
  public LearningCurve learningCurve() {
    return LearningCurve.of(LearningCurveFile.read(directory()));
  }

  /** The targets of all tasks. */
  public Targets targets() {
    return new Targets(
        Experiment.read(experiment().directory()).tasks().stream().map(TaskTables::targets).toList(), config().time().learnEveryMs());
  }

  /** The plastic weights in the default checkpoint. */
  public Weights weights() {
    return weights(defaultCheckpoint());
  }

  /** The plastic weights in a checkpoint: {@code latest}, {@code best}, or the number of its loop. */
  public Weights weights(String checkpoint) {
    return weights(RestorePoint.of(checkpoint));
  }

  private Weights weights(RestorePoint checkpoint) {
    Experiment read = Experiment.read(experiment().directory());
    LearnedReader.Restored restored = learned().restore(read, checkpoint);
    return new Weights(restored.loop(), restored.synapses());
  }

  /** As {@link #analyse(AnalysisOptions)}, in {@value AnalysisOptions#DEFAULT_TRIALS} trials of each task. */
  public NetworkAnalysis analyse() {
    return analyse(AnalysisOptions.trials(AnalysisOptions.DEFAULT_TRIALS));
  }

  /**
   * Measures what the network has learned and how it works. Simulates trials without learning, but writes no files.
   *
   * @throws ConfigException if an option is invalid
   */
  public NetworkAnalysis analyse(AnalysisOptions options) {
    return AnalyseJob.run(options.request(directory()), context()).networks().getFirst().analysis();
  }

  /**
   * Writes the trained network as files for another simulator, with a Python script that runs a trial.
   *
   * @return the files; the first one is the script
   * @throws ConfigException if an option is invalid, or if the format has no such cells
   */
  public List<Path> export(ExportOptions options) {
    return ExportJob.run(options.request(directory()), context()).files();
  }

  /**
   * The covariance P of a neuron in the default checkpoint.
   *
   * @throws ConfigException if the network keeps a history of spike traces instead ({@code PCompute = small})
   */
  public Covariance covariance(int neuron) {
    LearnedReader.GainState state = learned().covariance(neuron, defaultCheckpoint());
    return new Covariance(state.inputs(), state.values());
  }

  /**
   * The spike traces in the last updates of the weights of a neuron, from the default checkpoint.
   *
   * @throws ConfigException if the network keeps covariances instead ({@code PCompute} is not {@code small})
   */
  public TraceHistory history(int neuron) {
    LearnedReader.GainState state = learned().history(neuron, defaultCheckpoint());
    return new TraceHistory(state.inputs(), state.values());
  }

  private LearnedReader learned() {
    return new LearnedReader(experiment().directory(), progress::notice);
  }

  private RestorePoint defaultCheckpoint() {
    return Checkpoints.chosenOrLatest(experiment().directory(), null);
  }

  private JobContext context() {
    return new ProgressAdapter(progress).context(threads);
  }

  private LocalExperiment experiment() {
    return Objects.requireNonNull(experiment.get());
  }

  private int neurons() {
    return config().population().neurons();
  }

  /** Such as {@code my-data: 4096 neurons, trained for 100 loops}. */
  @Override
  public String toString() {
    List<LearningCurve.Loop> loops = learningCurve().loops();
    String trained = loops.isEmpty() ? "not trained yet" : "trained for " + loops.getLast().number() + " loops";
    return directory() + ": " + neurons() + " neurons, " + trained;
  }
}
