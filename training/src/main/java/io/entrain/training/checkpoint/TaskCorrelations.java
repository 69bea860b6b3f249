package io.entrain.training.checkpoint;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * How well a network follows the targets of its tasks.
 *
 * @param last mean correlation over neurons in the last measured loop of each task; NaN if the task was not measured yet, or if no neuron
 *     has a correlation
 */
public record TaskCorrelations(List<Double> last) {
  public TaskCorrelations {
    last = List.copyOf(last);
  }

  /** Before the first measurement. */
  public static TaskCorrelations none(int tasks) {
    return new TaskCorrelations(Collections.nCopies(tasks, Double.NaN));
  }

  /** Of an experiment with one task. */
  public static TaskCorrelations single(double correlation) {
    return new TaskCorrelations(List.of(correlation));
  }

  /** After a loop in which {@code task} (from 0) was measured. */
  public TaskCorrelations with(int task, double correlation) {
    List<Double> changed = new ArrayList<>(last);
    changed.set(task, correlation);
    return new TaskCorrelations(changed);
  }

  public int tasks() {
    return last.size();
  }

  public double of(int task) {
    return last.get(task);
  }

  /** Mean over the tasks; NaN if one of them has no correlation. The best checkpoint is the one with the highest mean. */
  public double mean() {
    double sum = 0;
    for (double correlation : last) {
      sum += correlation;
    }
    return sum / last.size();
  }
}
