package io.entrain.job.variant;

import io.entrain.config.ConfigException;
import io.entrain.config.loading.GivenSettings;
import io.entrain.files.DataFileException;
import io.entrain.result.provenance.NetworkReleases;
import io.entrain.training.TrainingListener;
import io.entrain.training.checkpoint.Checkpoint;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.metrics.TestResults;
import io.entrain.training.metrics.TestResultsFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * One network of a sweep and its data directory. After an interruption, call the same steps again: they skip what is already done.
 *
 * @param given the settings of this network
 * @param files writes the parameter file, and copies other files that the parameters name
 */
record SweptNetwork(Combination combination, Path directory, GivenSettings given, Runnable files) {
  private static final int MAX_TESTS = 3;
  /** Number of loops that it was trained for. */
  int trained() {
    return ExperimentDirectory.ifInitialised(directory).map(this::trained).orElse(0);
  }

  private int trained(ExperimentDirectory opened) {
    return new CheckpointStore(directory, opened.loaded().experiment().digest()).list().stream().mapToInt(Checkpoint::loop).findFirst()
        .orElse(0);
  }

  void initialise(SweepSteps steps) {
    if (!ExperimentDirectory.isInitialised(directory)) {
      files.run();
      steps.initialise(directory, given);
    }
  }

  /** Trains up to a loop, or until the listener wants to stop. */
  void train(SweepSteps steps, int loops, TrainingListener listener) {
    if (trained() < loops) {
      steps.train(directory, loops, listener);
    }
  }

  /** Tests the newest checkpoint. This is repeated if the test of another call has taken its place before it was read. */
  NetworkResult test(SweepSteps steps, int trials) {
    ExperimentDirectory opened = ExperimentDirectory.open(directory);
    Optional<TestResults> results = storedTest(opened, trials);
    for (int attempt = 0; results.isEmpty() && attempt < MAX_TESTS; attempt++) {
      NetworkReleases.addThisRelease(directory);
      steps.test(directory, trials);
      results = storedTest(opened, trials);
    }
    return NetworkResult.complete(
        combination, directory, results.orElseThrow(() -> new ConfigException(directory + ": other commands keep replacing its test")));
  }

  private Optional<TestResults> storedTest(ExperimentDirectory network, int trials) {
    try {
      return Optional.of(directory.resolve(TestResultsFile.NAME)).filter(Files::exists).map(TestResultsFile::read).filter(
          last -> last.trials() == trials && last.checkpointLoop() == trained(network)
              && last.parametersDigest().equals(network.loaded().experiment().digest()));
    } catch (DataFileException _) {
      return Optional.empty(); // it is written again
    }
  }

  /** Whether nothing is left to do. */
  boolean isComplete(int loops, int trials) {
    return ExperimentDirectory.ifInitialised(directory).filter(opened -> trained(opened) == loops)
        .flatMap(opened -> storedTest(opened, trials)).isPresent();
  }

  /**
   * Checks that the network was not trained for longer than the others will be.
   *
   * @throws ConfigException if it was
   */
  void requireAtMost(int loops) {
    int trained = trained();
    if (trained > loops) {
      throw new ConfigException(
          "loops = %d: %s was trained for %d loops already, and networks of a sweep must be comparable; train for at least as many, or"
              .formatted(loops, directory, trained)
              + " delete this directory");
    }
  }
}
