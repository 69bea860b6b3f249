package io.entrain.cluster.supervisor;

import io.entrain.cluster.run.RetryBudget;
import io.entrain.cluster.run.RetryPolicy;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/** Counts the failures of a job since it last got further than ever before. Not thread-safe. */
final class JobRetries {
  private final SupervisedRun run;
  private final RetryPolicy policy;
  /** The stages that the job has reached, the networks that shards have trained, and the checkpoints that were saved. */
  private final Set<String> milestones = new HashSet<>();
  private RetryBudget budget;

  JobRetries(SupervisedRun run, RetryPolicy policy) {
    this.run = run;
    this.policy = policy;
    budget = new RetryBudget(policy, 0, 0, 0);
  }

  RetryPolicy policy() {
    return policy;
  }

  /** Continues with the failures that an earlier supervisor has recorded. */
  void restore() {
    budget = RetryBudget.after(run.record(), policy, 0);
  }

  /** The first stage is no progress, because every attempt reaches it. */
  void reached(String milestone) {
    if (milestones.add(milestone) && milestones.size() > 1) {
      progressed();
    }
  }

  /** A network of the job has saved a checkpoint. Returns whether this is progress, which it is only the first time. */
  boolean saved(String directory, int loop) {
    boolean isNew = milestones.add(directory + ": loop " + loop);
    if (isNew) {
      progressed();
    }
    return isNew;
  }

  void progressed() {
    run.update(run.record().afterProgress());
    budget.progressed();
  }

  /** Records a failure, and decides what follows. {@code now}: time of a monotonic clock. */
  RetryBudget.Decision failed(Duration now) {
    return budget.next(now, run.record().progress().completedLoop());
  }
}
