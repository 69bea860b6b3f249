package io.entrain.job;

import java.util.function.Consumer;

/** Stands in for the cluster around a process that joins a job, and then collects its results. {@code work}: what it does in between. */
public record JoiningProcess(Consumer<JobTasks> work) implements OtherNodes {
  public JobContext context() {
    return new JobContext(1, null, JobContext.Trainer.LOCAL, JobListener.NONE, 1, null, this);
  }

  @Override
  public boolean haveBegunJob() {
    return true;
  }

  @Override
  public void distribute(JobTasks tasks) {
    work.accept(tasks);
  }

  @Override
  public String memoryAdvice(long neededBytes) {
    return "raise job-heap";
  }
}
