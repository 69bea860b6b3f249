package io.entrain.training;

import io.entrain.engine.simulation.RangeView;
import io.entrain.engine.simulation.SpikeObserver;
import java.util.stream.IntStream;

/**
 * All spikes of a trial, in a compact form.
 *
 * @param counts the number of spikes in each step
 * @param neurons the neuron of each spike, in order of time
 */
record TrialSpikes(int[] counts, int[] neurons) {
  /** Each spike as {@code step << 32 | neuron}. */
  long[] withSteps() {
    long[] spikes = new long[neurons.length];
    int spike = 0;
    for (int step = 1; step <= counts.length; step++) {
      for (int end = spike + counts[step - 1]; spike < end; spike++) {
        spikes[spike] = (long) step << Integer.SIZE | neurons[spike];
      }
    }
    return spikes;
  }

  /** Records a trial of a network that has a single partition. */
  static final class Recorder implements SpikeObserver {
    private final int[] counts;
    private final IntStream.Builder neurons = IntStream.builder();

    Recorder(int steps) {
      counts = new int[steps];
    }

    @Override
    public void stepped(int step, RangeView view) {
      counts[step - 1] = view.spikeCount();
      for (int spike = 0; spike < view.spikeCount(); spike++) {
        neurons.add(view.spikingNeuron(spike));
      }
    }

    TrialSpikes spikes() {
      return new TrialSpikes(counts, neurons.build().toArray());
    }
  }
}
