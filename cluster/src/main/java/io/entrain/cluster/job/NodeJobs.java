package io.entrain.cluster.job;

import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.JobProtocol;
import io.entrain.cluster.run.Job;
import io.entrain.cluster.run.RunRequest;
import io.entrain.cluster.security.ConfinedRoots;
import io.entrain.files.Directories;
import io.entrain.files.LockOwner;
import io.entrain.files.RunLock;
import io.entrain.training.LoopView;
import java.io.File;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes attempts to run jobs on this node. Immutable. */
public final class NodeJobs {
  private static final Logger LOG = LoggerFactory.getLogger(NodeJobs.class);

  /** In the folder of the jobs of a data directory. Its lock keeps an attempt waiting until the one before it has ended. */
  private static final String ATTEMPT_FOLDER = "attempt";

  /** Messages between nodes have a maximum size. */
  private static final int MAX_LINE_LENGTH = 4000;

  private final ConfinedRoots roots;
  private final JobRunner runner;
  private final JobRunner.Hardware hardware;

  public NodeJobs(ConfinedRoots roots, JobRunner runner, JobRunner.Hardware hardware) {
    this.roots = roots;
    this.runner = runner;
    this.hardware = hardware;
  }

  /**
   * One attempt to run a job.
   *
   * @param node name of this node
   * @param started called when no other attempt is left in the directory
   * @param reports receives the output and the loops
   */
  record Attempt(int number, String node, Runnable started, Consumer<JobProtocol.Report> reports, BooleanSupplier stopRequested) {}

  /** Runs a job until it ends or is stopped. Blocks. */
  JobProtocol.Ended run(Job job, Path directory, Attempt attempt) {
    Relay relay = new Relay(attempt);
    try {
      Job resolved = JobInputs.resolve(job, roots.recheck(directory), roots);
      Path folder = directory.resolve(RunRequest.JOB_FOLDER).resolve(ATTEMPT_FOLDER);
      Directories.create(folder);
      try (RunLock _ = RunLock.acquire(folder, LockOwner.here(attempt.node(), Instant.now()), relay::printed)) {
        attempt.started().run();
        return new JobProtocol.Ended(attempt.number(), runner.run(resolved, directory, hardware, relay), null);
      }
    } catch (RuntimeException | Error e) {
      if (relay.stopRequested() && isCancellation(e)) {
        return new JobProtocol.Ended(attempt.number(), false, null);
      }
      Failure failure = Failure.of(e);
      if (!failure.kind().retried()) {
        LOG.warn("{} in {} has failed", job.command(), directory, e);
      }
      return new JobProtocol.Ended(attempt.number(), false, failure.withMessage(forUsers(failure.message())));
    }
  }

  private static boolean isCancellation(Throwable thrown) {
    return thrown instanceof CancellationException || (thrown.getCause() != null && isCancellation(thrown.getCause()));
  }

  /** Paths become relative to the root, so that they are also right after a fetch. */
  private String forUsers(String text) {
    String relative = text.replace(roots.roots().getFirst() + File.separator, "");
    return relative.length() > MAX_LINE_LENGTH ? relative.substring(0, MAX_LINE_LENGTH) + " ..." : relative;
  }

  private final class Relay implements JobRunner.Observer {
    private final Attempt attempt;

    Relay(Attempt attempt) {
      this.attempt = attempt;
    }

    @Override
    public void printed(String line) {
      attempt.reports().accept(new JobProtocol.Printed(attempt.number(), forUsers(line)));
    }

    @Override
    public void trained(LoopView loop) {
      attempt.reports().accept(new JobProtocol.Trained(attempt.number(), loop));
    }

    @Override
    public boolean stopRequested() {
      return attempt.stopRequested().getAsBoolean();
    }
  }
}
