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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what a node makes of processes that fail or hang. Shell commands take the place of a job. */
class JobProcessIT {
  private static final JobOrder ORDER =
      new JobOrder(
          7, "run", Path.of("net"), Job.Fit.of("session.h5"), 0, false, "n1",
          new JobHardware(1, 0, List.of(), false, HeapBudget.ofThisProcess(80, 0)));

  private static final JobProtocol.Ended COMPLETE = new JobProtocol.Ended(7, true, null);
  /** Completes each order at once, and ignores commands. */
  private static final String REUSABLE = "while read -r word rest; do if [ $word = order ]; then echo reusable; echo '%s'; fi; done"
      .formatted(Json.exactText(COMPLETE));
  private static final KeptProcess.Use OF_ANNA = new KeptProcess.Use("anna", List.of("java"));

  private final List<JobProcess.Child> kept = new ArrayList<>();
  private final List<JobProtocol.Report> reports = new ArrayList<>();
  private final JobProcess job = new JobProcess(reports::add, Duration.ofMinutes(10));

  private JobProtocol.Ended follow(String script) throws IOException {
    return job.follow(ORDER, start(script), kept::add);
  }

  private static JobProcess.Child start(String script) throws IOException {
    return JobProcess.Child.start(new ProcessBuilder("sh", "-c", script));
  }

  @AfterEach
  void endKeptProcesses() {
    kept.forEach(child -> child.process().destroyForcibly());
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
    JobProcess.Child frozen = start("echo; kill -STOP $$");
    assertThat(new JobProcess(reports::add, JobProcess.HEARTBEAT).follow(ORDER, frozen, kept::add).failure())
        .isEqualTo(new Failure(FailureKind.PROCESS_LOST, "the process of the job on n1 was killed, because it hung for 1 s", null));
  }

  @Test
  void shouldPassOnReportsAndIgnoreMessagesOfTheJvm() throws IOException {
    JobProtocol.Printed printed = new JobProtocol.Printed(7, "a line");
    JobProtocol.Ended ended = new JobProtocol.Ended(7, true, null);
    assertThat(follow("echo '[warning] of the JVM'; echo '%s'; echo '%s'".formatted(Json.exactText(printed), Json.exactText(ended))))
        .isEqualTo(ended);
    assertThat(reports).containsExactly(printed);
    assertThat(kept).isEmpty();
  }

  @Test
  void shouldLeaveAProcessToTheNextJobAlthoughTheLastOneIsStoppedLate() throws IOException {
    assertThat(follow(REUSABLE)).isEqualTo(COMPLETE);
    job.stop("the node is released", Duration.ZERO);
    assertThat(new JobProcess(reports::add, Duration.ofMinutes(10)).follow(ORDER, kept.getFirst(), kept::add)).isEqualTo(COMPLETE);
    assertThat(kept).containsExactly(kept.getFirst(), kept.getFirst());
  }

  @Test
  void shouldEndTheProcessOfACancelledJob() throws IOException {
    job.setCancelled(true);
    JobProcess.Child child = start(REUSABLE);
    job.follow(ORDER, child, kept::add);
    assertThat(child.process().onExit()).succeedsWithin(Duration.ofMinutes(1));
    assertThat(kept).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"anna, java, true", "ben, java, false", "'', java, false", "anna, other-java, false"})
  void shouldGiveAKeptProcessOnlyToAJobOfTheSameOwnerAndCommand(String owner, String command, boolean reused) throws IOException {
    kept.add(start(REUSABLE));
    KeptProcess keeper = new KeptProcess(Duration.ofMinutes(10));
    keeper.keep(OF_ANNA, kept.getFirst());
    assertThat(keeper.take(new KeptProcess.Use(owner, List.of(command))).isPresent()).isEqualTo(reused);
    assertThat(keeper.take(OF_ANNA)).isEmpty();
    if (!reused) {
      assertThat(kept.getFirst().process().onExit()).succeedsWithin(Duration.ofMinutes(1));
    }
  }

  @Test
  void shouldEndAKeptProcessThatNoJobTakes() throws IOException {
    kept.add(start(REUSABLE));
    KeptProcess keeper = new KeptProcess(Duration.ZERO);
    keeper.keep(OF_ANNA, kept.getFirst());
    assertThat(kept.getFirst().process().onExit()).succeedsWithin(Duration.ofMinutes(1));
    assertThat(keeper.take(OF_ANNA)).isEmpty();
  }
}
