package io.entrain.coupling;

import io.entrain.linalg.SparseMatrix;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntPredicate;

/**
 * Tells whether the limit on the loop gain has changed the effect of a perturbation. A rate model with the couplings computes this effect
 * with and without the limit. It is linear, except that no rate falls below 0.
 *
 * @param couplings as they were estimated, with a row for each postsynaptic neuron
 * @param factors by which the limit has multiplied each of them
 * @param tauMs their time constant
 */
public record WeakenedLoops(SparseMatrix couplings, double[][] factors, double tauMs) {
  /** An effect has changed materially if the difference exceeds this fraction of its size without the limit. */
  private static final double MAX_CHANGE = 0.25;

  /**
   * Takes away the spikes of some neurons.
   *
   * @param sources the neurons that are silenced, or whose synapses are cut
   * @param targets the neurons that lose their spikes
   * @param ratesHz of all neurons, without the perturbation
   */
  public record Removal(BitSet sources, IntPredicate targets, double[] ratesHz, double durationMs) {}

  /** Whether the limit has materially changed the effect on the mean rate of a group. */
  public boolean changesEffect(Removal removal, int[] group) {
    double unlimited = effectHz(removal, group, false);
    return !Double.isFinite(unlimited) || Math.abs(effectHz(removal, group, true) - unlimited) > MAX_CHANGE * Math.abs(unlimited);
  }

  private double effectHz(Removal removal, int[] group, boolean limited) {
    int steps = (int) Math.max(1, Math.rint(removal.durationMs / SpikeCounts.BIN_MS));
    double decay = new SpikeTrace(tauMs).decay;
    double[] inputsHz = new double[couplings.size()];
    double[] changesHz = new double[inputsHz.length];
    double sum = 0;
    for (int step = 0; step < steps; step++) {
      for (int target = 0; target < inputsHz.length; target++) {
        inputsHz[target] = decay * inputsHz[target] + (1 - decay) * inputHz(target, removal, changesHz, limited);
      }
      Arrays.setAll(changesHz, neuron -> Math.max(-removal.ratesHz[neuron], inputsHz[neuron]));
      sum += Arrays.stream(group).mapToDouble(neuron -> changesHz[neuron]).sum();
    }
    return sum / steps / group.length;
  }

  private double inputHz(int target, Removal removal, double[] changesHz, boolean limited) {
    int[] sources = couplings.columns()[target];
    boolean deprived = removal.targets.test(target);
    double sum = 0;
    for (int i = 0; i < sources.length; i++) {
      double changeHz = deprived && removal.sources.get(sources[i]) ? -removal.ratesHz[sources[i]] : changesHz[sources[i]];
      sum += couplings.values()[target][i] * (limited ? factors[target][i] : 1) * changeHz;
    }
    return sum;
  }
}
