package io.entrain.perturbation;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The effects of a perturbation in one task.
 *
 * @param perturbation the effect on the other neurons
 * @param sham the same measurement with trials that differ in their noise in place of the perturbation
 * @param controls the effects of random sets of neurons
 * @param halfTimeMs time after the end of the perturbation until half of the effect is gone, ms; infinite: longer than the trial; NaN:
 *     there is nothing to measure
 * @param groups mean rates of groups of neurons
 * @param neurons change of the rate of each neuron of the network, for each bin
 * @param ratesHz rate of each neuron without the perturbation, [bin][neuron]
 */
public record TaskEffects(
    Effect perturbation,
    Effect sham,
    List<Effect> controls,
    double halfTimeMs,
    List<Group> groups,
    List<RateChange> neurons,
    double[][] ratesHz) {
  /** The rates of groups of neurons. */
  static List<Group> groups(TrialPairs pairs, List<Members> groups) {
    return groups.stream().map(group -> Group.of(pairs, group)).toList();
  }

  /**
   * A group of neurons.
   *
   * @param name area, or what the neurons have in common
   */
  record Members(String name, boolean isArea, int[] neurons) {}

  /**
   * The mean rate of some neurons in each bin.
   *
   * @param name area, or what the neurons have in common
   * @param isArea whether it is an area, without the neurons on which the perturbation acts itself
   * @param aloneHz without the perturbation
   * @param changedHz with it
   * @param changeHz the difference
   */
  public record Group(
      String name, boolean isArea, int size, List<Estimate> aloneHz, List<Estimate> changedHz, List<Estimate> changeHz) {
    private static Group of(TrialPairs pairs, Members members) {
      int[] neurons = members.neurons();
      int bins = pairs.bins().count();
      return new Group(
          members.name(), members.isArea(), neurons.length,
          IntStream.range(0, bins).mapToObj(bin -> pairs.aloneHz(neurons, bin, bin + 1)).toList(),
          IntStream.range(0, bins).mapToObj(bin -> pairs.changedHz(neurons, bin, bin + 1)).toList(),
          IntStream.range(0, bins).mapToObj(bin -> pairs.changeHz(neurons, bin, bin + 1)).toList());
    }
  }
}
