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
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/**
 * Entry point of a {@link JobProcess}. It ends at once when its standard input does, that is, with its node. On SIGTERM, it saves a
 * checkpoint first.
 */
public final class JobMain {
  private JobMain() {}

  public static void main(String[] args) throws IOException {
    System.setProperty("java.awt.headless", "true");
    Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
    PrintStream out = new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
    System.setOut(System.err);
    BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    Thread.ofPlatform().daemon().name("entrain-job-heartbeat").start(() -> beat(out));
    String first = in.readLine();
    if (first == null) {
      return;
    }
    JobOrder order = Json.readExact(first, JobOrder.class);
    System.setProperty(RunLock.NODE_PROPERTY, order.node());
    SupervisorClient supervisor = new SupervisorClient(order, report -> out.println(Json.exactText(report)));
    Thread.ofPlatform().daemon().name("entrain-job-input").start(() -> {
      try {
        in.lines().forEach(line -> supervisor.receive(Json.readExact(line, JobProtocol.Command.class)));
      } finally {
        Runtime.getRuntime().halt(1);
      }
    });
    AtomicBoolean terminated = stopOnShutdown(supervisor);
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
          boolean stopped = terminated.get() || (supervisor.stopRequested() && isCancellation(thrown));
          out.println(Json.exactText(stopped ? new JobProtocol.Ended(order.attempt(), false, null) : failed(order, thrown)));
        }
      } finally {
        Runtime.getRuntime().halt(1);
      }
    });
    out.println(Json.exactText(new JobProtocol.Ended(order.attempt(), JobStages.run(order, supervisor), null)));
    Runtime.getRuntime().halt(0);
  }

  /** Allocates nothing, because a task may fill the heap without ending the process. */
  private static void beat(PrintStream out) {
    while (true) {
      out.write('\n');
      LockSupport.parkNanos(JobProcess.HEARTBEAT.toNanos());
    }
  }

  /** Lets a signal stop the job as its supervisor would. The JVM then lives until the calling thread halts it. Returns whether one came. */
  private static AtomicBoolean stopOnShutdown(SupervisorClient supervisor) {
    AtomicBoolean terminated = new AtomicBoolean();
    Thread job = Thread.currentThread();
    Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().name("entrain-job-shutdown").unstarted(() -> {
      terminated.set(true);
      supervisor.receive(new JobProtocol.Stop("the process was terminated"));
      try {
        job.join();
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    }));
    return terminated;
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
