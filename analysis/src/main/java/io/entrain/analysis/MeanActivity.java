package io.entrain.analysis;

import io.entrain.config.TimeConfig;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.input.SparseRates;
import io.entrain.training.metrics.ResponseSums;
import java.util.Arrays;

/**
 * Firing rates and spike traces over time, averaged over trials of one task. A row belongs to a row of the targets: it ends when the
 * weights would be updated. Each row has a number for every neuron, the feed-forward neurons last.
 *
 * @param rates mean firing rate in each row, [row][neuron], spikes per ms
 * @param traces mean spike trace at the end of each row, the same
 */
public record MeanActivity(double[][] rates, double[][] traces) {
  /**
   * The mean over trials.
   *
   * @param spikes those of all neurons from the beginning of each trial
   * @param feedForwardRates given rates of the feed-forward neurons, Hz
   */
  public static MeanActivity of(NetworkModel model, ResponseSums spikes, SparseRates feedForwardRates) {
    TimeConfig time = model.time();
    int neurons = model.neurons();
    int before = spikes.rowsBefore();
    double[][] rates =
        Arrays.stream(spikes.ratesPerMs()).map(row -> Arrays.copyOf(row, neurons + model.feedForward())).toArray(double[][]::new);
    int steps = time.learningInterval();
    int last = Math.min(time.targetRows() * steps, time.steps() - time.stimOffStep());
    for (int step = 0; model.feedForward() > 0 && step < last; step++) {
      SparseRates.Row inputs = feedForwardRates.rows()[step / time.feedForwardInterval()];
      for (int i = 0; i < inputs.neurons().length; i++) {
        rates[before + step / steps][neurons + inputs.neurons()[i]] += inputs.ratesHz().get(i) / (1000 * steps);
      }
    }
    double[][] traces = filter(rates, model.constants().synapses().tauPlasMs(), time.learnEveryMs());
    return new MeanActivity(Arrays.copyOfRange(rates, before, rates.length), Arrays.copyOfRange(traces, before, rates.length));
  }

  /** The traces that follow if the rate is constant within each row. */
  private static double[][] filter(double[][] rates, double[] tau, double rowMs) {
    double[][] traces = new double[rates.length][rates[0].length];
    for (int neuron = 0; neuron < rates[0].length; neuron++) {
      double kept = StrictMath.exp(-rowMs / tau[neuron % tau.length]);
      double trace = 0;
      for (int row = 0; row < rates.length; row++) {
        trace = kept * trace + (1 - kept) * rates[row][neuron];
        traces[row][neuron] = trace;
      }
    }
    return traces;
  }

  /** The mean of this and another half of the trials. */
  public MeanActivity mean(MeanActivity other) {
    return new MeanActivity(mean(rates, other.rates), mean(traces, other.traces));
  }

  private static double[][] mean(double[][] one, double[][] other) {
    double[][] mean = new double[one.length][one[0].length];
    for (int row = 0; row < mean.length; row++) {
      int current = row;
      Arrays.setAll(mean[row], neuron -> (one[current][neuron] + other[current][neuron]) / 2);
    }
    return mean;
  }

  /** The mean rate of each neuron over all rows, spikes per ms. */
  public double[] meanRates() {
    double[] mean = new double[rates[0].length];
    for (double[] row : rates) {
      for (int neuron = 0; neuron < mean.length; neuron++) {
        mean[neuron] += row[neuron] / rates.length;
      }
    }
    return mean;
  }
}
