package io.entrain.job;

import io.entrain.config.ExperimentConfig;
import io.entrain.engine.parallel.Parallel;
import io.entrain.engine.simulation.Backend;
import io.entrain.training.LocalExperiment;
import io.entrain.training.LoopSummary;
import io.entrain.training.NetworkTrainer;
import io.entrain.training.TrainingListener;
import io.entrain.training.experiment.ExperimentDirectory;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * How a job runs. None of this changes its result.
 *
 * @param threads null: one for each processor, or fewer for a small network
 * @param gpus number of GPUs; 0: as few as the network needs, or processors if those are faster or needed; null: the default hardware
 * @param jobs number of jobs that run side by side on these threads
 * @param devices the GPUs among which {@code gpus} chooses, as many as this backend uses; null: all of this machine
 * @param otherNodes those of a cluster that can take a part of the job
 */
public record JobContext(
    @Nullable Integer threads, @Nullable Integer gpus, Trainer trainer, JobListener listener, int jobs, @Nullable Backend devices,
    OtherNodes otherNodes) {
  /** For a job that has the threads to itself. */
  public JobContext(@Nullable Integer threads, @Nullable Integer gpus, Trainer trainer, JobListener listener) {
    this(threads, gpus, trainer, listener, 1, null, OtherNodes.NONE);
  }

  /** Trains a network and returns a summary of each loop. It calls the listener on the calling thread. */
  @FunctionalInterface
  public interface Trainer {
    /** Trains without actors. */
    Trainer LOCAL = (request, backend, threads, listener) -> LocalExperiment.open(request.directory(), backend)
        .train(request.options(), request.until(), threads, listener);

    List<LoopSummary> train(TrainJob.Request request, Backend backend, int threads, TrainingListener listener);
  }

  /** For the default hardware, without actors. */
  public static JobContext local(@Nullable Integer threads, JobListener listener) {
    return new JobContext(threads, null, Trainer.LOCAL, listener);
  }

  /** The same with another listener. */
  public JobContext with(JobListener other) {
    return new JobContext(threads, gpus, trainer, other, jobs, devices, otherNodes);
  }

  /** The same with other GPUs to choose from; null: all of this machine. */
  public JobContext restrictedTo(@Nullable Backend others) {
    return new JobContext(threads, gpus, trainer, listener, jobs, others, otherNodes);
  }

  /** Whether a number of GPUs was given, so that processors must not be chosen instead. */
  public boolean insistsOnGpus() {
    return gpus != null && gpus > 0;
  }

  /** This context with another number of threads. */
  public JobContext withThreads(int count) {
    return new JobContext(count, gpus, trainer, listener, jobs, devices, otherNodes);
  }

  /** The context of each of this number of jobs that run side by side. */
  public JobContext sharedBy(int number) {
    return new JobContext(threads, gpus, trainer, listener, jobs * number, devices, otherNodes);
  }

  /** A data directory whose trials run on this hardware, and on other nodes if there are any. */
  LocalExperiment experiment(ExperimentDirectory directory, Backend hardware) {
    if (!otherNodes.isCluster()) {
      return new LocalExperiment(directory, hardware);
    }
    boolean fitsDevice = !insistsOnGpus() || hardware.unsupported(Workload.of(directory, 1, this).network(), 1).isEmpty();
    return new LocalExperiment(directory, hardware, otherNodes.shardsFor(directory.path(), fitsDevice), DividedWork.ofTrials(otherNodes));
  }

  /**
   * Runs trials of a network in this process, on the hardware that suits them. If a GPU fails, the work may be done again on processors.
   *
   * @param trials the number of trials of each task
   */
  public <T> T onHardware(ExperimentDirectory directory, int trials, Function<LocalExperiment, T> work) {
    return HardwareChoice
        .run(HardwareChoice.backend(this, directory, trials), backend -> work.apply(new LocalExperiment(directory, backend)), this);
  }

  /** Runs a job. All of its parallel work shares one executor with these threads, also that of the jobs that are its steps. */
  public <T> T run(Function<Reporter, T> job) {
    Reporter reporter = new Reporter(this);
    try {
      return Parallel.withThreads(parallelism(), () -> job.apply(reporter));
    } finally {
      reporter.release();
    }
  }

  /** Number of threads for independent pieces of work. */
  public int parallelism() {
    return threads == null ? Runtime.getRuntime().availableProcessors() : threads;
  }

  /** Number of threads that simulate a network in lockstep. Warns if they will be very slow. */
  public int threadsFor(ExperimentConfig config) {
    SlowProcessor.warning().ifPresent(warning -> listener.warn(new Warning(Warning.Kind.RUN, warning)));
    return threads != null && jobs == 1 ? threads : Math.clamp(parallelism() / jobs, 1, NetworkTrainer.usefulThreads(config));
  }
}
