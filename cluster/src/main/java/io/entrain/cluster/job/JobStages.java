package io.entrain.cluster.job;

import io.entrain.checkpoint.RestorePoint;
import io.entrain.cluster.run.Job;
import io.entrain.config.ConfigException;
import io.entrain.config.loading.GivenSettings;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.job.FailedFitException;
import io.entrain.job.InitJob;
import io.entrain.job.JobContext;
import io.entrain.job.JobEvent;
import io.entrain.job.JobListener;
import io.entrain.job.NeuronList;
import io.entrain.job.OtherNodes;
import io.entrain.job.PerturbJob;
import io.entrain.job.SubtaskWorker;
import io.entrain.job.TestJob;
import io.entrain.job.Warning;
import io.entrain.job.fit.CrossValidationJob;
import io.entrain.job.fit.DirectoryIdentity;
import io.entrain.job.fit.FitJob;
import io.entrain.job.fit.PerturbFoldsJob;
import io.entrain.job.sweep.SweepJob;
import io.entrain.metrics.SpikeFormat;
import io.entrain.output.OutputCheck;
import io.entrain.parallel.ProgressListener;
import io.entrain.perturbation.PerturbationChoice.Change;
import io.entrain.perturbation.PerturbationOptions;
import io.entrain.provenance.InitSources;
import io.entrain.sweep.SweptParameter;
import io.entrain.training.LoopSummary;
import io.entrain.training.TestOptions;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/** Runs a submitted job in this process, and stores its {@link JobResult}. */
final class JobStages {
  private final JobOrder order;
  private final Path directory;
  private final JobOutput output;
  private final JobContext context;

  private JobStages(JobOrder order, SupervisorClient supervisor, JobOutput output) {
    this.order = order;
    this.output = output;
    directory = order.directory();
    context = order.hardware().context(supervisor, supervisor, new Listener(output, supervisor, order.job().hasTasks()));
  }

  /** Returns whether the job is complete. If it is stopped, it may also throw a {@link java.util.concurrent.CancellationException}. */
  static boolean run(JobOrder order, SupervisorClient supervisor) {
    if (order.joining() && !order.job().hasTasks()) {
      JobContext context = order.hardware().context(JobContext.Trainer.LOCAL, OtherNodes.NONE, JobListener.NONE);
      supervisor.work(new SubtaskWorker(context, new SubtaskListener(supervisor)));
      return false;
    }
    try (JobOutput output = ServiceLoader.load(JobOutput.Provider.class).findFirst()
        .map(provider -> provider.open(order.job(), order.directory(), supervisor::print)).orElse(JobOutput.NONE)) {
      Optional<JobResult> result = new JobStages(order, supervisor, output).run();
      result.ifPresent(complete -> {
        complete.write(order.directory(), order.run());
        FailedFitException.throwIfFailed(order.directory(), complete.warnings());
      });
      return result.isPresent();
    }
  }

  /** Returns the result; empty if the job was stopped. */
  private Optional<JobResult> run() {
    return switch (order.job()) {
      case Job.Init init -> Optional.of(JobResult.Initialised.of(shown(InitJob.run(request(init), context))));
      case Job.Fit fit ->
          JobResult.Fitted.of(shown(FitJob.run(new FitJob.Request(directory, Path.of(fit.recording()), fit.spec()), context)));
      case Job.CrossValidate all -> JobResult.CrossValidated.of(shown(CrossValidationJob.run(request(all), context)));
      case Job.Sweep sweep -> JobResult.Swept.of(shown(SweepJob.run(request(sweep), context)));
      case Job.Test test -> Optional.of(JobResult.Tested.of(shown(TestJob.run(request(test), context))));
      case Job.Perturb perturb when DirectoryIdentity.of(directory) instanceof DirectoryIdentity.Study ->
          Optional.of(JobResult.Perturbed.of(shown(PerturbFoldsJob.run(request(perturb), context))));
      case Job.Perturb perturb -> Optional.of(JobResult.Perturbed.of(shown(PerturbJob.run(request(perturb), context))));
    };
  }

  private <R> R shown(R result) {
    output.ended(result);
    return result;
  }

  private InitJob.Request request(Job.Init init) {
    Inputs inputs = Inputs.parse(Objects.requireNonNullElse(init.inputs(), InitJob.DEFAULT_INPUTS));
    return new InitJob.Request(directory, InitSources.ofLines(init.sources()), new GivenSettings("--set", init.set()), inputs, init.binS());
  }

  private CrossValidationJob.Request request(Job.CrossValidate all) {
    return new CrossValidationJob.Request(directory, Path.of(all.recording()), all.spec(), all.seeds());
  }

  private SweepJob.Request request(Job.Sweep sweep) {
    return new SweepJob.Request(
        directory, SweptParameter.ofOptions(sweep.set(), sweep.seeds()), Objects.requireNonNullElse(sweep.loops(), SweepJob.DEFAULT_LOOPS),
        Objects.requireNonNullElse(sweep.trials(), SweepJob.DEFAULT_TRIALS), null, false);
  }

  private TestJob.Request request(Job.Test test) {
    String spikes = test.spikes();
    SpikeFormat format = test.spikesFormat() == null ? SpikeFormat.SONATA : SpikeFormat.parse(test.spikesFormat());
    return new TestJob.Request(
        directory, Objects.requireNonNullElse(test.trials(), TestJob.DEFAULT_TRIALS),
        test.neurons() == null ? null : NeuronList.parse("--neurons: ", test.neurons()), checkpoint(test.restore()),
        spikes == null ? null : new TestOptions.SpikeOutput(spikes.equals("all") ? null : NeuronList.parse("--spikes: ", spikes), format));
  }

  private PerturbJob.Request request(Job.Perturb perturb) {
    return new PerturbJob.Request(
        directory, Change.ofOption(perturb.change()), perturb.from(), perturb.to(),
        path(perturb.perturbations()),
        Objects.requireNonNullElse(perturb.trials(), PerturbationOptions.TRIALS), perturb.controls(), checkpoint(perturb.restore()),
        perturb.spikes() == null ? null : SpikeFormat.SONATA, path(perturb.recording()));
  }

  private static @Nullable Path path(@Nullable String file) {
    return file == null ? null : Path.of(file);
  }

  private static @Nullable RestorePoint checkpoint(@Nullable String text) {
    return text == null
        ? null
        : RestorePoint.parse(text)
            .orElseThrow(() -> new ConfigException("--restore: '" + text + "' must be the number of a loop, 'best' or 'latest'"));
  }

  /** Follows the subtasks of a process that works for the first one. */
  private record SubtaskListener(SupervisorClient supervisor) implements ProgressListener {
    @Override
    public void advanced(String phase, long done, long total) {
      if (supervisor.stopRequested()) {
        throw new CancellationException("cancelled during this step: " + phase);
      }
      supervisor.reportStep();
    }

    @Override
    public void warn(String message) {
      supervisor.print(message);
    }
  }

  /**
   * Passes all but single trials to the output, and stops the job when the cluster asks for it. The progress of tasks is reported by the
   * supervisor instead, because a process sees only its own.
   */
  private record Listener(JobOutput output, SupervisorClient supervisor, boolean hasTasks) implements JobListener {
    @Override
    public void advanced(String phase, long done, long total) {
      if (done > 0) {
        supervisor.reportStep();
      }
      if (!hasTasks) {
        supervisor.reportStage(phase);
        output.advanced(phase, done, total);
      }
    }

    @Override
    public void warn(Warning warning) {
      output.warn(warning);
    }

    @Override
    public void report(JobEvent event) {
      output.report(event);
    }

    @Override
    public OutputCheck outputs() {
      return output.outputs();
    }

    @Override
    public void loopCompleted(LoopSummary summary) {
      output.loopCompleted(summary);
    }

    @Override
    public void stoppedEarly(String why) {
      output.stoppedEarly(why);
    }

    @Override
    public boolean cancelRequested() {
      return supervisor.stopRequested();
    }
  }
}
