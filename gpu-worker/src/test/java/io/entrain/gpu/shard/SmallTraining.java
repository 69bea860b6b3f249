package io.entrain.gpu.shard;

import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.supervisor.ActorTrainer;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.engine.simulation.Backend;
import io.entrain.training.LocalExperiment;
import io.entrain.training.LoopSummary;
import io.entrain.training.TrainOptions;
import io.entrain.training.TrainingListener;
import io.entrain.training.checkpoint.RestorePoint;
import io.entrain.training.initialisation.InitOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Trains a network of 64 neurons as {@code entrain train} does. */
final class SmallTraining {
  private static final String PARAMETERS =
      """
      seed = 5, Ncells = %d, pree = 0.2, L = 6, synaptic_delay = 2 ms, penlambda = 0.5, sig = 0.2, guided_loops = 5
      train_duration = 40 ms, stim_on = 5 ms, stim_off = 10 ms, u0_skip_time = 10 ms
      """;

  private SmallTraining() {}

  /** Initialises a new data directory. */
  static Path init(Path directory) throws IOException {
    return init(directory, 64);
  }

  /** As the other method, with another number of neurons. */
  static Path init(Path directory, int neurons) throws IOException {
    Files.createDirectories(directory);
    Files.writeString(directory.resolve("entrain.conf"), PARAMETERS.formatted(neurons));
    LocalExperiment.open(directory).init(new InitOptions(0, null, 1), ProgressListener.NONE);
    return directory;
  }

  /** Trains on the hardware of a backend, with a checkpoint after each loop. Returns the digests of all loops. */
  static List<Long> train(Path directory, int loops, @Nullable RestorePoint from, Backend hardware, TrainingListener listener) {
    TrainOptions options = new TrainOptions(loops, 1, false, from, Duration.ofMinutes(5), 0);
    return ActorTrainer.train(directory, new RunOptions(options, 0), hardware, 1, 1, listener).stream().map(LoopSummary::digest).toList();
  }
}
