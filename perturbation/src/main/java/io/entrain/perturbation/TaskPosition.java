package io.entrain.perturbation;

import io.entrain.engine.linalg.Vectors;
import io.entrain.perturbation.TimeBins.Period;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Where the activity of a task lies between this task and the nearest other one: 1 is where it is on average without a perturbation, 0
 * where that of the other task is. Numbers are NaN where the tasks do not differ.
 *
 * @param other the other task, from 0; -1: there is none from which this one differs
 * @param distanceHz for each bin, the root mean square over neurons of the difference of rates between both tasks
 * @param changed for each bin, the position with the perturbation
 * @param periods the same before, during and after the perturbation
 * @param nearerAlone share of trials without the perturbation that end nearer to any other task
 * @param nearerChanged the same with the perturbation
 */
public record TaskPosition(
    int other, double[] distanceHz, List<Estimate> changed, Map<Period, Estimate> periods, double nearerAlone, double nearerChanged) {
  /**
   * Finds the position of a task.
   *
   * @param tasks the activity of the neurons that count, in all tasks
   */
  static TaskPosition of(List<TaskAxis.Activity> tasks, int task) {
    TimeBins bins = tasks.get(task).pairs().bins();
    int[] neurons = tasks.get(task).neurons();
    Map<Integer, TaskAxis> axes = new TreeMap<>();
    IntStream.range(0, tasks.size()).filter(other -> other != task)
        .forEach(other -> axes.put(other, TaskAxis.between(tasks.get(other), tasks.get(task))));
    List<TaskAxis> atEnd = axes.values().stream().filter(axis -> axis.separates(bins.beginOfEnd(), bins.count())).toList();
    double nearerAlone = nearer(atEnd, bins, false);
    double nearerChanged = nearer(atEnd, bins, true);
    axes.values().removeIf(axis -> !axis.separates(0, bins.count()));
    if (axes.isEmpty()) {
      return new TaskPosition(
          -1, Vectors.of(bins.count(), _ -> Double.NaN), Collections.nCopies(bins.count(), Estimate.UNKNOWN),
          Period.each(_ -> Estimate.UNKNOWN), nearerAlone, nearerChanged);
    }
    Map.Entry<Integer, TaskAxis> nearest =
        Collections.min(axes.entrySet(), Comparator.comparingDouble(other -> other.getValue().squaredDistance(0, bins.count())));
    TaskAxis axis = nearest.getValue();
    Map<Period, Estimate> periods = Period.each(period -> axis.position(bins.begin(period), bins.end(period)));
    double[] distanceHz =
        Vectors.of(bins.count(), bin -> Math.sqrt(axis.squaredDistance(bin, bin + 1) / neurons.length) / bins.seconds(bin, bin + 1));
    List<Estimate> changed = IntStream.range(0, bins.count()).mapToObj(bin -> axis.position(bin, bin + 1)).toList();
    return new TaskPosition(nearest.getKey(), distanceHz, changed, periods, nearerAlone, nearerChanged);
  }

  /** The share of trials that are nearer to any of the other tasks at the end. */
  private static double nearer(List<TaskAxis> axes, TimeBins bins, boolean perturbed) {
    List<boolean[]> nearer = axes.stream().map(axis -> axis.nearerToFirst(perturbed, bins.beginOfEnd(), bins.count())).toList();
    return axes.isEmpty()
        ? Double.NaN
        : IntStream.range(0, nearer.getFirst().length).mapToDouble(trial -> nearer.stream().anyMatch(axis -> axis[trial]) ? 1 : 0).average()
            .orElse(Double.NaN);
  }

  /** The position in a part of the trial. */
  public Estimate in(Period period) {
    return Objects.requireNonNull(periods.get(period));
  }
}
