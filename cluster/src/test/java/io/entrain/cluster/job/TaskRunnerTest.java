package io.entrain.cluster.job;

import static org.assertj.core.api.Assertions.assertThat;
import static picocli.CommandLine.populateCommand;

import io.entrain.cluster.memory.HeapBudget;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.JobProtocol;
import io.entrain.cluster.run.FailureKind;
import io.entrain.cluster.run.Job;
import io.entrain.files.RunLock;
import io.entrain.job.JobTasks;
import io.entrain.request.SweepRequest;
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

  private record OneTask(Path folder, List<String> names, int slots, long bytes, Runnable work) implements JobTasks {
    @Override
    public long estimatedBytes(int task) {
      return bytes;
    }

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
  private Failure failure(long estimatedBytes, Runnable work) {
    Job job = Job.of(populateCommand(new SweepRequest(), "net", "--seeds=1", "-n=1", "--ntrials=2"));
    JobOrder order =
        new JobOrder(1, "run", directory, job, 0, true, "a", new JobHardware(1, 0, List.of(), false, HeapBudget.ofThisProcess(80, 0)));
    SupervisorClient supervisor = new SupervisorClient(order, reports::add);
    TaskRunner runner = new TaskRunner(order, supervisor);
    runner.start(new OneTask(directory, List.of("net"), 1, estimatedBytes, work), new JobProtocol.RunTask(0, 1, ""));
    runner.awaitEnd();
    assertThat(supervisor.stopRequested()).isFalse();
    JobProtocol.TaskEnded ended = (JobProtocol.TaskEnded) reports.getLast();
    assertThat(ended.complete()).isFalse();
    return Objects.requireNonNull(ended.failure());
  }

  @Test
  void shouldNotStartATaskWhoseNetworkIsLocked() throws IOException {
    try (RunLock _ = RunLock.forCommand(Files.createDirectory(directory.resolve("net")), _ -> {})) {
      assertThat(failure(0, () -> {}).kind()).isEqualTo(FailureKind.OCCUPIED);
    }
    assertThat(reports).hasSize(1);
  }

  @Test
  void shouldNotStartATaskThatIsEstimatedToExceedTheHeap() {
    assertThat(failure(Runtime.getRuntime().maxMemory() + 1, () -> {}).kind()).isEqualTo(FailureKind.OUT_OF_MEMORY);
    assertThat(reports).hasSize(1);
  }

  @Test
  void shouldSurviveATaskThatRunsOutOfMemory() {
    Failure failure = failure(0, () -> {
      throw new OutOfMemoryError();
    });
    assertThat(failure.kind()).isEqualTo(FailureKind.OUT_OF_MEMORY);
    assertThat(failure.message()).startsWith("out of memory: the heap is limited to ");
  }
}
