package io.entrain.failure;

import io.entrain.engine.parallel.ProgressListener;
import io.entrain.training.LocalExperiment;
import io.entrain.training.LoopSummary;
import io.entrain.training.TrainOptions;
import io.entrain.training.TrainingListener;
import io.entrain.training.initialisation.InitOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Runs without a cluster and without failures. Tests with the same parameters and number of loops compare their results with the same run.
 */
final class References {
  private static final Path FOLDERS = Path.of("target", "references").toAbsolutePath();
  private static final ConcurrentMap<Key, Reference> TRAINED = new ConcurrentHashMap<>();

  private References() {}

  private record Key(String parameters, int loops) {}

  /**
   * A finished run.
   *
   * @param data its data directory, which must not be modified
   * @param digest digest of the weights after the last loop
   */
  record Reference(Path data, long digest) {}

  /** Returns the run with these parameters and this number of loops, and trains it first if no other test has. */
  static Reference trained(String parameters, int loops) {
    return TRAINED.computeIfAbsent(new Key(parameters, loops), References::train);
  }

  private static Reference train(Key key) {
    try {
      Path data = Files.createTempDirectory(Files.createDirectories(FOLDERS), "loops" + key.loops() + "-");
      Files.writeString(data.resolve("entrain.conf"), key.parameters());
      LocalExperiment experiment = LocalExperiment.open(data);
      experiment.init(new InitOptions(0, null, 1), ProgressListener.NONE);
      LoopSummary last = experiment.train(TrainOptions.ofLoops(key.loops()), 1, new TrainingListener() {}).getLast();
      return new Reference(data, last.digest());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
