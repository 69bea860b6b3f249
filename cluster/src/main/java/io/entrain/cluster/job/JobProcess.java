package io.entrain.cluster.job;

import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.JobProtocol;
import io.entrain.cluster.run.FailureKind;
import io.entrain.files.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The child process of a node in which a job runs, so that a job that exhausts its heap or hangs harms nothing else. Messages are
 * lines of JSON on its standard input and output. It also prints an empty line as a heartbeat, and is killed if it falls silent, which
 * frees its locks for another process. An instance follows one job. Thread-safe.
 */
final class JobProcess {
  private static final Logger LOG = LoggerFactory.getLogger(JobProcess.class);

  /** Time between two heartbeats of the process. */
  static final Duration HEARTBEAT = Duration.ofSeconds(1);
  /** Begins the line of an order, so that a process can tell it from a late command of its last job. */
  static final String ORDER = "order ";
  /** A process prints this line before its last report if it can run another job. */
  static final String REUSABLE = "reusable";
  /** A process that is killed together with its node must not fail its run, so its end is reported only after this time. */
  private static final Duration NODE_SURVIVAL = Duration.ofSeconds(1);
  /** The exit code of a process that SIGKILL has ended, and those of other signals with which a machine or a batch system ends it. */
  private static final int KILLED = 137;
  private static final Set<Integer> TERMINATED = Set.of(129, 130, 140, 143);

  private final Consumer<JobProtocol.Report> reports;
  private final BlockingQueue<String> input = new LinkedBlockingQueue<>();
  private final Duration maxSilence;
  /** The heartbeats that were missed in a row. They are counted, because the clock also runs while the whole machine is suspended. */
  private final AtomicInteger missedHeartbeats = new AtomicInteger();
  private volatile boolean hung;
  private volatile boolean stopped;
  private volatile boolean cancelled;
  private boolean reusable;
  private final CompletableFuture<Void> overdue = new CompletableFuture<>();
  /** The process, as long as it belongs to this job. */
  private final AtomicReference<@Nullable Process> own = new AtomicReference<>();

  /** {@code errors}: the last lines of its standard error, once it has ended. */
  record Child(Process process, CompletableFuture<String> errors) {
    static Child start(ProcessBuilder builder) throws IOException {
      Process process = builder.start();
      preferForKilling(process);
      return new Child(process, CompletableFuture.supplyAsync(() -> lastErrors(process), Thread.ofVirtual()::start));
    }
  }

  /** {@code reports}: receives all but the last report of the process. */
  JobProcess(Consumer<JobProtocol.Report> reports, Duration maxSilence) {
    this.reports = reports;
    this.maxSilence = maxSilence;
  }

  void setCancelled(boolean isCancelled) {
    cancelled = isCancelled;
  }

  /** Whether the job is never continued. */
  boolean isCancelled() {
    return cancelled;
  }

  /** Sends a command, now or when the process has started. Does not block. */
  void send(JobProtocol.Command command) {
    input.add(Json.exactText(command));
  }

  /** Asks the job to stop, and kills the process if it has not ended after a time. This damages no file. Does not block. */
  void stop(String reason, Duration grace) {
    var _ = overdue.completeOnTimeout(null, grace.toMillis(), TimeUnit.MILLISECONDS);
    send(new JobProtocol.Stop(reason));
    stopped = true;
  }

  /**
   * Gives a process its order, and passes on its reports until the job has ended. The process has then ended, too, unless {@code keeper}
   * has got it for another job.
   */
  JobProtocol.Ended follow(JobOrder order, Child child, Consumer<Child> keeper) {
    Process process = child.process;
    own.set(process);
    var _ = overdue.thenRun(this::kill);
    Thread writer = Thread.ofPlatform().daemon().name("entrain-job-input").start(() -> write(order, process));
    Thread.ofVirtual().name("entrain-job-watch").start(this::killIfSilent);
    try {
      Optional<JobProtocol.Ended> ended = read(process);
      if (ended.isPresent() && reusable && !cancelled && own.compareAndSet(process, null)) {
        writer.interrupt();
        writer.join();
        keeper.accept(child);
        return ended.get();
      }
      if (reusable) {
        kill(); // it would wait for another order
      }
      int code = process.waitFor();
      ended.map(JobProtocol.Ended::failure).filter(failure -> !failure.kind().retried())
          .ifPresent(
              failure -> LOG
                  .warn("{} in {} has failed: {}\n{}", order.job().command(), order.directory(), failure.message(), child.errors.join()));
      return ended.orElseGet(() -> withoutReport(order, code, child.errors.join()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while a job ended", e);
    } finally {
      kill();
      writer.interrupt();
    }
  }

  private void kill() {
    Optional.ofNullable(own.getAndSet(null)).ifPresent(Process::destroyForcibly);
  }

  private void killIfSilent() {
    while (own.get() != null && !hung) {
      LockSupport.parkNanos(HEARTBEAT.toNanos());
      hung = HEARTBEAT.multipliedBy(missedHeartbeats.incrementAndGet()).compareTo(maxSilence) > 0;
    }
    kill();
  }

  /** If the machine runs out of memory, Linux then ends the job instead of the node. */
  private static void preferForKilling(Process process) {
    try {
      Files.writeString(Path.of("/proc", Long.toString(process.pid()), "oom_score_adj"), "1000", StandardOpenOption.WRITE);
    } catch (IOException e) {
      LOG.debug("the process of a job keeps the OOM score of the node", e);
    }
  }

  private void write(JobOrder order, Process process) {
    try {
      Writer out = process.outputWriter(StandardCharsets.UTF_8);
      for (String line = ORDER + Json.exactText(order); process.isAlive(); line = input.take()) {
        out.write(line + "\n");
        out.flush();
      }
    } catch (IOException | InterruptedException e) {
      LOG.debug("the process of a job has ended", e);
    }
  }

  /** Other lines than reports are messages of the JVM. */
  private Optional<JobProtocol.Ended> read(Process process) {
    try {
      BufferedReader in = process.inputReader(StandardCharsets.UTF_8);
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        missedHeartbeats.set(0);
        reusable |= line.equals(REUSABLE);
        if (line.isEmpty() || line.equals(REUSABLE)) {
          continue;
        }
        if (!line.startsWith("{") || !line.endsWith("}")) {
          LOG.info("the process of a job says: {}", line);
          continue;
        }
        JobProtocol.Report report = Json.readExact(line, JobProtocol.Report.class);
        if (report instanceof JobProtocol.Ended ended) {
          return Optional.of(ended);
        }
        reports.accept(report);
      }
    } catch (IOException e) {
      LOG.debug("the process of a job has ended", e);
    }
    return Optional.empty();
  }

  private static String lastErrors(Process process) {
    Deque<String> lines = new ArrayDeque<>();
    try (BufferedReader in = process.errorReader(StandardCharsets.UTF_8)) {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        lines.addLast(line);
        if (lines.size() > 100) {
          lines.removeFirst();
        }
      }
    } catch (IOException e) {
      LOG.debug("the process of a job has ended", e);
    }
    return String.join("\n", lines);
  }

  private JobProtocol.Ended withoutReport(JobOrder order, int code, String errors) {
    if (stopped) {
      return new JobProtocol.Ended(order.attempt(), false, null);
    }
    LockSupport.parkNanos(NODE_SURVIVAL.toNanos());
    LOG.warn("the process of {} in {} has ended with exit code {}\n{}", order.job().command(), order.directory(), code, errors);
    String process = "the process of the job on " + order.node();
    if (TERMINATED.contains(code)) {
      return failed(order, FailureKind.LOSS, process + " was terminated");
    }
    String how = code == KILLED
        ? " was killed, probably because its machine has run out of memory"
        : " has ended with exit code " + code + "; the log of that node says more";
    return failed(
        order, FailureKind.PROCESS_LOST, process + (hung ? " was killed, because it hung for " + maxSilence.toSeconds() + " s" : how));
  }

  static JobProtocol.Ended failed(JobOrder order, FailureKind kind, String message) {
    return new JobProtocol.Ended(order.attempt(), false, new Failure(kind, message, null));
  }
}
