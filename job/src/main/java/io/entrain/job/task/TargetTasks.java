package io.entrain.job.task;

import io.entrain.engine.parallel.Parallel;
import io.entrain.input.RateTargets;
import io.entrain.input.TargetCurrents;
import io.entrain.network.NeuronRange;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Converts the recorded rates of each range of neurons to target currents.
 *
 * @param conditions the number of tasks of the network
 * @param rows the number of targets of a neuron in each of them
 */
public record TargetTasks(RateTargets targets, int conditions, int rows, List<NeuronRange> ranges) implements Subtasks<TargetTasks.Result> {
  /** The time for one rate. */
  private static final double RATE_SECONDS = 1.5e-6;

  /** The time of a task. The last one leaves other nodes idle for about half as long. */
  private static final double TASK_SECONDS = 0.2;

  private static final int MAX_TASKS = 256;

  /** {@code currents}: for each neuron of a range, those of each condition. */
  public record Result(double[][][] currents) {}

  public static TargetTasks of(RateTargets targets, int conditions, int rows) {
    NeuronRange all = new NeuronRange(0, targets.transfers().length);
    int count = Math.clamp(Math.round(RATE_SECONDS * conditions * rows * all.size() / TASK_SECONDS), 2, MAX_TASKS);
    return new TargetTasks(targets, conditions, rows, all.split(count));
  }

  @Override
  public TaskKind kind() {
    return TaskKind.PARTS;
  }

  @Override
  public List<String> names() {
    return IntStream.rangeClosed(1, ranges.size()).mapToObj(part -> "part " + part + " of the targets").toList();
  }

  @Override
  public double seconds(int task) {
    return RATE_SECONDS * conditions * rows * ranges.get(task).size();
  }

  @Override
  public Class<Result> resultType() {
    return Result.class;
  }

  @Override
  public Result run(int task, Worker worker) {
    NeuronRange range = ranges.get(task);
    double[][][] currents = new double[range.size()][conditions][rows];
    Parallel.forEach(range.size(), i -> {
      for (int condition = 0; condition < conditions; condition++) {
        targets.draw(condition, range.from() + i, currents[i][condition]);
      }
    });
    return new Result(currents);
  }

  /** The targets of all neurons, from the results of all tasks. */
  public static TargetCurrents join(List<Result> results) {
    double[][][] currents = results.stream().map(Result::currents).flatMap(Arrays::stream).toArray(double[][][]::new);
    return (condition, neuron, rows) -> System.arraycopy(currents[neuron][condition], 0, rows, 0, rows.length);
  }
}
