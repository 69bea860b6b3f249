package io.entrain.perturbation;

import io.entrain.linalg.BitSets;
import io.entrain.metrics.RecordedUnits;
import io.entrain.perturbation.PerturbationChoice.Change;
import io.entrain.perturbation.TaskEffects.Members;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * What a perturbation does to the mean rate of a group of neurons while it lasts, on average over the tasks.
 *
 * @param name an area, or what the neurons have in common
 * @param rateHz without the perturbation
 * @param changeHz with the standard error over pairs of trials; NaN if the perturbation lies outside of the training period
 * @param aloneHz the rate in each bin without the perturbation
 * @param changedHz the same with it
 * @param sessions the effect on its neurons in each session; empty unless the network has several
 */
public record GroupEffect(
    String name, int[] neurons, double rateHz, Estimate changeHz, List<Estimate> aloneHz, List<Estimate> changedHz,
    Map<String, GroupEffect> sessions) {
  /** The effects on the driven units, on the other units of each area or of the only one, and on the driven hidden neurons. */
  static List<GroupEffect> of(
      PlannedPerturbation perturbation, List<Members> groups, List<TrialPairs> tasks, Map<String, int[]> sessions, RecordedUnits units) {
    boolean drives = perturbation.choice().change() instanceof Change.Drive;
    boolean hasOthers = !drives || perturbation.neurons().nextClearBit(0) < units.count();
    boolean hasAreas = groups.stream().anyMatch(Members::isArea);
    IntPredicate isPerturbed = series -> series > 0 && !groups.get(series).isArea();
    IntPredicate isHidden = series -> units.isHidden(groups.get(series).neurons()[0]);
    List<Integer> rows = new ArrayList<>();
    for (int series = hasAreas ? 1 : 0; series < groups.size(); series++) {
      if (isPerturbed.test(series) ? drives : hasOthers) {
        rows.add(isPerturbed.test(series) && !isHidden.test(series) ? 0 : rows.size(), series);
      }
    }
    return rows.stream().map(series -> {
      String name = !isPerturbed.test(series) ? groups.get(series).name() : isHidden.test(series) ? "driven hidden" : "driven";
      BitSet members = BitSets.of(Arrays.stream(groups.get(series).neurons()));
      Map<String, GroupEffect> bySession = new LinkedHashMap<>();
      sessions.forEach((session, neurons) -> {
        int[] own = Arrays.stream(neurons).filter(members::get).toArray();
        if (sessions.size() > 1 && own.length > 0) {
          bySession.put(session, measure(name, own, tasks, Map.of()));
        }
      });
      return measure(name, groups.get(series).neurons(), tasks, bySession);
    }).toList();
  }

  private static GroupEffect measure(String name, int[] neurons, List<TrialPairs> tasks, Map<String, GroupEffect> sessions) {
    TimeBins bins = tasks.getFirst().bins();
    Function<Function<TrialPairs, Estimate>, Estimate> mean = ofTask -> Estimate.average(tasks.stream().map(ofTask).toList());
    return new GroupEffect(
        name, neurons, mean.apply(task -> task.aloneHz(neurons, bins.during(), bins.after())).mean(),
        mean.apply(task -> task.changeHz(neurons, bins.during(), bins.after())),
        IntStream.range(0, bins.count()).mapToObj(bin -> mean.apply(task -> task.aloneHz(neurons, bin, bin + 1))).toList(),
        IntStream.range(0, bins.count()).mapToObj(bin -> mean.apply(task -> task.changedHz(neurons, bin, bin + 1))).toList(), sessions);
  }

  /** The effect on the neurons of some sessions together. Each session has its own noise. */
  public static GroupEffect mean(List<GroupEffect> sessions) {
    int[] sizes = sessions.stream().mapToInt(session -> session.neurons.length).toArray();
    Function<Function<GroupEffect, Estimate>, Estimate> mean = ofOne -> Estimate.average(sessions.stream().map(ofOne).toList(), sizes);
    int bins = sessions.getFirst().aloneHz.size();
    return new GroupEffect(
        sessions.getFirst().name, sessions.stream().flatMapToInt(session -> Arrays.stream(session.neurons)).sorted().toArray(),
        mean.apply(session -> new Estimate(session.rateHz, 0)).mean(), mean.apply(GroupEffect::changeHz),
        IntStream.range(0, bins).mapToObj(bin -> mean.apply(session -> session.aloneHz.get(bin))).toList(),
        IntStream.range(0, bins).mapToObj(bin -> mean.apply(session -> session.changedHz.get(bin))).toList(), Map.of());
  }
}
