package io.entrain.cluster.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cluster.memory.HeapBudget;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.JobProtocol;
import io.entrain.cluster.run.FailureKind;
import io.entrain.cluster.run.Job;
import io.entrain.files.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests what a node makes of processes that fail or hang. Shell commands take the place of a job. */
class JobProcessIT {
  private static final JobOrder ORDER =
      new JobOrder(
          7, "run", Path.of("net"), Job.Fit.of("session.h5"), 0, false, "n1",
          new JobHardware(1, 0, List.of(), false, HeapBudget.ofThisProcess(80, 0)));

  private final List<JobProtocol.Report> reports = new ArrayList<>();
  private final JobProcess job = new JobProcess(reports::add, Duration.ofMinutes(10));

  private JobProtocol.Ended follow(String script) throws IOException {
    return job.follow(ORDER, new ProcessBuilder("sh", "-c", script).start());
  }

  @Test
  void shouldKillAProcessThatIgnoresTheRequestToStop() throws IOException {
    job.stop("the run is cancelled", Duration.ZERO);
    assertThat(follow("while read -r line; do :; done")).isEqualTo(new JobProtocol.Ended(7, false, null));
  }

  @Test
  void shouldBlameTheNodeForAProcessThatWasKilledButNotForOneThatWasTerminated() throws IOException {
    assertThat(follow("kill -KILL $$").failure().kind()).isEqualTo(FailureKind.PROCESS_LOST);
    assertThat(follow("exit 1").failure().message()).startsWith("the process of the job on n1 has ended with exit code 1");
    assertThat(follow("kill -TERM $$").failure().kind()).isEqualTo(FailureKind.LOSS);
  }

  @Test
  void shouldKillAProcessWhoseHeartbeatsEnd() throws IOException {
    Process frozen = new ProcessBuilder("sh", "-c", "echo; kill -STOP $$").start();
    assertThat(new JobProcess(reports::add, JobProcess.HEARTBEAT).follow(ORDER, frozen).failure())
        .isEqualTo(new Failure(FailureKind.PROCESS_LOST, "the process of the job on n1 was killed, because it hung for 1 s", null));
  }

  @Test
  void shouldPassOnReportsAndIgnoreMessagesOfTheJvm() throws IOException {
    JobProtocol.Printed printed = new JobProtocol.Printed(7, "a line");
    JobProtocol.Ended ended = new JobProtocol.Ended(7, true, null);
    assertThat(follow("echo '[warning] of the JVM'; echo '%s'; echo '%s'".formatted(Json.exactText(printed), Json.exactText(ended))))
        .isEqualTo(ended);
    assertThat(reports).containsExactly(printed);
  }
}
