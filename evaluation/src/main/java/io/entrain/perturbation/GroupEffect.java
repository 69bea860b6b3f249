package io.entrain.perturbation;

import io.entrain.attributes.AttributeTable;
import io.entrain.linalg.BitSets;
import io.entrain.metrics.RecordedUnits;
import io.entrain.perturbation.PerturbationChoice.Change;
import io.entrain.perturbation.TaskEffects.Members;
import io.entrain.perturbation.TimeBins.Period;
import io.entrain.recording.SessionPart;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;

/**
 * What a perturbation does to the mean rate of a group of neurons while it lasts, on average over the tasks.
 *
 * @param name an area, or what the neurons have in common
 * @param series index of the same group in {@link TaskEffects#groups}, which has its rates over time
 * @param driven whether these are the neurons that receive a current
 * @param rateHz without the perturbation
 * @param changeHz with the standard error over pairs of trials; NaN if the perturbation lies outside of the training period
 * @param cutFraction for a neuron of the network, the fraction of the group from which its synapses are cut
 * @param sessions the effect on its neurons in each session; empty unless the network has several
 */
public record GroupEffect(
    String name, int series, int[] neurons, boolean driven, double rateHz, Estimate changeHz, IntToDoubleFunction cutFraction,
    Map<String, GroupEffect> sessions) {
  /** The effects on the driven units, on the other units of each area or of the only one, and on the driven hidden neurons. */
  static List<GroupEffect> of(
      PlannedPerturbation perturbation, List<Members> groups, List<TrialPairs> tasks, AttributeTable attributes, RecordedUnits units) {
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
    int from = tasks.getFirst().bins().begin(Period.DURING);
    int to = tasks.getFirst().bins().end(Period.DURING);
    Map<String, int[]> sessions = units.select(attributes).groups(SessionPart.COLUMN);
    return rows.stream().map(series -> {
      boolean driven = isPerturbed.test(series);
      String name = !driven ? groups.get(series).name() : isHidden.test(series) ? "driven hidden" : "driven";
      BiFunction<int[], Map<String, GroupEffect>, GroupEffect> measure = (neurons, parts) -> new GroupEffect(
          name, series, neurons, driven,
          Estimate.average(tasks.stream().map(task -> task.aloneHz(neurons, from, to)).toList()).mean(),
          Estimate.average(tasks.stream().map(task -> task.changeHz(neurons, from, to)).toList()),
          source -> perturbation.cut().map(cut -> cut.fraction(source, neurons)).orElse(0.0), parts);
      BitSet members = BitSets.of(Arrays.stream(groups.get(series).neurons()));
      Map<String, GroupEffect> bySession = new LinkedHashMap<>();
      sessions.forEach((session, neurons) -> {
        int[] own = Arrays.stream(neurons).filter(members::get).toArray();
        if (sessions.size() > 1 && own.length > 0) {
          bySession.put(session, measure.apply(own, Map.of()));
        }
      });
      return measure.apply(groups.get(series).neurons(), bySession);
    }).toList();
  }
}
