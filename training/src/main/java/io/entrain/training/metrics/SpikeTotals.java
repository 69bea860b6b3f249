package io.entrain.training.metrics;

import io.entrain.config.TimeConfig;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.RangeView;
import io.entrain.engine.simulation.SpikeObserver;
import io.entrain.engine.simulation.TrialInputs;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.engine.synapse.SpikeList;
import io.entrain.network.NeuronRange;

/** Numbers of spikes of all neurons in the training period, summed over trials. Thread-safe. */
public final class SpikeTotals {
  private final TimeConfig time;
  private final int stimOff;
  private final int steps;
  private final int feedForward;
  private final long[] spikes;
  private int trials;

  public SpikeTotals(NetworkModel model) {
    time = model.time();
    stimOff = time.stimOffStep();
    steps = time.steps();
    feedForward = model.feedForward();
    spikes = new long[model.neurons() + feedForward];
  }

  /** Returns an observer that adds one trial. {@code inputs}: those of the trial. */
  public TrialObserver trial(TrialInputs inputs) {
    SpikeList list = new SpikeList(feedForward);
    long[] counts = new long[feedForward];
    for (int step = stimOff + 1; feedForward > 0 && step <= steps; step++) {
      list.clear();
      inputs.feedForwardSpikes(step, list);
      for (int i = 0; i < list.size(); i++) {
        counts[list.neuron(i) - (spikes.length - feedForward)]++;
      }
    }
    synchronized (this) {
      trials++;
    }
    add(spikes.length - feedForward, counts);
    return Counter::new;
  }

  private synchronized void add(int first, long[] counts) {
    for (int i = 0; i < counts.length; i++) {
      spikes[first + i] += counts[i];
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

  private final class Counter implements SpikeObserver {
    private final NeuronRange range;
    private final long[] counts;

    private Counter(NeuronRange range) {
      this.range = range;
      counts = new long[range.size()];
    }

    @Override
    public void stepped(int step, RangeView view) {
      for (int spike = 0; step > stimOff && spike < view.spikeCount(); spike++) {
        counts[view.spikingNeuron(spike) - range.from()]++;
      }
    }

    @Override
    public void ended(RangeView view) {
      add(range.from(), counts);
    }
  }
}
