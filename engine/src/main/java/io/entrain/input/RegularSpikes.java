package io.entrain.input;

import io.entrain.config.TimeConfig;
import io.entrain.engine.linalg.RealArray;

/**
 * Regular spikes of the feed-forward neurons in one trial. The phase of a neuron begins at a random number from [0, 1) and grows with the
 * integral of its rate; the neuron fires whenever it reaches 1. So the number of spikes in any period differs from its expectation by less
 * than one. Not thread-safe.
 */
final class RegularSpikes implements InputFiring {
  private final TimeConfig time;
  private final SparseRates rates;
  private final double[] initialPhases;
  private final double[] phases;

  /** The neurons that have a rate in {@link #row}, and by how much the phase of each grows in a step. */
  private int[] active = {};
  private final double[] increments;

  private final int interval;
  private int row;
  private int lastStepOfRow;
  private int lastStep = Integer.MAX_VALUE;

  RegularSpikes(TimeConfig time, SparseRates rates, double[] initialPhases) {
    this.time = time;
    this.rates = rates;
    interval = time.feedForwardInterval();
    this.initialPhases = initialPhases;
    phases = new double[initialPhases.length];
    increments = new double[initialPhases.length];
  }

  @Override
  public int draw(int step, int[] firing) {
    if (step <= lastStep) {
      System.arraycopy(initialPhases, 0, phases, 0, phases.length);
      lastStep = time.silentSteps();
      selectRow(0, time.stimOffStep() + interval);
    }
    int count = 0;
    while (lastStep < step) {
      lastStep++;
      if (lastStep > lastStepOfRow) {
        selectRow(row + 1, lastStepOfRow + interval);
      }
      count = advance(firing);
    }
    return count;
  }

  private void selectRow(int next, int until) {
    lastStepOfRow = until;
    row = next;
    active = rates.rows()[row].neurons();
    RealArray ratesHz = rates.rows()[row].ratesHz();
    for (int i = 0; i < active.length; i++) {
      double increment = ratesHz.get(i) * time.dtMs() / 1000;
      increments[i] = increment > 1 ? 1 : increment > 0 ? increment : 0;
    }
  }

  private int advance(int[] firing) {
    int count = 0;
    for (int i = 0; i < active.length; i++) {
      int neuron = active[i];
      double phase = phases[neuron] + increments[i];
      int spikes = Math.min((int) phase, 1); // a processor would mispredict a branch
      phases[neuron] = phase - spikes;
      firing[count] = neuron;
      count += spikes;
    }
    return count;
  }
}
