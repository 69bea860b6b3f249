package io.entrain.cluster.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.JobProtocol;
import io.entrain.cluster.run.FailureKind;
import io.entrain.cluster.run.Job;
import io.entrain.files.RunLock;
import io.entrain.job.JobTasks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TaskRunnerTest {
  private final List<JobProtocol.Report> reports = new ArrayList<>();

  @TempDir
  Path directory;

  private record OneTask(Path folder, List<String> names, int slots, Runnable work) implements JobTasks {
    @Override
    public boolean isComplete(int task) {
      return false;
    }

    @Override
    public void run(int task, int concurrency) {
      work.run();
    }
  }

  /** Runs a task, and returns the failure that is reported. The process must go on. */
  private Failure failure(Runnable work) {
    Job job = new Job.Sweep(List.of(), 1, 1, 2, null);
    JobOrder order = new JobOrder(1, "run", directory, job, 0, true, "a", new JobHardware(1, 0, List.of(), false, 0));
    SupervisorClient supervisor = new SupervisorClient(order, reports::add);
    TaskRunner runner = new TaskRunner(order, new OneTask(directory, List.of("net"), 1, work), supervisor);
    runner.start(new JobProtocol.RunTask(0, 1));
    runner.awaitEnd();
    assertThat(supervisor.stopRequested()).isFalse();
    JobProtocol.TaskEnded ended = (JobProtocol.TaskEnded) reports.getLast();
    assertThat(ended.complete()).isFalse();
    return Objects.requireNonNull(ended.failure());
  }

  @Test
  void shouldNotStartATaskWhoseNetworkIsLocked() throws IOException {
    try (RunLock _ = RunLock.forCommand(Files.createDirectory(directory.resolve("net")), _ -> {})) {
      assertThat(failure(() -> {}).kind()).isEqualTo(FailureKind.OCCUPIED);
    }
    assertThat(reports).hasSize(1);
  }
}
