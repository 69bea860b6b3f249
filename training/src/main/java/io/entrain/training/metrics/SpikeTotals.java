package io.entrain.training.metrics;

import io.entrain.config.TimeConfig;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.SimulatedSpikes;
import io.entrain.engine.simulation.SimulatedTrial;
import java.util.List;

/** Numbers of spikes of all neurons in the training period, summed over trials. Thread-safe. */
public final class SpikeTotals {
  private final TimeConfig time;
  private final int stimOff;
  private final int steps;
  private final long[] spikes;
  private int trials;

  public SpikeTotals(NetworkModel model) {
    time = model.time();
    stimOff = time.stimOffStep();
    steps = time.steps();
    spikes = new long[model.neurons() + model.feedForward()];
  }

  /** Adds a trial whose probes have kept the input spikes. */
  public synchronized void add(SimulatedTrial trial) {
    trials++;
    for (SimulatedSpikes fired : List.of(trial.spikes(), trial.inputSpikes())) {
      for (int spike = fired.firstAfter(stimOff); spike < fired.size(); spike++) {
        spikes[fired.neurons()[spike]]++;
      }
    }
  }

  /** Mean firing rate of every neuron, spikes per ms, the feed-forward neurons last; to be called after all trials. */
  public synchronized double[] ratesPerMs() {
    double[] rates = new double[spikes.length];
    for (int neuron = 0; neuron < rates.length; neuron++) {
      rates[neuron] = spikes[neuron] / (trials * (steps - stimOff) * time.dtMs());
    }
    return rates;
  }
}
