package io.entrain.cli;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.PopulationConfig;
import io.entrain.config.WeightSign;
import io.entrain.conversion.RecordedNetwork;
import io.entrain.files.SafeText;
import io.entrain.metrics.TestResults;
import io.entrain.perturbation.PerturbationResults;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Sentences that say how to read the effects of perturbations. */
final class PerturbationNotes {
  private static final int MOST_NAMES = 8;

  private static final String COLUMNS =
      "Neurons that are silenced or driven are not counted. BEYOND 3 S.E. is the share of neurons whose own rate changes clearly, SHAM "
          + "the share that seems to by chance. CONTROLS is that share if random sets are perturbed instead (--controls). A small "
          + "change of many neurons shows only in CHANGE OF RATE. TARGETS are the currents that the network has learned; the "
          + "correlation with them is that of single trials, and is low in a period in which they hardly change.";

  private static final String INPUTS_TELL_THE_TASK =
      "The inputs of this network tell it the condition throughout the trial, so its return to its own task is built in. To ask "
          + "whether the neurons remember the condition, fit with --inputs cues.";

  private PerturbationNotes() {}

  /**
   * Names the neurons that were silenced or driven, and the areas of the others; empty if there are none, or if they are feed-forward
   * neurons. Their kind is left out if it is only a name, as in a network that has learned {@code recorded} trials with free signs.
   */
  static Optional<String> neurons(PerturbationResults results, ExperimentConfig config, AttributeTable attributes, boolean recorded) {
    PopulationConfig population = config.population();
    int[] neurons = results.perturbed().neurons();
    if (results.synapses() > 0 || neurons.length == 0 || neurons[neurons.length - 1] >= population.neurons()) {
      return Optional.empty();
    }
    List<Integer> perturbed = Arrays.stream(neurons).boxed().toList();
    StringBuilder text = new StringBuilder("perturbed neurons, counted from 1: ");
    text.append(SafeText.list(perturbed, MOST_NAMES, neuron -> String.valueOf(neuron + 1)));
    if (!recorded || config.dynamics().learning().bounds().sign() == WeightSign.DALE) {
      long excitatory = Arrays.stream(neurons).filter(population::isExcitatory).count();
      text.append(" (").append(excitatory).append(" excitatory, ").append(neurons.length - excitatory).append(" inhibitory)");
    }
    if (attributes.has(TestResults.ID)) {
      text.append("; your units ").append(SafeText.list(perturbed, MOST_NAMES, neuron -> attributes.text(TestResults.ID, neuron)));
    }
    List<String> areas = IntStream.range(0, population.neurons()).filter(neuron -> Arrays.binarySearch(neurons, neuron) < 0)
        .mapToObj(neuron -> attributes.textOr(TestResults.AREA, neuron, "")).filter(area -> !area.isEmpty()).distinct().sorted().toList();
    return Optional.of(text + (areas.isEmpty() ? "" : "; the others are in " + SafeText.list(areas, MOST_NAMES, area -> area)));
  }

  /** What holds for all perturbations of a network. {@code recorded}: whether it has learned recorded trials. */
  static List<String> general(ExperimentConfig config, int tasks, boolean recorded) {
    List<String> notes = new ArrayList<>(List.of(COLUMNS));
    if (recorded && tasks > 1 && RecordedNetwork.isToldTheTask(config)) {
      notes.add(INPUTS_TELL_THE_TASK);
    }
    return notes;
  }
}
