package io.entrain.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cluster.placement.TaskQueue.Run;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class TaskQueueTest {
  /** Six tasks on two nodes, of which n1 is ready. */
  private static TaskQueue queue(int groupSize, int slots) {
    TaskQueue queue = new TaskQueue(List.of(0, 1, 2, 3, 4, 5), groupSize);
    queue.plan(2);
    queue.offer("n1");
    queue.offer("n2");
    queue.ready("n1", slots);
    return queue;
  }

  @Test
  void shouldLeaveTasksForANodeThatIsStillStarting() {
    assertThat(queue(1, 16).dispatch(Duration.ZERO)).containsExactly(new Run("n1", 0, 3), new Run("n1", 1, 3), new Run("n1", 2, 3));
  }

  @Test
  void shouldKeepTheSeedsOfAFoldOnOneNode() {
    TaskQueue queue = queue(2, 1);
    queue.ready("n2", 1);
    assertThat(queue.dispatch(Duration.ZERO)).containsExactly(new Run("n1", 0, 1), new Run("n2", 2, 1));
    queue.finish("n2", 2);
    assertThat(queue.dispatch(Duration.ZERO)).containsExactly(new Run("n2", 3, 1));
  }

  @Test
  void shouldKeepTheCollectorAndNotWaitForANodeThatIsStillStarting() {
    TaskQueue queue = new TaskQueue(List.of(1, 0), 1, "n1");
    queue.plan(2);
    queue.offer("n1");
    queue.offer("n2");
    queue.ready("n1", 1);
    assertThat(queue.dispatch(Duration.ZERO)).containsExactly(new Run("n1", 1, 1));
    queue.finish("n1", 1);
    assertThat(queue.dispatch(Duration.ZERO)).containsExactly(new Run("n1", 0, 1), new TaskQueue.Dismiss("n2"));
    queue.finish("n1", 0);
    assertThat(queue.dispatch(Duration.ZERO)).containsExactly(new TaskQueue.Collect("n1"));
  }
}
