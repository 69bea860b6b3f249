package io.entrain.cluster.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cluster.placement.SimulatedDirectory;
import io.entrain.cluster.protocol.JobProtocol;
import io.entrain.cluster.run.RetryPolicy;
import io.entrain.job.task.TaskKind;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TaskQueueTest {
  private final JobWorker one = new JobWorker(1, SimulatedDirectory.member("n1"), Duration.ZERO, _ -> {});
  private final JobWorker other = new JobWorker(2, SimulatedDirectory.member("n2"), Duration.ZERO, _ -> {});

  private static TaskQueue sixTasks(int groupSize) {
    return new TaskQueue(
        new JobProtocol.Ready(1, TaskKind.NETWORKS, "", 6, List.of(0, 1, 2, 3, 4, 5), groupSize, 1), RetryPolicy.DEFAULT, _ -> {});
  }

  private Set<Integer> assign(TaskQueue queue, JobWorker worker, int slots) {
    worker.slots = slots;
    queue.assign(worker, List.of(one, other), 2, Duration.ZERO);
    return worker.tasks;
  }

  @Test
  void shouldLeaveTasksForANodeThatIsStillStarting() {
    assertThat(assign(sixTasks(1), one, 16)).containsExactly(0, 1, 2);
    assertThat(one.concurrency).isEqualTo(3);
  }

  @Test
  void shouldKeepTheSeedsOfAFoldOnOneNode() {
    TaskQueue queue = sixTasks(2);
    assertThat(assign(queue, one, 1)).containsExactly(0);
    assertThat(assign(queue, other, 1)).containsExactly(2);
    queue.onEnded(other, new JobProtocol.TaskEnded(2, 2, "", true, null), Duration.ZERO);
    assertThat(assign(queue, other, 1)).containsExactly(3);
  }
}
