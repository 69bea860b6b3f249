package io.entrain.perturbation;

import io.entrain.engine.linalg.BitSets;
import io.entrain.engine.linalg.Vectors;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * What a perturbation does to the mean rate of a group of neurons.
 *
 * @param name an area, or what the neurons have in common
 * @param rateHz without the perturbation, in the {@link TimeBins#measured} period, and on average over the tasks
 * @param changeHz the change of this rate, with the standard error over pairs of trials
 * @param zeroByConstruction whether no chain of synapses leads from the perturbation to any of the neurons
 * @param tasks the spikes of the group in each task
 * @param sessions the effect on its neurons in each session; empty unless the network has several
 */
public record GroupEffect(
    String name, Kind kind, int[] neurons, double rateHz, Estimate changeHz, boolean zeroByConstruction, List<GroupCounts> tasks,
    Map<String, GroupEffect> sessions) {
  /** Which neurons a group has. Verdicts are listed in this order. */
  public enum Kind {
    /** The perturbed neurons that are not hidden. */
    PERTURBED,
    /** All neurons on which the effect is measured. */
    OTHERS,
    /** Those of them that are in one area. */
    AREA,
    /** The perturbed hidden neurons. */
    HIDDEN
  }

  /**
   * Measures a group.
   *
   * @param sessions the units of each session
   * @param reached whether the perturbation can reach a neuron; only asked if no spike of the group has changed
   */
  static GroupEffect of(String name, Kind kind, int[] neurons, List<TrialPairs> tasks, Map<String, int[]> sessions, IntPredicate reached) {
    BitSet members = BitSets.of(Arrays.stream(neurons));
    Map<String, GroupEffect> bySession = new LinkedHashMap<>();
    sessions.forEach((session, units) -> {
      int[] own = Arrays.stream(units).filter(members::get).toArray();
      if (sessions.size() > 1 && own.length > 0) {
        bySession.put(session, of(name, kind, own, tasks, Map.of(), reached));
      }
    });
    List<GroupCounts> counts = tasks.stream().map(task -> task.counts(neurons)).toList();
    boolean unchanged = counts.stream().allMatch(task -> Arrays.deepEquals(task.alone(), task.changed()));
    return ofCounts(name, kind, neurons, unchanged && Arrays.stream(neurons).noneMatch(reached), counts, bySession);
  }

  private static GroupEffect ofCounts(
      String name, Kind kind, int[] neurons, boolean zeroByConstruction, List<GroupCounts> tasks, Map<String, GroupEffect> sessions) {
    TimeBins bins = tasks.getFirst().bins();
    int from = bins.begin(bins.measured());
    int to = bins.end(bins.measured());
    return new GroupEffect(
        name, kind, neurons, Vectors.mean(tasks, task -> task.aloneHz(from, to).mean()),
        Estimate.average(tasks.stream().map(task -> task.changeHz(from, to)).toList()), zeroByConstruction, tasks, sessions);
  }

  /** The same group with only the neurons of some of its parts, which must not overlap. */
  public GroupEffect only(List<GroupEffect> parts) {
    int[] counted = parts.stream().flatMapToInt(part -> Arrays.stream(part.neurons)).sorted().toArray();
    List<GroupCounts> sums = IntStream.range(0, tasks.size())
        .mapToObj(task -> parts.stream().map(part -> part.tasks.get(task)).reduce(GroupCounts::plus).orElseThrow()).toList();
    return ofCounts(name, kind, counted, parts.stream().allMatch(GroupEffect::zeroByConstruction), sums, Map.of());
  }

  /** Its name beside a verdict, which perturbed neurons get only if they are driven. */
  public String title() {
    return kind == Kind.AREA ? name : name.replace("perturbed", "driven");
  }

  /** A rate in each bin, on average over the tasks. */
  public List<Estimate> meanOverTasks(Function<GroupCounts, List<Estimate>> courseHz) {
    List<List<Estimate>> courses = tasks.stream().map(courseHz).toList();
    return IntStream.range(0, courses.getFirst().size())
        .mapToObj(bin -> Estimate.average(courses.stream().map(course -> course.get(bin)).toList())).toList();
  }
}
