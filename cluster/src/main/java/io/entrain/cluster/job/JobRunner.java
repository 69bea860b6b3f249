package io.entrain.cluster.job;

import io.entrain.cluster.run.Job;
import io.entrain.config.ConfigException;
import io.entrain.simulation.Backend;
import io.entrain.training.LoopView;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Runs jobs in this process. The commands provide it, because they print the results and draw the figures. */
@FunctionalInterface
public interface JobRunner {
  /** For a process that only trains. */
  JobRunner NONE = (job, _, _, _) -> {
    throw new ConfigException("this node cannot run '" + job.command() + "', because it was not started by 'entrain node'");
  };

  /**
   * Runs a job, and returns whether it is complete. If it is stopped, it may also throw a
   * {@link java.util.concurrent.CancellationException}.
   *
   * @param job its files are named by paths of this machine
   */
  boolean run(Job job, Path directory, Hardware hardware, Observer observer);

  /**
   * What a job may use.
   *
   * @param threads null: as many as are useful
   * @param gpus 0: as few as the network needs, or else processors; null: none
   * @param devices the GPUs of the node; null: it has none
   */
  record Hardware(@Nullable Integer threads, @Nullable Integer gpus, @Nullable Backend devices) {}

  /** Receives what happens in a job, and can stop it. Thread-safe. */
  interface Observer {
    void printed(String line);

    void trained(LoopView loop);

    boolean stopRequested();
  }
}
