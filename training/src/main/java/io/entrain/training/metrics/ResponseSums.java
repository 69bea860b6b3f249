package io.entrain.training.metrics;

import io.entrain.config.TimeConfig;
import io.entrain.engine.simulation.SimulatedSpikes;
import java.util.Arrays;
import java.util.stream.IntStream;

/** Numbers of spikes of some neurons between two rows of the targets, summed over the trials of one task. Thread-safe. */
public final class ResponseSums {
  private final TimeConfig time;
  private final int[] neurons;

  /** The position of each neuron among those that are counted; -1 for the others. */
  private final int[] columns;
  /** Number of rows before those of the targets. */
  private final int before;
  private final int[][] spikes;
  private int trials;

  private ResponseSums(TimeConfig time, int[] neurons, int before) {
    this.time = time;
    this.neurons = neurons;
    this.before = before;
    columns = new int[neurons.length == 0 ? 0 : neurons[neurons.length - 1] + 1];
    Arrays.fill(columns, -1);
    for (int column = 0; column < neurons.length; column++) {
      columns[neurons[column]] = column;
    }
    spikes = new int[before + time.targetRows()][neurons.length];
  }

  /** {@code neurons}: those whose spikes are counted, from 0, in ascending order. */
  public ResponseSums(TimeConfig time, int[] neurons) {
    this(time, neurons, 0);
  }

  /** Counts the spikes of all neurons, and also those before the first row of the targets. */
  public static ResponseSums fromTheBeginning(TimeConfig time, int neurons) {
    return new ResponseSums(time, IntStream.range(0, neurons).toArray(), Math.ceilDiv(time.stimOffStep(), time.learningInterval()));
  }

  /** Number of rows before those of the targets. */
  public int rowsBefore() {
    return before;
  }

  /** Adds the spikes of one trial. */
  public synchronized void add(SimulatedSpikes trial) {
    trials++;
    int interval = time.learningInterval();
    int lastStep = time.stimOffStep() - before * interval;
    int spike = trial.firstAfter(lastStep);
    for (int[] row : spikes) {
      lastStep += interval;
      for (; spike < trial.size() && trial.steps()[spike] <= lastStep; spike++) {
        int neuron = trial.neurons()[spike];
        if (neuron < columns.length && columns[neuron] >= 0) {
          row[columns[neuron]]++;
        }
      }
    }
  }

  /** Mean rates, spikes per ms, [row][neuron]; to be called after all trials. */
  public synchronized double[][] ratesPerMs() {
    double[][] rates = new double[spikes.length][neurons.length];
    for (int row = 0; row < rates.length; row++) {
      for (int i = 0; i < neurons.length; i++) {
        rates[row][i] = spikes[row][i] / (trials * time.learnEveryMs());
      }
    }
    return rates;
  }

  /** Mean rates, Hz, [row][neuron]; to be called after all trials. */
  public synchronized float[][] ratesHz() {
    float[][] rates = new float[spikes.length][neurons.length];
    for (int row = 0; row < rates.length; row++) {
      for (int i = 0; i < neurons.length; i++) {
        rates[row][i] = (float) (1000 * spikes[row][i] / (trials * time.learnEveryMs()));
      }
    }
    return rates;
  }
}
