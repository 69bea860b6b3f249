package io.entrain.training.readout;

import io.entrain.config.TimeConfig;
import io.entrain.engine.simulation.SimulatedSpikes;
import java.util.Arrays;
import java.util.List;

/**
 * A linear map from the spikes of a trial to its outputs. Times are in ms after {@code stim_off}, and a spike has the time at which its
 * step ends. There may be weights for only the first neurons of the network. Arrays are not copied.
 */
public sealed interface ReadoutWeights {
  /** The outputs, {@code [time][channel]}. */
  float[][] outputs(SimulatedSpikes spikes, TimeConfig time, double[] timesMs);

  /** The number of neurons that have weights. */
  int neurons();

  /** Whether a neuron has a weight other than 0. */
  boolean reads(int neuron);

  /** Whether spikes after {@code fromMs} and up to {@code toMs} count in a row of the outputs, whose time is {@code timeMs}. */
  boolean counts(int row, double timeMs, double fromMs, double toMs);

  /**
   * Weighted spike traces. A spike adds {@code 1 / tauMs} to the trace of its neuron, which then decays.
   *
   * @param weights {@code [neuron][channel]}, for traces in 1/ms
   * @param constants the output of each channel without spikes
   */
  record Traces(double tauMs, double[][] weights, double[] constants) implements ReadoutWeights {
    @Override
    public float[][] outputs(SimulatedSpikes spikes, TimeConfig time, double[] timesMs) {
      double decay = StrictMath.exp(-time.dtMs() / tauMs);
      float[][] outputs = new float[timesMs.length][constants.length];
      double[] sums = new double[constants.length];
      int step = 0;
      int spike = 0;
      for (int row = 0; row < outputs.length; row++) {
        for (int last = lastStep(time, timesMs[row]); step < last;) {
          step++;
          for (int channel = 0; channel < sums.length; channel++) {
            sums[channel] *= decay;
          }
          for (; spike < spikes.size() && spikes.steps()[spike] == step; spike++) {
            add(weights, spikes.neurons()[spike], sums);
          }
        }
        for (int channel = 0; channel < sums.length; channel++) {
          outputs[row][channel] = (float) (constants[channel] + sums[channel] / tauMs);
        }
      }
      return outputs;
    }

    @Override
    public int neurons() {
      return weights.length;
    }

    @Override
    public boolean reads(int neuron) {
      return hasWeight(weights, neuron);
    }

    @Override
    public boolean counts(int row, double timeMs, double fromMs, double toMs) {
      return fromMs < timeMs;
    }
  }

  /** The spikes after {@code fromMs} and up to {@code toMs} add to one time of the outputs, with one set of weights. Both count from 0. */
  record Window(int time, int set, double fromMs, double toMs) {}

  /**
   * Weighted spike counts.
   *
   * @param weights {@code [set][neuron][channel]}, for one spike
   * @param constants the outputs without spikes, {@code [time][channel]}
   */
  record Counts(List<Window> windows, double[][][] weights, double[][] constants) implements ReadoutWeights {
    @Override
    public float[][] outputs(SimulatedSpikes spikes, TimeConfig time, double[] timesMs) {
      double[][] sums = new double[constants.length][constants[0].length];
      for (Window window : windows) {
        int end = spikes.firstAfter(lastStep(time, window.toMs));
        for (int spike = spikes.firstAfter(lastStep(time, window.fromMs)); spike < end; spike++) {
          add(weights[window.set], spikes.neurons()[spike], sums[window.time]);
        }
      }
      float[][] outputs = new float[sums.length][sums[0].length];
      for (int row = 0; row < outputs.length; row++) {
        for (int channel = 0; channel < outputs[row].length; channel++) {
          outputs[row][channel] = (float) (constants[row][channel] + sums[row][channel]);
        }
      }
      return outputs;
    }

    @Override
    public int neurons() {
      return weights[0].length;
    }

    @Override
    public boolean reads(int neuron) {
      return Arrays.stream(weights).anyMatch(set -> hasWeight(set, neuron));
    }

    @Override
    public boolean counts(int row, double timeMs, double fromMs, double toMs) {
      return windows.stream().anyMatch(window -> window.time == row && window.fromMs < toMs && fromMs < window.toMs);
    }
  }

  private static int lastStep(TimeConfig time, double timeMs) {
    return time.stimOffStep() + time.steps(timeMs);
  }

  private static void add(double[][] weights, int neuron, double[] sums) {
    if (neuron < weights.length) {
      for (int channel = 0; channel < sums.length; channel++) {
        sums[channel] += weights[neuron][channel];
      }
    }
  }

  private static boolean hasWeight(double[][] weights, int neuron) {
    return neuron < weights.length && Arrays.stream(weights[neuron]).anyMatch(weight -> weight != 0);
  }
}
