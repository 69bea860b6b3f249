package io.entrain.cluster.job;

import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.JobProtocol;
import io.entrain.cluster.run.FailureKind;
import io.entrain.files.Json;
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

/** Entry point of a {@link JobProcess}. It ends at once when its standard input does, that is, with its node. */
public final class JobMain {
  private JobMain() {}

  public static void main(String[] args) throws IOException {
    System.setProperty("java.awt.headless", "true");
    Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
    PrintStream out = new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
    System.setOut(System.err);
    BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    String first = in.readLine();
    if (first == null) {
      return;
    }
    JobOrder order = Json.readExact(first, JobOrder.class);
    SupervisorClient supervisor = new SupervisorClient(order, report -> out.println(Json.exactText(report)));
    Thread.ofPlatform().daemon().name("entrain-job-input").start(() -> {
      try {
        in.lines().forEach(line -> supervisor.receive(Json.readExact(line, JobProtocol.Command.class)));
      } finally {
        Runtime.getRuntime().halt(1);
      }
    });
    // Prepared now, because there may be no memory for it later.
    Failure shortage = new Failure(FailureKind.OUT_OF_MEMORY, Failure.outOfMemory(Runtime.getRuntime().maxMemory(), ""), null);
    byte[] outOfMemory = (Json.exactText(new JobProtocol.Ended(order.attempt(), false, shortage)) + "\n").getBytes(StandardCharsets.UTF_8);
    Thread.setDefaultUncaughtExceptionHandler((_, thrown) -> {
      try {
        if (thrown instanceof OutOfMemoryError || FailureKind.of(thrown) == FailureKind.OUT_OF_MEMORY) {
          out.write(outOfMemory, 0, outOfMemory.length);
        } else {
          out.println(Json.exactText(ended(order, thrown, supervisor.stopRequested())));
        }
      } finally {
        Runtime.getRuntime().halt(1);
      }
    });
    out.println(Json.exactText(new JobProtocol.Ended(order.attempt(), JobStages.run(order, supervisor), null)));
    Runtime.getRuntime().halt(0);
  }

  private static JobProtocol.Ended ended(JobOrder order, Throwable thrown, boolean stopRequested) {
    if (stopRequested && isCancellation(thrown)) {
      return new JobProtocol.Ended(order.attempt(), false, null);
    }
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
