package io.entrain.cluster.protocol;

/**
 * How far a job is, as its leading node has seen it.
 *
 * @param stage what the job does at the moment; empty: nothing
 * @param tasks the number of fits of a cross-validation, or of networks of a sweep; 0: it has none, or they are not known yet
 */
public record JobProgress(String stage, int tasksDone, int tasks) {
  /** Of a training, and of a job that has not begun. */
  public static final JobProgress NONE = new JobProgress("", 0, 0);

  /** The same in another stage. */
  public JobProgress withStage(String other) {
    return new JobProgress(other, tasksDone, tasks);
  }
}
