package io.entrain.cluster.job;

import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.JobProtocol;
import io.entrain.cluster.run.FailureKind;
import io.entrain.files.Json;
import io.entrain.files.RunLock;
import io.entrain.job.OptionNames;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Entry point of a {@link JobProcess}. It runs one job after the other, and ends with the first one that throws. It ends at once when its
 * standard input does, that is, with its node. On SIGTERM, it saves a checkpoint first.
 */
public final class JobMain {
  /** A process that gets no order for this time returns its heap to the operating system. */
  private static final long MAX_SECONDS_WITH_HEAP = 2;

  private final PrintStream out = new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
  private final BlockingQueue<SupervisorClient> ordered = new LinkedBlockingQueue<>();
  /** Null between two jobs. */
  private volatile @Nullable SupervisorClient current;
  private volatile boolean terminated;

  private JobMain() {}

  public static void main(String[] args) throws InterruptedException {
    System.setProperty("java.awt.headless", "true");
    Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
    System.setOut(System.err);
    new JobMain().runAll();
  }

  private void runAll() throws InterruptedException {
    Thread.ofPlatform().daemon().name("entrain-job-heartbeat").start(() -> beat(out));
    Thread.ofPlatform().daemon().name("entrain-job-input").start(this::read);
    Thread jobs = Thread.currentThread();
    Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().name("entrain-job-shutdown").unstarted(() -> stopOnShutdown(jobs)));
    while (true) {
      SupervisorClient supervisor = ordered.poll(MAX_SECONDS_WITH_HEAP, TimeUnit.SECONDS);
      if (supervisor == null) {
        System.gc();
        supervisor = ordered.take();
      }
      run(supervisor);
    }
  }

  private void read() {
    try {
      new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines().forEach(this::receive);
    } finally {
      Runtime.getRuntime().halt(1);
    }
  }

  private void receive(String line) {
    SupervisorClient supervisor = current;
    if (line.startsWith(JobProcess.ORDER)) {
      JobOrder order = Json.readExact(line.substring(JobProcess.ORDER.length()), JobOrder.class);
      SupervisorClient next = new SupervisorClient(order, report -> out.println(Json.exactText(report)));
      current = next;
      ordered.add(next);
    } else if (supervisor != null) {
      supervisor.receive(Json.readExact(line, JobProtocol.Command.class));
    }
  }

  /** A process with GPUs runs only one job, because it would hold on to their memory. */
  private void run(SupervisorClient supervisor) {
    JobOrder order = supervisor.order();
    System.setProperty(RunLock.NODE_PROPERTY, order.node());
    reportUncaught(order, supervisor);
    boolean complete = JobStages.run(order, supervisor);
    current = null;
    boolean reusable = !terminated && order.hardware().gpus() == 0;
    if (reusable) {
      out.println(JobProcess.REUSABLE);
    }
    out.println(Json.exactText(new JobProtocol.Ended(order.attempt(), complete, null)));
    if (!reusable) {
      Runtime.getRuntime().halt(0);
    }
  }

  private void reportUncaught(JobOrder order, SupervisorClient supervisor) {
    // Prepared now, because there may be no memory for it later.
    String advice = order.hardware().heaps().jobAdvice(order.node(), 0);
    Failure shortage = new Failure(FailureKind.OUT_OF_MEMORY, Failure.outOfMemory(Runtime.getRuntime().maxMemory(), "", advice), null);
    byte[] outOfMemory = (Json.exactText(new JobProtocol.Ended(order.attempt(), false, shortage)) + "\n").getBytes(StandardCharsets.UTF_8);
    Thread.setDefaultUncaughtExceptionHandler((_, thrown) -> {
      try {
        if (thrown instanceof OutOfMemoryError || FailureKind.of(thrown) == FailureKind.OUT_OF_MEMORY) {
          out.write(outOfMemory, 0, outOfMemory.length);
        } else {
          // Some libraries fail while the JVM shuts down.
          boolean stopped = terminated || (supervisor.stopRequested() && isCancellation(thrown));
          out.println(Json.exactText(stopped ? new JobProtocol.Ended(order.attempt(), false, null) : failed(order, thrown)));
        }
      } finally {
        Runtime.getRuntime().halt(1);
      }
    });
  }

  /** Allocates nothing, because a task may fill the heap without ending the process. */
  private static void beat(PrintStream out) {
    while (true) {
      out.write('\n');
      LockSupport.parkNanos(JobProcess.HEARTBEAT.toNanos());
    }
  }

  /** Lets a signal stop a job as its supervisor would. The JVM then lives until the thread of the job halts it. */
  private void stopOnShutdown(Thread jobs) {
    terminated = true;
    SupervisorClient supervisor = current;
    if (supervisor == null) {
      return;
    }
    supervisor.receive(new JobProtocol.Stop("the process was terminated"));
    try {
      jobs.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private static JobProtocol.Ended failed(JobOrder order, Throwable thrown) {
    Failure failure = Failure.of(thrown);
    if (failure.kind() == FailureKind.DEFECT) {
      thrown.printStackTrace(System.err); // for the log of the node
    }
    return new JobProtocol.Ended(
        order.attempt(), false, failure.withMessage(OptionNames.spell(failure.message(), name -> "--" + name.replace('_', '-'))));
  }

  private static boolean isCancellation(Throwable thrown) {
    return thrown instanceof CancellationException || (thrown.getCause() != null && isCancellation(thrown.getCause()));
  }
}
