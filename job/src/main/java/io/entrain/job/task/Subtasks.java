package io.entrain.job.task;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Independent tasks in the middle of a job. An implementation is a record with all that another process needs to know, and is listed in
 * {@link TaskCodec}. The same record always has the same results.
 *
 * @param <R> the result of a task, a record
 */
public interface Subtasks<R> {
  /** The time that one stage of a fit takes on one thread for each neuron of a typical session, within a factor of three. */
  double SESSION_SECONDS_PER_NEURON = 0.01;

  default TaskKind kind() {
    return TaskKind.SESSIONS;
  }

  /** The name of each task, for the log. */
  List<String> names();

  /** An estimate of the time that a task takes on one thread. */
  double seconds(int task);

  Class<R> resultType();

  /** Runs a task. Other threads may run others at the same time. */
  R run(int task, Worker worker);

  /** The numbers of the tasks, the longest one first. */
  default List<Integer> longestFirst() {
    return IntStream.range(0, names().size()).boxed().sorted(Comparator.comparingDouble(task -> -seconds(task))).toList();
  }
}
