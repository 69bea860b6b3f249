package io.entrain.recordings;

import io.entrain.engine.linalg.Vectors;
import io.entrain.hdf5.Hdf5Writer;
import java.util.Arrays;
import java.util.function.IntFunction;

/**
 * The recorded spikes in the trials that were used, stored as {@code entrain test --spikes} stores those of a network: so both can be
 * compared. The trials follow each other on one time axis.
 *
 * @param periodMs length of the window of each trial, ms
 * @param tasks task of each trial, from 0
 * @param folds fold of each trial, from 0
 * @param trial returns the spikes of a trial in order of time, each as {@link #pack}ed number
 */
public record TrialSpikes(double periodMs, int[] tasks, int[] folds, int[] counts, IntFunction<long[]> trial) implements RecordedActivity {
  private static final int NEURON_BITS = 20;
  private static final double UNITS_PER_MS = 1e6;

  /** A spike as one number, so that sorting puts spikes in order of time, then neuron. */
  public static long pack(double timeMs, int neuron) {
    return Math.round(timeMs * UNITS_PER_MS) << NEURON_BITS | neuron;
  }

  @Override
  public void addTo(Hdf5Writer writer, int rows, SessionPart session) {
    int trials = tasks.length;
    long[] offsets = new long[trials + 1];
    for (int i = 0; i < trials; i++) {
      offsets[i + 1] = offsets[i] + counts[i];
    }
    double[] starts = Vectors.of(trials, i -> i * periodMs);
    double[] stops = Arrays.stream(starts).map(start -> start + periodMs).toArray();
    int[][] ofSpike = new int[trials][];
    writer.attribute("/", SpikeDatasets.COUNT, session.neurons().length);
    new SpikeDatasets(offsets, starts, stops, Vectors.select(session.tasks(), tasks))
        .addTo(writer, trials, i -> timesMs(i, starts[i], ofSpike), i -> take(ofSpike, i))
        .ints(SpikeDatasets.FOLD, folds);
  }

  /** The times of the spikes of a trial. Their neurons are stored in {@code neurons}, because sorting takes most of the time. */
  private double[] timesMs(int index, double start, int[][] neurons) {
    long[] spikes = trial.apply(index);
    double[] times = new double[spikes.length];
    neurons[index] = new int[spikes.length];
    for (int i = 0; i < spikes.length; i++) {
      times[i] = start + (spikes[i] >> NEURON_BITS) / UNITS_PER_MS;
      neurons[index][i] = (int) (spikes[i] & (1L << NEURON_BITS) - 1);
    }
    return times;
  }

  /** Releases the neurons of a trial, so that those of many sessions do not add up. */
  private static long[] take(int[][] neurons, int index) {
    int[] numbers = neurons[index];
    neurons[index] = new int[0];
    return Arrays.stream(numbers).asLongStream().toArray();
  }
}
