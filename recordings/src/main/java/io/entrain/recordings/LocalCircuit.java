package io.entrain.recordings;

import io.entrain.attributes.AttributeTable;
import io.entrain.recordings.session.reading.AreaColumn;
import java.util.Arrays;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Stimulated neurons, and those whose feedback can reverse their response. In an inhibition-stabilised network, light that excites
 * interneurons lowers their rates together with those of their neighbours: the paradoxical effect (Sanzeni et al. 2020).
 *
 * @param neighbours the other neurons of their areas. If interneurons make up whole areas, all other neurons
 * @param cellType 1 if all stimulated neurons are given as excitatory, -1 if as inhibitory, and otherwise 0
 */
public record LocalCircuit(int[] stimulated, int[] neighbours, int cellType) {
  /** The circuit in a session, whose neurons these are. */
  public static LocalCircuit of(Stimulation stimulation, AttributeTable neurons, CellTypes types) {
    return of(stimulation, IntStream.range(0, neurons.rows()).toArray(), neurons, types);
  }

  /** {@code observed}: the neurons that were recorded in trials with the stimulation, in ascending order. */
  public static LocalCircuit of(Stimulation stimulation, int[] observed, AttributeTable neurons, CellTypes types) {
    IntFunction<String> area = neuron -> neurons.textOr(AreaColumn.NAME, neuron, "");
    int[] stimulated = Arrays.stream(observed).filter(stimulation::stimulates).toArray();
    int[] others = Arrays.stream(observed).filter(neuron -> !stimulation.stimulates(neuron)).toArray();
    Set<String> areas = Arrays.stream(stimulated).mapToObj(area).collect(Collectors.toSet());
    int[] local = Arrays.stream(others).filter(neuron -> areas.contains(area.apply(neuron))).toArray();
    int cellType = types.commonSign(stimulated);
    return new LocalCircuit(stimulated, local.length == 0 && cellType < 0 ? others : local, cellType);
  }
}
