package io.entrain.perturbation;

import java.util.BitSet;
import java.util.List;

/**
 * What a perturbation did to a network.
 *
 * @param perturbed the neurons that it acted on, and their mean rate without it; those of a control set have nearly the same
 * @param synapses number of synapses that were cut
 * @param trials number of pairs of trials of each task
 * @param checkpointLoop loop of the checkpoint that was tested; 0 for the untrained network
 * @param bins the bins of all results over time
 */
public record PerturbationResults(
    PerturbationChoice choice,
    NeuronSet perturbed,
    int synapses,
    List<NeuronSet> controls,
    int trials,
    int checkpointLoop,
    String parametersDigest,
    TimeBins bins,
    List<TaskEffects> tasks) {
  /**
   * Some neurons.
   *
   * @param neurons their numbers, from 0; feed-forward neurons follow the others
   * @param rateHz their mean rate without the perturbation in the training period; NaN for feed-forward neurons, and if there are none
   */
  public record NeuronSet(int[] neurons, double rateHz) {
    static NeuronSet of(BitSet chosen, double[] ratesHz) {
      double rate = chosen.stream().mapToDouble(neuron -> neuron < ratesHz.length ? ratesHz[neuron] : Double.NaN).average()
          .orElse(Double.NaN);
      return new NeuronSet(chosen.stream().toArray(), rate);
    }
  }
}
