package io.entrain.engine.simulation;

import io.entrain.config.TimeConfig;
import io.entrain.engine.synapse.SynapseConstants;
import java.util.Arrays;

/**
 * The spike traces that feed-forward neurons have on average over trials, computed from their rates; see
 * {@link io.entrain.config.FeedForwardTraces#EXPECTED}. Not thread-safe.
 */
public final class ExpectedTraces {
  private final TimeConfig time;
  private final int firstStep;
  private final int delay;
  private final double[] decay;
  private final double[] gain;
  private final double[] values;
  private final double[] spikes;

  /** The last step whose spikes have arrived in {@link #values}. */
  private int reached;

  public ExpectedTraces(NetworkModel model) {
    SynapseConstants constants = model.constants().synapses();
    time = model.time();
    firstStep = time.silentSteps() + 1;
    delay = constants.delaySteps();
    decay = new double[model.feedForward()];
    gain = new double[decay.length];
    for (int neuron = 0; neuron < decay.length; neuron++) {
      double tauMs = constants.tauPlasMs()[neuron % constants.neurons()];
      decay[neuron] = 1 - constants.dtMs() / tauMs;
      gain[neuron] = 1 / tauMs;
    }
    values = new double[decay.length];
    spikes = new double[decay.length];
  }

  /** Starts a trial: traces are zero before step 1. */
  public void begin() {
    Arrays.fill(values, 0);
    reached = firstStep - 1;
  }

  /** Returns the traces at the beginning of {@code step}, 1/ms: one for each feed-forward neuron, valid until the next call. */
  public double[] advanceTo(int step, TrialInputs inputs) {
    while (reached < step - 1 - delay) {
      reached++;
      if (reached == firstStep || time.feedForwardRow(reached) != time.feedForwardRow(reached - 1)) {
        inputs.expectedSpikes(reached, spikes);
      }
      for (int neuron = 0; neuron < values.length; neuron++) {
        values[neuron] = values[neuron] * decay[neuron] + spikes[neuron] * gain[neuron];
      }
    }
    return values;
  }
}
