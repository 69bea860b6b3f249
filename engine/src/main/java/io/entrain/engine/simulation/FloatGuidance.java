// Template: the double-precision twin is generated from this file.
package io.entrain.engine.simulation;

import io.entrain.config.TimeConfig;
import io.entrain.engine.learning.LaneLayout;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.synapse.FloatGuidanceKernel;
import io.entrain.engine.synapse.FloatNeuronArrays;
import io.entrain.engine.synapse.FloatSynapticCurrents;
import io.entrain.engine.synapse.NeuronBlock;
import io.entrain.network.NeuronTable;
import org.jspecify.annotations.Nullable;

/**
 * What makes neurons of a partition follow their targets after stim_off: they see u + a (target - u) in place of their synaptic current u.
 * In guided loops, a is the same for all neurons that learn. For neurons that a {@link NeuronPerturbation} holds, it is 1.
 */
final class FloatGuidance {
  private static final int BEGIN = FloatNeuronArrays.BEGIN;

  private final TimeConfig time;
  private final FloatSynapticCurrents currents;
  private final NeuronTable targets;
  private final FloatGuidanceKernel kernel = FloatGuidanceKernel.create();

  /** a of each neuron; 0 for those that do not learn. */
  private final float[] share;

  /** The same in the steps in which neurons are held; null: none are. */
  private final float @Nullable [] whileHeld;

  private final @Nullable NeuronPerturbation perturbation;
  private final boolean guides;
  private final float[] target;
  private final float[] guided;

  /** Row of the targets that {@link #target} has; -1: none. */
  private int row = -1;

  /**
   * Prepares a trial.
   *
   * @param share a of the neurons that learn
   * @param perturbation may hold neurons; null: none
   */
  FloatGuidance(
      double share,
      @Nullable NeuronPerturbation perturbation,
      NeuronTable targets,
      TimeConfig time,
      FloatSynapticCurrents currents,
      LaneLayout layout) {
    this.time = time;
    this.perturbation = perturbation;
    this.currents = currents;
    this.targets = targets;
    FloatNeuronArrays arrays = new FloatNeuronArrays(currents.range);
    this.share = arrays.of(neuron -> layout.inDegree(neuron - currents.range.from()) > 0 ? share : 0);
    guides = share > 0;
    whileHeld = perturbation == null || !perturbation.holds()
        ? null
        : arrays.of(neuron -> perturbation.holds(neuron) ? 1 : this.share[BEGIN + neuron - currents.range.from()]);
    target = arrays.zeros();
    guided = arrays.zeros();
  }

  /**
   * Returns the external input of a block of neurons in a step, in the layout of {@link FloatNeuronArrays}; valid until the next call. Must
   * be called after the noise of the step was drawn, and before the currents advance.
   */
  float[] add(int step, NeuronBlock block, float[] external) {
    boolean holds = whileHeld != null && perturbation != null && perturbation.acts(step);
    if (step <= time.stimOffStep() || !guides && !holds) {
      return external;
    }
    int next = time.guidingRow(step);
    if (next != row) {
      row = next;
      float[] values = ((RealArray.Float32) targets.rows()[row]).values();
      int column = targets.column(currents.range.from());
      for (int i = 0; i < currents.range.size(); i++) {
        float value = values[column + i];
        target[BEGIN + i] = Float.isNaN(value) ? 0 : value; // neurons without a target have a share of 0, but 0 times NaN is NaN
      }
    }
    kernel.add(currents, block, step, holds && whileHeld != null ? whileHeld : share, target, external, guided);
    return guided;
  }
}
