package io.entrain.comparison;

import io.entrain.engine.linalg.Quantiles;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import java.util.Arrays;
import java.util.List;

/**
 * A network compared with a recording of the same neurons and tasks. The arrays have one value per neuron, averaged over tasks; NaN if it
 * is not defined. The statistics are those of all trials; the scores are those in the held-out trials, if there are any.
 *
 * @param correlation correlation of the mean response of the network over its trials with that of the recording
 * @param ceiling the highest correlation that can be expected, because the recorded mean response contains noise
 * @param bitsPerSpike how much better the network predicts the recorded spikes than the mean rate of the neuron does, in bits per spike
 * @param variances what the network explains of the recorded response
 * @param spread standard deviation, over the folds that the network was fitted to, of the share that it explains; NaN if there are few
 */
public record Comparison(
    SpikeStatistics model,
    SpikeStatistics recorded,
    double[] correlation,
    double[] ceiling,
    double[] bitsPerSpike,
    NeuronVariances variances,
    double spread) {
  /** {@code responses}: those of the network and of the scored trials. */
  static Comparison of(SpikeTrains recorded, Responses responses, NeuronVariances variances, double spread) {
    BinnedSpikes ofModel = responses.model();
    BinnedSpikes ofRecording = responses.recorded();
    List<SpikeStatistics> statistics = Parallel.map(List.of(ofModel.spikes(), recorded), SpikeStatistics::of);
    return new Comparison(
        statistics.getFirst(),
        statistics.getLast(),
        responses.meanOverTasks(series -> BinnedSpikes.correlation(ofModel.sum(series), ofRecording.sum(series))),
        responses.meanOverTasks(series -> Math.sqrt(Math.clamp(ofRecording.signalVariance(series) / ofRecording.variance(series), 0, 1))),
        responses.meanOverTasks(series -> recorded.binned() ? Double.NaN : bitsPerSpike(ofModel, ofRecording, series)),
        variances, spread);
  }

  static Comparison join(NeuronSets sessions, List<Comparison> parts, NeuronVariances variances, double spread) {
    return new Comparison(
        SpikeStatistics.join(sessions, parts.stream().map(Comparison::model).toList()),
        SpikeStatistics.join(sessions, parts.stream().map(Comparison::recorded).toList()), sessions.join(parts, Comparison::correlation),
        sessions.join(parts, Comparison::ceiling), sessions.join(parts, Comparison::bitsPerSpike),
        variances, spread);
  }

  /** Share of the explainable variance of the response of each neuron that the network explains; NaN if noise hides all variance. */
  public double[] explained() {
    return variances.sharesOfNetwork();
  }

  /**
   * Log-likelihood of the recorded spikes under a Poisson process with the rates of the network, compared with one with the mean recorded
   * rate. To avoid rates of 0, the network gets one more trial, with its mean rate.
   */
  private static double bitsPerSpike(BinnedSpikes model, BinnedSpikes recorded, int series) {
    double[] counts = recorded.sum(series);
    double spikes = Vectors.sum(counts);
    double mean = spikes / counts.length / recorded.trials(series);
    double modelMean = Arrays.stream(model.sum(series)).average().orElse(0) / model.trials(series);
    if (spikes == 0 || modelMean == 0) {
      return Double.NaN;
    }
    double sum = 0;
    for (int bin = 0; bin < counts.length; bin++) {
      double rate = (model.sum(series)[bin] + modelMean) / (model.trials(series) + 1);
      sum += counts[bin] * StrictMath.log(rate / mean) - recorded.trials(series) * (rate - mean);
    }
    return sum / spikes / StrictMath.log(2);
  }

  /** Distance of two distributions (Kolmogorov and Smirnov): the largest difference between their cumulative distributions, 0 to 1. */
  public static double distance(double[] one, double[] other) {
    double[] x = Quantiles.of(one).sorted();
    double[] y = Quantiles.of(other).sorted();
    if (x.length == 0 || y.length == 0) {
      return Double.NaN;
    }
    double largest = 0;
    int i = 0;
    int j = 0;
    while (i < x.length && j < y.length) {
      double value = Math.min(x[i], y[j]);
      while (i < x.length && x[i] == value) {
        i++;
      }
      while (j < y.length && y[j] == value) {
        j++;
      }
      largest = Math.max(largest, Math.abs((double) i / x.length - (double) j / y.length));
    }
    return largest;
  }
}
