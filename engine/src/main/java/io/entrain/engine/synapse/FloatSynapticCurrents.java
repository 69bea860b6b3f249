// Template: the double-precision twin is generated from this file.
package io.entrain.engine.synapse;

import io.entrain.network.NeuronRange;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Synaptic currents of a range of neurons and the charge that will arrive, as a structure of arrays in the layout of {@link
 * FloatNeuronArrays}. {@link FloatCurrentKernel} has the equations. Kernels read and write the fields directly.
 */
public final class FloatSynapticCurrents {
  public final NeuronRange range;

  /** Number of neurons including padding. */
  public final int size;

  /**
   * Leak and gain of the balanced excitatory and inhibitory currents. A step adds {@code leak * current + gain * charge}, with {@code leak
   * = -dt / tau} and {@code gain = 1 / tau}, 1/ms. A factor {@code 1 + leak} would lose digits of a small leak by rounding.
   */
  public final float leakE;

  public final float leakI;
  public final float gainE;
  public final float gainI;

  /**
   * Whether both balanced currents have the same decay time. Their sum then follows the same equation: {@link #ue} and {@link #inE} hold
   * the sum, and {@link #ui} and {@link #inI} stay zero.
   */
  public final boolean sharedBalancedDecay;

  /** Leak and gain of the plastic current of each neuron. */
  public final float[] leakP;

  public final float[] gainP;

  /** Whether all neurons have the same time constants, and {@link #sharedBalancedDecay} holds. */
  public final boolean uniform;

  /** Constant external input. */
  public final float[] external;

  /** Balanced excitatory, balanced inhibitory and plastic current; modified in every step. */
  public final float[] ue;

  public final float[] ui;
  public final float[] up;

  /** Noise current of the last step; zero without current noise. */
  public final float[] noise;

  /** What errors and measured currents contain of the noise current: {@link #noise} itself, or zeros. */
  public final float[] measuredNoise;

  /** Whether {@link #noise} can differ from zero. */
  public final boolean noisy;

  /**
   * Whether a static synapse has delivered a charge in this trial. Until then, the balanced currents and their charge are zero, and kernels
   * may leave them out.
   */
  public boolean balanced;

  /** Arriving charge, {@code [step % delay][index]}. Spike delivery adds to it; the step in which it arrives consumes and clears it. */
  public final float[][] inE;

  public final float[][] inI;
  public final float[][] inP;

  /** Not part of the state. Spike delivery writes the result of its prefetching reads here, so that the compiler does not remove them. */
  public int prefetched;

  /**
   * @param noisy whether the neurons receive white noise as a current
   */
  public FloatSynapticCurrents(SynapseConstants constants, NeuronRange range, boolean noisy) {
    this(constants, range, noisy, true);
  }

  /** As the other constructor. {@code measuresNoise}: whether errors and measured currents contain the noise current. */
  public FloatSynapticCurrents(SynapseConstants constants, NeuronRange range, boolean noisy, boolean measuresNoise) {
    this.range = range;
    this.noisy = noisy;
    size = range.paddedSize();
    double dt = constants.dtMs();
    leakE = (float) (-dt / constants.tauBaleMs());
    leakI = (float) (-dt / constants.tauBaliMs());
    gainE = (float) (1 / constants.tauBaleMs());
    gainI = (float) (1 / constants.tauBaliMs());
    sharedBalancedDecay = constants.tauBaleMs() == constants.tauBaliMs();
    FloatNeuronArrays arrays = new FloatNeuronArrays(range);
    leakP = arrays.of(neuron -> -dt / constants.tauPlasMs()[neuron]);
    gainP = arrays.of(neuron -> 1 / constants.tauPlasMs()[neuron]);
    uniform = sharedBalancedDecay && arrays.isUniform(leakP) && arrays.isUniform(gainP);
    external = arrays.of(neuron -> constants.externalInput()[neuron]);
    ue = arrays.zeros();
    ui = arrays.zeros();
    up = arrays.zeros();
    noise = arrays.zeros();
    measuredNoise = noisy && !measuresNoise ? arrays.zeros() : noise;
    inE = new float[constants.delaySteps()][];
    inI = new float[constants.delaySteps()][];
    inP = new float[constants.delaySteps()][];
    for (float[][] charge : new float[][][] {inE, inI, inP}) {
      Arrays.setAll(charge, _ -> arrays.zeros());
    }
  }

  /** Index in {@link #inE}, {@link #inI} and {@link #inP} of the charge that arrives in a step. */
  public int slot(int step) {
    return inP.length == 1 ? 0 : step % inP.length; // a division would take as long as the step of some dozen neurons
  }

  /** Resets the state to that before step 1: no currents and no charge. */
  public void begin() {
    balanced = false;
    state().forEach(values -> Arrays.fill(values, 0));
  }

  /** The arrays of all currents and charges. */
  public List<float[]> state() {
    return Stream.of(new float[][] {ue, ui, up, noise}, inE, inI, inP).flatMap(Arrays::stream).toList();
  }
}
