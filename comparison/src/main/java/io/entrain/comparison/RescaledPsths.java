package io.entrain.comparison;

import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.network.NeuronTable;
import io.entrain.recordings.SessionPart;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The PSTHs of simulated trials, scaled so that each neuron has a given mean rate, and their scores. The odd and the even trials are scaled
 * separately, so that their noise cancels in the product of their errors.
 */
public final class RescaledPsths {
  /** This fraction of the wanted rate is added before the scaling, so that a neuron without spikes gets a constant rate. */
  private static final double FLOOR = 0.01;

  private final SpikeTrains model;
  private final double binMs;
  private final int bins;
  /** The expected number of spikes in both halves, {@code [task * neurons + neuron][bin]}. */
  private final List<double[][]> halves;

  /**
   * Counts and scales the spikes.
   *
   * @param model at least two trials of each task
   * @param ratesPerMs the mean rate that each neuron gets, over all tasks
   */
  public RescaledPsths(SpikeTrains model, double[] ratesPerMs, double binMs) {
    this.model = model;
    this.binMs = binMs;
    bins = (int) (model.periodMs() / binMs + 1e-9);
    halves = Parallel.map(2, parity -> half(parity, ratesPerMs));
  }

  /** The mean rate of each neuron, spikes per ms. */
  public static double[] ratesPerMs(SpikeTrains trials) {
    double[] rates = new double[trials.neurons()];
    for (SpikeTrains.Trial trial : trials.trials()) {
      for (int neuron : trial.neurons()) {
        rates[neuron]++;
      }
    }
    return Arrays.stream(rates).map(spikes -> spikes / (trials.trials().size() * trials.periodMs())).toArray();
  }

  private double[][] half(int parity, double[] wanted) {
    SpikeTrains own = model.half(parity);
    double[] rates = ratesPerMs(own);
    BinnedSpikes.Sums sums = BinnedSpikes.sums(own, model.neurons(), model.tasks(), bins, binMs);
    return IntStream.range(0, sums.counts().length).mapToObj(series -> {
      int neuron = series % model.neurons();
      double floor = FLOOR * wanted[neuron];
      double scale = floor > 0 ? wanted[neuron] / (rates[neuron] + floor) : 0;
      return Arrays.stream(sums.counts()[series]).map(count -> scale * (count / sums.trials()[series] + floor * binMs)).toArray();
    }).toArray(double[][]::new);
  }

  /** The noise-corrected R^2 in the trials of a fold, from 1, or in all trials if it is 0. Recorded neurons are the first ones. */
  public double score(List<SessionTrials> sessions, int fold) {
    return detailedScore(sessions, fold).value();
  }

  /**
   * A score.
   *
   * @param error its standard error from the noise of the simulated trials alone
   * @param signal the variance of the recorded responses that it is a fraction of
   */
  record Score(double value, double error, double signal) {}

  Score detailedScore(List<SessionTrials> sessions, int fold) {
    double[] total = new double[3];
    SessionPart.map(sessions, session -> sums(session, fold)).forEach(sums -> Vectors.addScaled(total, sums, 1));
    return new Score(1 - total[0] / total[1], Math.sqrt(total[2]) / total[1], total[1]);
  }

  /** The squared error, the signal variance, and the sampling variance of the first. */
  private double[] sums(SessionTrials session, int fold) {
    int[] neurons = session.part().neurons();
    SpikeTrains trials = session.inFold(fold);
    int common = Responses.bins(model, trials, binMs);
    BinnedSpikes recorded = new BinnedSpikes(trials, neurons.length, model.tasks(), common, binMs);
    double[] sums = new double[3];
    recorded.repeatedSeries().forEach(series -> {
      double[] mean = recorded.mean(series);
      int simulated = series / neurons.length * model.neurons() + neurons[series % neurons.length];
      double error = error(simulated, mean);
      // The distance of the recording from its own mean is minus the noise of that mean.
      sums[0] += error + recorded.squaredDistance(mean, series);
      sums[1] += recorded.signalVariance(series);
      double noise = noiseOfHalf(simulated);
      sums[2] += noise * (noise + 2 * Math.max(0, error)) / common;
    });
    return sums;
  }

  /** The explained fraction of the variance of mean rates, which are NaN for neurons that were not recorded. */
  public double scoreOfRates(List<NeuronTable> ratesHz, double rowMs) {
    LearnedRates learned = new LearnedRates(ratesHz, rowMs, 0, bins, binMs, model.neurons());
    double error = 0;
    double variance = 0;
    for (int series = 0; series < halves.getFirst().length; series++) {
      double[] expected = learned.expected(series);
      if (!Double.isNaN(Vectors.mean(expected))) {
        error += error(series, expected);
        variance += Vectors.variance(expected);
      }
    }
    return 1 - error / variance;
  }

  /** The variance that single spikes give a bin of one half. */
  private double noiseOfHalf(int series) {
    double[] difference = Vectors.difference(halves.getFirst()[series], halves.getLast()[series]);
    return Vectors.dot(difference, difference) / (2 * difference.length);
  }

  private double error(int series, double[] expected) {
    double sum = 0;
    for (int bin = 0; bin < expected.length; bin++) {
      sum += (halves.getFirst()[series][bin] - expected[bin]) * (halves.getLast()[series][bin] - expected[bin]);
    }
    return sum / expected.length;
  }
}
