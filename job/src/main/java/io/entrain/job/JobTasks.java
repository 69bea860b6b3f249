package io.entrain.job;

import io.entrain.job.task.TaskKind;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;

/**
 * Independent pieces of work of a job, which a cluster hands out to its nodes one at a time. They are numbered from 0, in the same way in
 * all processes of the job. Methods are called by several threads at the same time.
 */
public interface JobTasks {
  default TaskKind kind() {
    return TaskKind.NETWORKS;
  }

  /** The folder with the data directories of networks, or with the description of other tasks. */
  Path folder();

  /** The name of each task. That of a network is the name of its data directory. */
  List<String> names();

  /** All tasks, in the order in which they should begin. */
  default List<Integer> order() {
    return IntStream.range(0, names().size()).boxed().toList();
  }

  /** The number of consecutive tasks that share work if one process runs them, as the seeds of a fold do. */
  default int groupSize() {
    return 1;
  }

  /** The number of tasks that this process can run at the same time. */
  int slots();

  /** The heap that a task is estimated to need; 0 if that is not known. */
  default long estimatedBytes(int task) {
    return 0;
  }

  /** Whether the result of a task is stored. */
  boolean isComplete(int task);

  /**
   * Runs a task, or continues it where any process has left it.
   *
   * @param concurrency the number of tasks that share the threads of this process
   * @throws CancellationException if it was interrupted
   * @throws OutOfMemoryError if it needs a larger heap
   */
  void run(int task, int concurrency);
}
