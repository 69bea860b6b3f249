package io.entrain.training;

import io.entrain.engine.parallel.ProgressListener;
import io.entrain.recordings.TargetSource;
import io.entrain.training.checkpoint.RestorePoint;
import io.entrain.training.initialisation.InitOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A network that is small enough to train within a second, in a given directory. */
public final class SmallExperiment {
  static final String PARAMETERS =
      """
      seed = 11
      Ncells = 100
      pree = 0.2
      L = 8
      train_duration = 200 ms
      stim_on = 30 ms
      stim_off = 40 ms
      u0_skip_time = 50 ms
      penlambda = 0.5
      """;

  private final Path directory;

  public SmallExperiment(Path directory, String more) throws IOException {
    this.directory = directory;
    Files.createDirectories(directory);
    Files.writeString(directory.resolve("entrain.conf"), PARAMETERS + more);
  }

  public SmallExperiment init() {
    return init(null);
  }

  public SmallExperiment init(TargetSource targets) {
    LocalExperiment.open(directory).init(new InitOptions(0, targets, 2), ProgressListener.NONE);
    return this;
  }

  public List<LoopSummary> train(int loops, RestorePoint from, int threads) {
    return train(loops, from, threads, new TrainingListener() {});
  }

  public List<LoopSummary> train(int loops, RestorePoint from, int threads, TrainingListener listener) {
    return LocalExperiment.open(directory).train(TrainOptions.ofLoops(loops).from(from), threads, listener);
  }

  public static List<Long> digests(List<LoopSummary> loops) {
    List<Long> digests = new ArrayList<>();
    loops.forEach(loop -> digests.add(loop.digest()));
    return digests;
  }

  public Path file(String name) {
    return directory.resolve(name);
  }
}
