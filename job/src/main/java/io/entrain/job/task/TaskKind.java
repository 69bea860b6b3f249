package io.entrain.job.task;

/** What the tasks are that a cluster hands out for a job. */
public enum TaskKind {
  /** The networks of a cross-validation or a sweep. Any process of the job can collect their results. */
  NETWORKS,
  /** One stage for each session of a fit. The results are kept, so that another attempt does not repeat them. */
  SESSIONS,
  /** The parts of a batch of trials, or of the targets of a network. Another attempt repeats them all. */
  PARTS;

  /** Whether the tasks are only one step of the job, so that the process that has asked for them must collect their results. */
  public boolean isStep() {
    return this != NETWORKS;
  }
}
