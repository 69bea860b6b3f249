package io.entrain.training;

import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.GuidanceConfig;
import io.entrain.config.PluginConfig;
import io.entrain.config.TaskOrder;
import io.entrain.input.TaskSequence;
import io.entrain.random.RandomStream;
import io.entrain.training.plugin.PluginLoader;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * The task that each loop trains, and its guidance. Both depend only on the number of the loop, so that a run can continue after any loop.
 *
 * @param order gives the task of a loop, from 0
 * @param guided the guided loops of each task
 */
public record TaskChoice(int tasks, IntUnaryOperator order, GuidanceConfig guided) {
  /** A network that was trained with no more guidance than this works without it. */
  private static final double WEAK_GUIDANCE = 0.1;

  /** Without guided loops. */
  public TaskChoice(int tasks, IntUnaryOperator order) {
    this(tasks, order, GuidanceConfig.NONE);
  }

  /** One of {@code tasks} tasks after the other. The first loop trains the second task. */
  public static TaskChoice inTurn(int tasks) {
    return new TaskChoice(tasks, loop -> loop % tasks);
  }

  /**
   * The choice that the parameters make between {@code tasks} tasks.
   *
   * @throws ConfigException if a plugin makes the choice, and cannot be loaded
   */
  public static TaskChoice of(ExperimentConfig config, int tasks, PluginLoader plugins) {
    IntUnaryOperator order = switch (config.dynamics().learning().taskOrder()) {
      case TaskOrder.BuiltIn.IN_TURN -> inTurn(tasks).order();
      case TaskOrder.BuiltIn.RANDOM -> {
        RandomStream random = RandomStream.of(config.seed(), "task-order");
        yield loop -> random.sequence(0, loop).nextIndex(tasks);
      }
      case TaskOrder.Custom(PluginConfig plugin) -> {
        TaskSequence sequence = plugins.load(TaskSequence.class, plugin, config, plugin);
        yield loop -> required(plugin, sequence.task(loop, tasks), loop, tasks);
      }
    };
    return new TaskChoice(tasks, order, config.dynamics().learning().guidance());
  }

  private static int required(PluginConfig plugin, int task, int loop, int tasks) {
    if (task < 0 || task >= tasks) {
      throw new ConfigException(
          "%s: plugin %s: chose condition %d for loop %d: must be 0 to %d, because conditions count from 0"
              .formatted(plugin.block(), plugin.plugin(), task, loop, tasks - 1));
    }
    return task;
  }

  /** Task of a loop, from 0. */
  int of(int loop) {
    return order.applyAsInt(loop);
  }

  /** Part of the target that neurons see in a loop; 0: none. */
  double guidance(int loop) {
    return guided.loops() == 0 ? 0 : guided.shareIn(loopsBefore(loop, of(loop), guided.loops()) + 1);
  }

  /** Warns if a run ends in a guided loop, or so soon after them that the network can hardly work without guidance. */
  Optional<String> guidanceWarning(int lastLoop) {
    int enough = guided.loops() + Math.ceilDiv(guided.loops(), 2);
    boolean tooShort =
        guidance(1) > WEAK_GUIDANCE
            && IntStream.range(0, tasks).map(task -> loopsBefore(lastLoop + 1, task, enough)).anyMatch(n -> n > 0 && n < enough);
    return tooShort
        ? Optional.of(
            "guided_loops = %d: training ends after loop %d, too early for a network that was guided; train at least %d loops%s"
                .formatted(guided.loops(), lastLoop, enough, tasks > 1 ? " of each condition" : ""))
        : Optional.empty();
  }

  /** Number of loops of a task before {@code loop}, but at most {@code limit}. */
  private int loopsBefore(int loop, int task, int limit) {
    return (int) IntStream.range(1, loop).filter(earlier -> of(earlier) == task).limit(limit).count();
  }
}
