package io.entrain.training.metrics;

import io.entrain.config.TimeConfig;
import io.entrain.engine.simulation.RangeView;
import io.entrain.engine.simulation.SpikeObserver;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.network.NeuronRange;
import java.util.Arrays;
import java.util.stream.IntStream;

/** Numbers of spikes of some neurons between two rows of the targets, summed over the trials of one task. Thread-safe. */
public final class ResponseSums {
  private final TimeConfig time;
  private final int[] neurons;
  /** Number of rows before those of the targets. */
  private final int before;
  private final int[][] spikes;
  private int trials;

  private ResponseSums(TimeConfig time, int[] neurons, int before) {
    this.time = time;
    this.neurons = neurons;
    this.before = before;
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

  /** Returns an observer that adds one trial. */
  public synchronized TrialObserver trial() {
    trials++;
    return Counter::new;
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

  private final class Counter implements SpikeObserver {
    private final int stimOff = time.stimOffStep();
    private final int interval = time.learningInterval();
    private final int first;
    private final int[][] counts;
    private final int[] columns;
    private final NeuronRange range;

    private Counter(NeuronRange range) {
      this.range = range;
      first = insertion(range.from());
      counts = new int[spikes.length][insertion(range.to()) - first];
      columns = new int[range.size()];
      Arrays.fill(columns, -1);
      for (int i = 0; i < counts[0].length; i++) {
        columns[neurons[first + i] - range.from()] = i;
      }
    }

    private int insertion(int neuron) {
      int found = Arrays.binarySearch(neurons, neuron);
      return found < 0 ? -found - 1 : found;
    }

    @Override
    public void stepped(int step, RangeView view) {
      int row = before + Math.floorDiv(step - stimOff - 1, interval);
      for (int spike = 0; row >= 0 && row < counts.length && spike < view.spikeCount(); spike++) {
        int column = columns[view.spikingNeuron(spike) - range.from()];
        if (column >= 0) {
          counts[row][column]++;
        }
      }
    }

    @Override
    public void ended(RangeView view) {
      synchronized (ResponseSums.this) {
        for (int row = 0; row < counts.length; row++) {
          for (int i = 0; i < counts[row].length; i++) {
            spikes[row][first + i] += counts[row][i];
          }
        }
      }
    }
  }
}
