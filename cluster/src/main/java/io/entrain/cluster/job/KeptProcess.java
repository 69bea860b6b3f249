package io.entrain.cluster.job;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the process of the last job of a node for a while, so that the next one need not start Java and compile its code. A process only
 * ever runs the jobs of one owner. Thread-safe.
 */
final class KeptProcess {
  /** The further nodes of a divided job get the next one only after other jobs, or after its owner has looked at the result. */
  static final Duration MAX_IDLE_TIME = Duration.ofMinutes(5);

  private final Duration maxIdleTime;
  private @Nullable Idle idle;

  /** What a job must have in common with the one before it. {@code command}: the one that would start its process. */
  record Use(String owner, List<String> command) {}

  /** {@code taken} is completed once: by a job that takes the process, or by whatever ends it. */
  private record Idle(Use use, JobProcess.Child child, CompletableFuture<Boolean> taken) {}

  KeptProcess(Duration maxIdleTime) {
    this.maxIdleTime = maxIdleTime;
  }

  synchronized void keep(Use use, JobProcess.Child child) {
    end();
    CompletableFuture<Boolean> taken = new CompletableFuture<>();
    var _ = taken.completeOnTimeout(false, maxIdleTime.toMillis(), TimeUnit.MILLISECONDS).thenAccept(isTaken -> {
      if (!isTaken) {
        child.process().destroyForcibly();
      }
    });
    idle = new Idle(use, child, taken);
  }

  /** Hands out the process if it suits a job, and ends it otherwise. */
  synchronized Optional<JobProcess.Child> take(Use use) {
    Idle last = idle;
    boolean suits = last != null && last.use.equals(use) && last.child.process().isAlive() && last.taken.complete(true);
    end();
    return Optional.ofNullable(last).filter(_ -> suits).map(Idle::child);
  }

  /** Ends the process, if there is one. Does not block. */
  synchronized void end() {
    if (idle != null) {
      idle.taken.complete(false);
      idle = null;
    }
  }
}
