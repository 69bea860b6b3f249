package io.entrain.training;

import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.engine.simulation.Backend;
import io.entrain.files.RunLock;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.experiment.CopiedNetwork;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.ExperimentFiles;
import io.entrain.training.initialisation.ExperimentInitializer;
import io.entrain.training.initialisation.InitOptions;
import io.entrain.training.initialisation.InitReport;
import io.entrain.training.initialisation.SharedInitialisation;
import io.entrain.training.initialisation.TargetDivision;
import io.entrain.training.metrics.TestResults;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Initialises, trains and tests the experiment in a data directory, in this process and without actors. All methods block until they are
 * finished. While one of them writes to the directory, no other program can.
 *
 * @param shards simulate the trials without learning of a network that does not fit into this process; null: it fits
 * @param division simulates some of these trials if it fits; null: there are no other processes
 */
public record LocalExperiment(
    ExperimentDirectory directory, Backend backend, @Nullable RemoteTrials shards, @Nullable TrialDivision division) {
  /** An experiment whose trials this process simulates alone. */
  public LocalExperiment(ExperimentDirectory directory, Backend backend) {
    this(directory, backend, null, null);
  }

  /**
   * Opens a data directory and reads its {@code entrain.conf}. If this file does not set a seed, a random one is chosen and saved in the
   * directory.
   *
   * @throws ConfigException if a parameter is invalid
   */
  public static LocalExperiment open(Path directory) {
    return open(directory, Backend.selected());
  }

  /** As {@link #open(Path)}, for certain hardware. */
  public static LocalExperiment open(Path directory, Backend backend) {
    return new LocalExperiment(ExperimentDirectory.open(directory), backend);
  }

  public ExperimentConfig config() {
    return directory.loaded().experiment();
  }

  /**
   * Generates the network, runs the initial pass, generates stimulus and targets, and writes everything to the data directory. To use a new
   * initialisation of a directory that already had one, open it again.
   *
   * @throws ConfigException if an option is invalid, or if the directory is in use by another command or program
   */
  public InitReport init(InitOptions options, ProgressListener progress) {
    return init(directory.path(), options, TargetDivision.NONE, progress, _ -> {});
  }

  /**
   * As {@link #init(InitOptions, ProgressListener)}, without opening the directory first: the parameters need to be valid only together
   * with the settings in {@code options}.
   *
   * @param otherFiles writes files that become valid together with the initialisation
   */
  public static InitReport init(
      Path directory, InitOptions options, TargetDivision division, ProgressListener progress, Consumer<ExperimentFiles> otherFiles) {
    ConfigException.requireAtLeast(1, "threads", options.threads());
    try (RunLock _ = RunLock.forCommand(directory, progress::warn)) {
      CopiedNetwork.refuseTask(directory, "init");
      ExperimentDirectory renewed = ExperimentDirectory.openForInitialisation(directory, options.settings());
      ExperimentConfig config = renewed.loaded().experiment();
      SharedInitialisation.requireNoCheckpoints(directory, config);
      InitReport report = new ExperimentInitializer(renewed, division, progress).run(options, otherFiles);
      new CheckpointStore(directory, config.digest()).deleteOrphanedFiles();
      return report;
    }
  }

  /**
   * Trains the network. Writes the learning curve and checkpoints to the data directory, and returns one summary per loop.
   *
   * @param threads number of threads; it does not change the results
   * @throws ConfigException if an option is invalid, or if the directory is in use by another command or program
   */
  public List<LoopSummary> train(TrainOptions options, int threads, TrainingListener listener) {
    return train(options, false, threads, listener);
  }

  /** As the other method. {@code until}: whether to train from the newest checkpoint, if there is one, up to the loop of the options. */
  public List<LoopSummary> train(TrainOptions options, boolean until, int threads, TrainingListener listener) {
    ConfigException.requireAtLeast(1, "threads", threads);
    CopiedNetwork.refuseTraining(directory.path(), config());
    directory.loaded().notes().forEach(listener::warn);
    try (RunLock _ = RunLock.forCommand(directory.path(), listener::warn)) {
      return new LocalTrainer(backend, directory.path(), Experiment.read(directory), directory.plugins(), listener)
          .train(options, until, threads);
    }
  }

  /**
   * Runs test trials and writes the results to {@code test.h5}.
   *
   * @param listener receives finished trials and warnings
   */
  public TestResults test(TestOptions options, ProgressListener progress, TrainingListener listener) {
    return test(options, directory.path(), () -> {}, progress, listener);
  }

  /** The same, but the files are written into this folder. {@code beforeWriting}: runs after the trials, when no file has changed yet. */
  public TestResults test(TestOptions options, Path folder, Runnable beforeWriting, ProgressListener progress, TrainingListener listener) {
    ConfigException.requireAtLeast(1, "trials", options.trials());
    ConfigException.requireAtLeast(1, "threads", options.threads());
    directory.loaded().notes().forEach(listener::warn);
    TestedNetwork network = TestedNetwork.open(this, options.restorePoint(), options.threads(), listener::warn);
    return new TestRunner(directory.path(), network, options, progress).run(folder, beforeWriting, listener);
  }

  /** As {@link #test(TestOptions, ProgressListener, TrainingListener)}, without a listener for trials and warnings. */
  public TestResults test(TestOptions options, ProgressListener progress) {
    return test(options, progress, new TrainingListener() {});
  }
}
