package io.entrain.cluster.job;

import io.entrain.engine.parallel.ProgressListener;
import io.entrain.files.HeldResults;
import io.entrain.job.EmbedJob;
import io.entrain.job.FailedFitException;
import io.entrain.job.InitJob;
import io.entrain.job.JobContext;
import io.entrain.job.JobEvent;
import io.entrain.job.JobListener;
import io.entrain.job.OtherNodes;
import io.entrain.job.PerturbJob;
import io.entrain.job.ScreenJob;
import io.entrain.job.SubtaskWorker;
import io.entrain.job.TestJob;
import io.entrain.job.Warning;
import io.entrain.job.fit.CrossValidationJob;
import io.entrain.job.fit.DirectoryIdentity;
import io.entrain.job.fit.FitJob;
import io.entrain.job.fit.PerturbFoldsJob;
import io.entrain.job.learning.TrainTaskJob;
import io.entrain.job.sweep.SweepJob;
import io.entrain.request.CrossValidateRequest;
import io.entrain.request.EmbedRequest;
import io.entrain.request.FitRequest;
import io.entrain.request.InitRequest;
import io.entrain.request.PerturbRequest;
import io.entrain.request.Submittable;
import io.entrain.request.SweepRequest;
import io.entrain.request.TestRequest;
import io.entrain.request.TrainTaskRequest;
import io.entrain.training.LoopSummary;
import io.entrain.training.output.OutputCheck;
import java.nio.file.Path;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.CancellationException;

/** Runs a submitted job in this process, and stores its {@link JobResult}. */
final class JobStages {
  private final Path directory;
  private final JobOutput output;
  private final JobContext context;

  private JobStages(JobOrder order, SupervisorClient supervisor, JobOutput output) {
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
    Submittable request = order.job().in(order.directory());
    try (JobOutput output = ServiceLoader.load(JobOutput.Provider.class).findFirst()
        .map(provider -> provider.open(request, supervisor::print)).orElse(JobOutput.NONE);
        HeldResults held = output.heldResults()) {
      held.hold(
          request.directoryToMake().stream().map(made -> HeldResults.Name.of(made).ofCluster()).toList(),
          output::waiting, supervisor::stopRequested);
      Optional<JobResult> result = new JobStages(order, supervisor, output).run(request);
      result.ifPresent(complete -> {
        complete.write(order.directory(), order.run());
        FailedFitException.throwIfFailed(order.directory(), complete.warnings());
      });
      return result.isPresent();
    }
  }

  /** Returns the result; empty if the job was stopped. */
  private Optional<JobResult> run(Submittable request) {
    return switch (request) {
      case InitRequest init -> Optional.of(JobResult.Initialised.of(shown(InitJob.run(init, context))));
      case FitRequest fit -> JobResult.Fitted.of(shown(FitJob.run(fit, context)));
      case CrossValidateRequest all -> JobResult.CrossValidated.of(shown(CrossValidationJob.run(all, context)));
      case EmbedRequest embed -> JobResult.Embedded.of(shown(EmbedJob.run(embed, context)));
      case TrainTaskRequest task -> Optional.of(JobResult.TaskTrained.of(shown(TrainTaskJob.run(task, context))));
      case SweepRequest sweep -> JobResult.Swept.of(shown(SweepJob.run(sweep, context)));
      case TestRequest test -> Optional.of(JobResult.Tested.of(shown(TestJob.run(test, context))));
      case PerturbRequest perturb when DirectoryIdentity.of(directory) instanceof DirectoryIdentity.Study ->
          Optional.of(JobResult.Perturbed.of(shown(PerturbFoldsJob.run(perturb, context))));
      case PerturbRequest perturb when perturb.each -> Optional.of(JobResult.Perturbed.of(shown(ScreenJob.run(perturb, context))));
      case PerturbRequest perturb -> Optional.of(JobResult.Perturbed.of(shown(PerturbJob.run(perturb, context))));
    };
  }

  private <R> R shown(R result) {
    output.ended(result);
    return result;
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
    public HeldResults heldResults() {
      return output.heldResults();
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
