package io.entrain.training.experiment;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.NeuronRole;
import io.entrain.config.ExperimentConfig;
import io.entrain.input.EventPulses;
import io.entrain.recordings.Stimulation;
import io.entrain.training.metrics.RecordedUnits;
import io.entrain.training.metrics.TestResults;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The neurons that stand for the unrecorded circuit in a network with pulses. They are its second population, and follow the recorded
 * neurons. Like the unrecorded neurons around an embedded recording, they have no {@value RecordedUnits#COLUMN}.
 */
public final class HiddenNeurons {
  private HiddenNeurons() {}

  /** The name of the population of a neuron, for tables and figures. */
  public static String population(ExperimentConfig config, int neuron) {
    if (EventPulses.areInputsOf(config)) {
      return config.population().isExcitatory(neuron) ? "recorded" : NeuronRole.HIDDEN;
    }
    return config.population().isExcitatory(neuron) ? "excitatory" : "inhibitory";
  }

  /** Appends hidden neurons to the table of the recorded ones. Each area gets a share in proportion to its number of units. */
  public static AttributeTable appendTo(AttributeTable recorded, int hidden) {
    int units = recorded.rows();
    AttributeTable added = AttributeTable.ofRows(hidden).withConstant(NeuronRole.COLUMN, NeuronRole.HIDDEN);
    if (recorded.has(TestResults.AREA)) {
      List<String> areas = IntStream.range(0, units).mapToObj(unit -> recorded.text(TestResults.AREA, unit)).sorted().toList();
      added = added.with(
          TestResults.AREA, IntStream.range(0, hidden).mapToObj(i -> areas.get((int) ((i + 0.5) * units / hidden))).toArray(String[]::new));
    }
    AttributeTable numbered = NeuronAttributes.withRecorded(recorded, IntStream.range(0, units).toArray());
    return AttributeTable.concatenate(List.of(numbered.withConstant(NeuronRole.COLUMN, NeuronRole.TRAINED), added));
  }

  /** Extends a stimulation to the hidden neurons of each area of which it has all recorded neurons. */
  public static Stimulation include(Stimulation stimulation, ExperimentConfig config, AttributeTable neurons) {
    RecordedUnits units = RecordedUnits.of(config);
    BitSet reached = stimulation.neurons();
    for (int[] area : neurons.groups(TestResults.AREA).values()) {
      if (Arrays.stream(area).allMatch(neuron -> units.isHidden(neuron) || stimulation.stimulates(neuron))) {
        Arrays.stream(area).forEach(reached::set);
      }
    }
    return stimulation.withNeurons(reached);
  }
}
