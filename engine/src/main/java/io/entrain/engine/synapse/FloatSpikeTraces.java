// Template: the double-precision twin is generated from this file.
package io.entrain.engine.synapse;

import io.entrain.network.NeuronRange;
import java.util.Arrays;

/**
 * The spike traces r of all neurons: {@code r += (spike - dt r) / tau_plas} in every step, with the time constant of the neuron that fired.
 * Traces are read only when weights are updated, so they are computed only then, always in the same way: decay over the whole interval,
 * then add what remains of each spike, oldest first. Each range is updated by one thread.
 */
public final class FloatSpikeTraces {
  private final float[] values;
  private final double[] decay;
  private final double[] gain;
  private final int delay;

  /**
   * @param feedForward number of feed-forward neurons, which follow all others. Feed-forward neuron c has the time constant of neuron c
   */
  public FloatSpikeTraces(SynapseConstants constants, int feedForward) {
    int neurons = constants.neurons();
    values = new float[neurons + feedForward + 1];
    decay = new double[neurons + feedForward];
    gain = new double[neurons + feedForward];
    delay = constants.delaySteps();
    for (int neuron = 0; neuron < decay.length; neuron++) {
      decay[neuron] = decayPerStep(constants, neuron % neurons);
      gain[neuron] = 1 / constants.tauPlasMs()[neuron % neurons];
    }
  }

  /**
   * r of every neuron, 1/ms, as of the last {@link Updater#advanceTo}. Must not be modified. The array has one more element than there are
   * neurons; this last element is always zero and stands for missing inputs.
   */
  public float[] values() {
    return values;
  }

  public Updater updater(NeuronRange range) {
    return new Updater(range);
  }

  /** Updates the traces of one range of neurons from their spikes. */
  public final class Updater implements TraceUpdater {
    private final NeuronRange range;
    private int[] spikingNeuron = new int[256];
    private int[] spikingStep = new int[256];
    private int pending;
    private int reached;
    private int factorSteps = -1;
    private final float[] factor;

    private Updater(NeuronRange range) {
      this.range = range;
      factor = new float[range.size()];
    }

    @Override
    public void begin() {
      Arrays.fill(values, range.from(), range.to(), 0);
      pending = 0;
      reached = 1;
    }

    @Override
    public void addSpike(int neuron, int step) {
      if (pending == spikingNeuron.length) {
        spikingNeuron = Arrays.copyOf(spikingNeuron, 2 * pending);
        spikingStep = Arrays.copyOf(spikingStep, 2 * pending);
      }
      spikingNeuron[pending] = neuron;
      spikingStep[pending++] = step;
    }

    @Override
    public void set(double[] replacement) {
      for (int i = 0; i < replacement.length; i++) {
        values[range.from() + i] = (float) replacement[i];
      }
    }

    @Override
    public void advanceTo(int step) {
      decay(step - reached);
      int later = 0;
      for (int i = 0; i < pending; i++) {
        int age = step - 1 - (spikingStep[i] + delay);
        if (age >= 0) {
          int neuron = spikingNeuron[i];
          values[neuron] += (float) (gain[neuron] * power(decay[neuron], age));
        } else {
          spikingNeuron[later] = spikingNeuron[i];
          spikingStep[later++] = spikingStep[i];
        }
      }
      pending = later;
      reached = step;
    }

    private void decay(int steps) {
      if (steps != factorSteps) {
        for (int i = 0; i < factor.length; i++) {
          factor[i] = (float) power(decay[range.from() + i], steps);
        }
        factorSteps = steps;
      }
      for (int i = 0; i < factor.length; i++) {
        values[range.from() + i] *= factor[i];
      }
    }
  }

  /** Factor by which the trace of a neuron decays in some steps, as {@link Updater#advanceTo} computes it. */
  public static float decay(SynapseConstants constants, int neuron, int steps) {
    return (float) power(decayPerStep(constants, neuron), steps);
  }

  private static double decayPerStep(SynapseConstants constants, int neuron) {
    return 1 - constants.dtMs() / constants.tauPlasMs()[neuron];
  }

  /** {@code base} to an integer power by repeated squaring, which gives the same bits on every machine. */
  private static double power(double base, int exponent) {
    double result = 1;
    double square = base;
    for (int left = exponent; left > 0; left >>= 1) {
      if ((left & 1) == 1) {
        result *= square;
      }
      square *= square;
    }
    return result;
  }
}
