package io.entrain;

import io.entrain.analysis.NetworkAnalysis;
import io.entrain.checkpoint.RestorePoint;
import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.Parameter;
import io.entrain.config.expression.ValueText;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.experiment.Experiment;
import io.entrain.experiment.NeuronAttributes;
import io.entrain.experiment.ProgressListener;
import io.entrain.experiment.TaskTables;
import io.entrain.export.ExportedNetwork;
import io.entrain.export.NetworkExport;
import io.entrain.files.AtomicFile;
import io.entrain.files.Directories;
import io.entrain.initialisation.InitReport;
import io.entrain.metrics.TestResults;
import io.entrain.metrics.TestResultsFile;
import io.entrain.perturbation.PerturbationResults;
import io.entrain.perturbation.PerturbationRunner;
import io.entrain.sweep.Combination;
import io.entrain.sweep.NetworkResult;
import io.entrain.sweep.Sweep;
import io.entrain.sweep.SweepFolder;
import io.entrain.sweep.SweepListener;
import io.entrain.sweep.SweepTable;
import io.entrain.training.LearningCurveFile;
import io.entrain.training.LocalExperiment;
import io.entrain.training.LoopSummary;
import io.entrain.training.NetworkTrainer;
import io.entrain.training.TrainingListener;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.concurrent.atomic.AtomicReference;

/**
 * An experiment in a data directory. All files are those of the commands {@code entrain init}, {@code train}, {@code test} and {@code
 * plot}, so a program and the commands can work on the same directory in turn.
 *
 * <pre>{@code
 * Entrain network = Entrain.open(Path.of("my-data"));
 * network.init();
 * network.train(TrainOptions.loops(100));
 * double[] rate = network.test(TestOptions.trials(100)).psth(0);
 * }</pre>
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
    InitReport report = initialise(options.resolve(threads(neurons())), new ProgressAdapter(progress, 0));
    report.notes().forEach(progress::notice);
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
    io.entrain.training.TrainOptions resolved = options.resolve();
    ProgressAdapter listener = new ProgressAdapter(progress, resolved.loops());
    return LearningCurve.of(listener.train(() -> experiment().train(resolved, threads(neurons()), listener)));
  }

  /**
   * Simulates trials without learning, and saves them in {@code test.h5}.
   *
   * @return the trials of the first task; those of others by {@link TestTrials#task}
   */
  public TestTrials test(TestOptions options) {
    ProgressAdapter listener = new ProgressAdapter(progress, 0);
    return new TestTrials(experiment().test(options.resolve(parallelTrials()), listener, listener), 0);
  }

  /**
   * Simulates trials with and without a change to some neurons or synapses, in pairs that differ in nothing else. Saves the
   * results in the data directory.
   *
   * @return the effect in the first task; those in others by {@link PerturbationEffect#task}
   */
  public PerturbationEffect perturb(Perturbation perturbation) {
    List<PerturbationResults> results = new ArrayList<>();
    PerturbationRunner.run(
        experiment(), List.of(perturbation.choice()), perturbation.options(parallelTrials()),
        new ProgressAdapter(progress, 0), results::add);
    return new PerturbationEffect(results.getFirst(), 0);
  }

  private int parallelTrials() {
    return threads == 0 ? Runtime.getRuntime().availableProcessors() : threads;
  }

  /**
   * Trains and tests networks that differ from this one in seeds and parameters, several side by side, each on one thread. They are in the
   * folder {@code sweep} of the data directory. If one fails, the others continue. If the program ends, the same call continues the sweep.
   *
   * @return one entry for each network
   * @throws ConfigException if a value is invalid
   */
  public List<SweepEntry> sweep(SweepOptions options) {
    int parallel = threads == 0 ? Runtime.getRuntime().availableProcessors() : threads;
    SweepListener listener = new SweepListener() {
      @Override
      public void warn(Combination combination, String message) {
        progress.notice(combination.name() + ": " + message);
      }
    };
    SweepFolder folder = SweepFolder.open(directory(), options.common());
    Sweep sweep = new Sweep(directory(), folder, options.combinations(), options.resolve(directory(), parallel), listener);
    List<NetworkResult> results = sweep.run();
    SweepTable.write(folder, results);
    return results.stream().map(SweepEntry::of).toList();
  }

  /**
   * As {@link #init(InitOptions)}, with the options of the engine.
   *
   * @deprecated use {@link #init(InitOptions)}
   */
  @Deprecated
  public InitReport init(io.entrain.initialisation.InitOptions options, ProgressListener listener) {
    return initialise(options, listener);
  }

  /**
   * As {@link #train(TrainOptions)}, with the options of the engine.
   *
   * @deprecated use {@link #train(TrainOptions)}
   */
  @Deprecated
  public List<LoopSummary> train(io.entrain.training.TrainOptions options, TrainingListener listener) {
    return experiment().train(options, threads(neurons()), listener);
  }

  /**
   * As {@link #test(TestOptions)}, with the options of the engine.
   *
   * @deprecated use {@link #test(TestOptions)}
   */
  @Deprecated
  public TestResults test(io.entrain.training.TestOptions options, ProgressListener trials, TrainingListener listener) {
    return experiment().test(options, trials, listener);
  }

  /**
   * As {@link #test(TestOptions)}, with the options of the engine.
   *
   * @deprecated use {@link #test(TestOptions)}
   */
  @Deprecated
  public TestResults test(io.entrain.training.TestOptions options, ProgressListener trials) {
    return experiment().test(options, trials);
  }

  /** The trials of the last test, read from {@code test.h5}. */
  public TestTrials lastTest() {
    TestResults results = TestResultsFile.read(directory().resolve(TestResultsFile.NAME));
    return new TestTrials(results, 0);
  }

  /** Draws the last test for all tested neurons, and the learning curve, as PDF files. */
  public List<Path> plot() {
    return figures().draw(directory(), "pdf", null);
  }

  /**
   * Draws the last test for some of the tested neurons, and the learning curve.
   *
   * @param format pdf, svg or png
   * @param neurons neurons to draw, counted from 0
   * @return the files written
   */
  public List<Path> plot(String format, int... neurons) {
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

  /** The plastic weights in the newest checkpoint; the initial ones if there is none. */
  public Weights weights() {
    return learned().weights(new RestorePoint.Latest());
  }

  /** The plastic weights in a checkpoint: {@code latest}, {@code best}, or the number of its loop. */
  public Weights weights(String checkpoint) {
    return learned().weights(TrainOptions.checkpoint(checkpoint));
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
    return new NetworkAnalyser(experiment().directory(), progress).analyse(options, threads(neurons()));
  }

  /**
   * Writes the trained network as files for another simulator, with a Python script that runs a trial.
   *
   * @return the files; the first one is the script
   * @throws ConfigException if an option is invalid, or if the format has no such cells
   */
  public List<Path> export(ExportOptions options) {
    options.format().requireCells(parameter("cell_model"));
    Experiment read = Experiment.read(experiment().directory());
    Weights weights = learned().weights(read, options.restorePoint());
    ExportedNetwork network = ExportedNetwork.of(read, weights.synapses(), options.task(), options.trial());
    return NetworkExport.write(network, NeuronAttributes.read(directory(), neurons()), options.format(), options.folder(directory()));
  }

  /**
   * The covariance P of a neuron in the newest checkpoint; the initial one if there is none.
   *
   * @throws ConfigException if the network keeps a history of spike traces instead ({@code PCompute = small})
   */
  public Covariance covariance(int neuron) {
    return learned().covariance(neuron);
  }

  /**
   * The spike traces in the last updates of the weights of a neuron, from the newest checkpoint.
   *
   * @throws ConfigException if the network keeps covariances instead ({@code PCompute} is not {@code small})
   */
  public TraceHistory history(int neuron) {
    return learned().history(neuron);
  }

  private LearnedReader learned() {
    return new LearnedReader(experiment().directory(), progress::notice);
  }

  private InitReport initialise(io.entrain.initialisation.InitOptions options, ProgressListener listener) {
    InitReport report = experiment().init(options, listener);
    experiment.set(LocalExperiment.open(directory()));
    return report;
  }

  private LocalExperiment experiment() {
    return Objects.requireNonNull(experiment.get());
  }

  private int neurons() {
    return config().population().neurons();
  }

  private int threads(int neurons) {
    return threads == 0 ? NetworkTrainer.usefulThreads(neurons) : threads;
  }

  /** Such as {@code my-data: 4096 neurons, trained for 100 loops}. */
  @Override
  public String toString() {
    List<LearningCurve.Loop> loops = learningCurve().loops();
    String trained = loops.isEmpty() ? "not trained yet" : "trained for " + loops.getLast().number() + " loops";
    return directory() + ": " + neurons() + " neurons, " + trained;
  }
}
