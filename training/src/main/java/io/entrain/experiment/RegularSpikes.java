package io.entrain.experiment;

import io.entrain.config.TimeConfig;
import io.entrain.linalg.RealArray;
import io.entrain.network.NeuronTable;

/**
 * Regular spikes of the feed-forward neurons in one trial. The phase of a neuron begins at a random number from [0, 1) and grows with the
 * integral of its rate; the neuron fires whenever it reaches 1. So the number of spikes in any period differs from its expectation by less
 * than one. Not thread-safe.
 */
final class RegularSpikes {
  private final TimeConfig time;
  private final NeuronTable ratesHz;
  private final int[] candidates;
  private final double[] initialPhases;
  private final double[] phases;

  /** The neurons with a rate above 0 in {@link #row}, and by how much the phase of each grows in a step. */
  private final int[] active;
  private final double[] increments;
  private int activeCount;
  private int row = -1;
  private int lastStep = Integer.MAX_VALUE;

  /** {@code candidates}: all neurons that ever have a rate above 0, ascending. */
  RegularSpikes(TimeConfig time, NeuronTable ratesHz, int[] candidates, double[] initialPhases) {
    this.time = time;
    this.ratesHz = ratesHz;
    this.candidates = candidates;
    this.initialPhases = initialPhases;
    phases = new double[initialPhases.length];
    active = new int[candidates.length];
    increments = new double[candidates.length];
  }

  /** Writes the neurons that fire in a step, ascending, and returns their number. Steps may come in any order; ascending is fastest. */
  int draw(int step, int[] firing) {
    if (step <= lastStep) {
      System.arraycopy(initialPhases, 0, phases, 0, phases.length);
      lastStep = time.silentSteps();
    }
    int count = 0;
    while (lastStep < step) {
      lastStep++;
      selectRow(time.feedForwardRow(lastStep));
      count = advance(firing);
    }
    return count;
  }

  private void selectRow(int next) {
    if (next == row) {
      return;
    }
    row = next;
    activeCount = 0;
    RealArray rates = ratesHz.rows()[row];
    for (int neuron : candidates) {
      if (rates.get(neuron) > 0) {
        active[activeCount] = neuron;
        increments[activeCount++] = Math.min(1, rates.get(neuron) * time.dtMs() / 1000);
      }
    }
  }

  private int advance(int[] firing) {
    int count = 0;
    for (int i = 0; i < activeCount; i++) {
      int neuron = active[i];
      phases[neuron] += increments[i];
      if (phases[neuron] >= 1) {
        phases[neuron]--;
        firing[count++] = neuron;
      }
    }
    return count;
  }
}
