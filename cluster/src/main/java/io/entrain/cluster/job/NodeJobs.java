package io.entrain.cluster.job;

import io.entrain.cluster.memory.HeapLimit;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.JobProtocol;
import io.entrain.cluster.protocol.ShardProtocol;
import io.entrain.cluster.run.FailureKind;
import io.entrain.cluster.run.Job;
import io.entrain.cluster.run.RunRequest;
import io.entrain.cluster.security.ConfinedRoots;
import io.entrain.files.Directories;
import io.entrain.files.LockOwner;
import io.entrain.files.RunLock;
import io.entrain.result.provenance.SentDirectory;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes attempts to run jobs on this node. Thread-safe. */
public final class NodeJobs {
  private static final Logger LOG = LoggerFactory.getLogger(NodeJobs.class);
  /** In the folder of the jobs of a data directory. Its lock keeps an attempt waiting until the one before it has ended. */
  private static final String ATTEMPT_FOLDER = "attempt";
  private static final Duration MIN_HANG_TIME = Duration.ofSeconds(30);
  /** Messages between nodes have a maximum size. */
  private static final int MAX_LINE_LENGTH = 4000;

  private final ConfinedRoots roots;
  private final JobHardware hardware;
  private final Duration grace;
  private final JobLauncher launcher = JobLauncher.ofThisProcess();
  private final KeptProcess kept = new KeptProcess(KeptProcess.MAX_IDLE_TIME);

  /** {@code grace}: the time that a job has to finish its loop and save a checkpoint when it is stopped. */
  public NodeJobs(ConfinedRoots roots, JobHardware hardware, Duration grace) {
    this.roots = roots;
    this.hardware = hardware;
    this.grace = grace;
  }

  Duration grace() {
    return grace;
  }

  /** How long a process may stand still, as for a garbage collection. Slow machines and large heaps need a longer grace period, too. */
  Duration maxSilence() {
    return Collections.max(List.of(MIN_HANG_TIME, grace.dividedBy(2)));
  }

  /**
   * Runs a job until it ends or is stopped. Blocks.
   *
   * @param node name of this node
   * @param started called when no other attempt is left in the directory
   */
  JobProtocol.Ended run(ShardProtocol.StartJob start, String node, JobProcess process, Runnable started) {
    Path directory = Path.of(start.directory());
    try {
      Job resolved = JobInputs.resolve(start.job(), roots.recheck(directory), roots);
      JobOrder order = new JobOrder(start.attempt(), start.run(), directory, resolved, start.nodes(), start.joining(), node, hardware);
      ProcessBuilder builder = launcher.builder(order);
      Path folder = directory.resolve(RunRequest.JOB_FOLDER).resolve(ATTEMPT_FOLDER);
      Directories.create(folder);
      // A process that joins the job locks each of its tasks instead.
      try (RunLock _ = start.joining() ? null : RunLock.acquire(folder, LockOwner.here(node, Instant.now()), LOG::warn)) {
        started.run();
        JobProtocol.Ended ended = follow(order, builder, start.owner(), process);
        if (process.isCancelled() && (!start.joining() || resolved.hasTasks())) {
          TaskFiles.removeAll(directory);
        } else if (!start.joining() && !ended.complete() && !resolved.hasTasks()) {
          TaskFiles.removeTrials(directory);
        }
        return ended;
      }
    } catch (RuntimeException e) {
      Failure failure = Failure.of(e);
      if (!failure.kind().retried()) {
        LOG.warn("{} in {} cannot be started", start.job().command(), directory, e);
      }
      return new JobProtocol.Ended(start.attempt(), false, failure);
    }
  }

  private JobProtocol.Ended follow(JobOrder order, ProcessBuilder builder, String owner, JobProcess process) {
    KeptProcess.Use use = new KeptProcess.Use(owner, builder.command());
    try (HeapLimit _ = HeapLimit.open(hardware.heaps().besideJobBytes())) {
      Optional<JobProcess.Child> idle = kept.take(use);
      return process.follow(order, idle.isPresent() ? idle.get() : JobProcess.Child.start(builder), child -> kept.keep(use, child));
    } catch (IOException e) {
      return JobProcess.failed(order, FailureKind.DEFECT, "the process of the job cannot be started: " + e.getMessage());
    }
  }

  /** Ends the process that waits for another job, if there is one. Does not block. */
  public void endIdleProcess() {
    kept.end();
  }

  /** Paths in texts become relative to the root, or to the folder of their owner, so that they are also right after a fetch. */
  JobProtocol.Report forUsers(JobProtocol.Report report) {
    return switch (report) {
      case JobProtocol.Printed(int attempt, String line) -> new JobProtocol.Printed(attempt, forUsers(line));
      case JobProtocol.Ended(int attempt, boolean complete, Failure failure) when failure != null ->
          new JobProtocol.Ended(attempt, complete, failure.withMessage(forUsers(failure.message())));
      case JobProtocol.TaskEnded(int attempt, int task, String name, boolean complete, Failure failure) when failure != null ->
          new JobProtocol.TaskEnded(attempt, task, name, complete, failure.withMessage(forUsers(failure.message())));
      default -> report;
    };
  }

  private String forUsers(String text) {
    String relative =
        text.replaceAll(Pattern.quote(roots.roots().getFirst() + File.separator) + "(" + SentDirectory.PERSONAL + "[^/\\\\]+.)?", "");
    return relative.length() > MAX_LINE_LENGTH ? relative.substring(0, MAX_LINE_LENGTH) + " ..." : relative;
  }
}
