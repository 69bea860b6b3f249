package io.entrain.perturbation;

import io.entrain.attributes.AttributeTable;
import io.entrain.linalg.BitSets;
import io.entrain.metrics.RecordedUnits;
import io.entrain.perturbation.PerturbationChoice.Change;
import io.entrain.perturbation.TaskEffects.Members;
import io.entrain.perturbation.TimeBins.Period;
import io.entrain.recording.SessionPart;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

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
  /** The index of the perturbed neurons in {@link PlannedPerturbation#groups}. */
  private static final int PERTURBED = 1;

  /** The effects on the driven neurons, and on the other neurons of each area, or on all others if there is only one area. */
  static List<GroupEffect> of(
      PlannedPerturbation perturbation, List<Members> groups, List<TrialPairs> tasks, AttributeTable attributes, RecordedUnits units) {
    boolean drives = perturbation.choice().change() instanceof Change.Drive;
    int[] areas = IntStream.range(0, groups.size()).filter(group -> groups.get(group).isArea()).toArray();
    IntStream others = drives && perturbation.neurons().nextClearBit(0) >= units.count()
        ? IntStream.empty()
        : areas.length == 0 ? IntStream.of(0) : Arrays.stream(areas);
    int from = tasks.getFirst().bins().begin(Period.DURING);
    int to = tasks.getFirst().bins().end(Period.DURING);
    Map<String, int[]> sessions = units.select(attributes).groups(SessionPart.COLUMN);
    return IntStream.concat(drives ? IntStream.of(PERTURBED) : IntStream.empty(), others).mapToObj(series -> {
      boolean driven = drives && series == PERTURBED;
      BiFunction<int[], Map<String, GroupEffect>, GroupEffect> measure = (neurons, parts) -> new GroupEffect(
          driven ? "driven" : groups.get(series).name(), series, neurons, driven,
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
