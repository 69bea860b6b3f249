package io.entrain.cli;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.PopulationConfig;
import io.entrain.conversion.RecordedNetwork;
import io.entrain.files.SafeText;
import io.entrain.perturbation.PerturbationResults;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Sentences that say how to read the effects of perturbations. */
final class PerturbationNotes {
  private static final int MOST_NAMES = 8;

  private static final String COLUMNS =
      "Neurons that are silenced or driven are not counted. BEYOND 3 S.E. is the share of neurons whose own rate changes clearly, SHAM "
          + "the share that seems to by chance. A small change of many neurons shows only in CHANGE OF RATE. The correlation is "
          + "that of single trials, within each period.";

  private static final String INPUTS_TELL_THE_TASK =
      "The inputs of this network tell it the condition throughout the trial, so its return to its own task is built in. To ask "
          + "whether the neurons remember the condition, fit with --inputs cues.";

  private PerturbationNotes() {}

  /** Names the neurons that were silenced or driven; empty if there are none, or if they are feed-forward neurons. */
  static Optional<String> neurons(PerturbationResults results, PopulationConfig population) {
    int[] neurons = results.perturbed().neurons();
    if (results.synapses() > 0 || neurons.length == 0 || neurons[neurons.length - 1] >= population.neurons()) {
      return Optional.empty();
    }
    long excitatory = Arrays.stream(neurons).filter(population::isExcitatory).count();
    String names = SafeText.list(Arrays.stream(neurons).boxed().toList(), MOST_NAMES, neuron -> String.valueOf(neuron + 1));
    return Optional.of(
        "perturbed neurons, counted from 1: " + names + " (" + excitatory + " excitatory, " + (neurons.length - excitatory)
            + " inhibitory)");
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
