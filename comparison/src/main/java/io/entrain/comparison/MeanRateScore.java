package io.entrain.comparison;

import io.entrain.attributes.NeuronRole;
import io.entrain.config.ConfigException;
import io.entrain.config.expression.ValueText;
import io.entrain.engine.linalg.Quantiles;
import io.entrain.engine.linalg.Vectors;
import io.entrain.network.NeuronTable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * How well some neurons of a network follow recorded mean rates in one task. The noise of the simulated trials is removed from the
 * explained variances. That of the recording is not known, so it counts as unexplained.
 *
 * @param task from 0
 * @param explained the fraction of the variance over time that the network explains, for all of these neurons together
 * @param explainedAroundMean the same after the mean rate of each neuron is subtracted, in the network and in the recording
 * @param correlation the median over neurons of the correlation between simulated and recorded PSTH
 */
public record MeanRateScore(
    int task, String role, int neurons, double networkHz, double recordedHz, double explained, double explainedAroundMean,
    double correlation) {
  /**
   * Scores each task, and each role of the neurons that were recorded.
   *
   * @param model at least two trials of each task
   * @param recordedHz the recorded rates of each task; NaN for neurons that were not recorded
   * @param roles the role of each neuron; empty if all are trained
   */
  public static List<MeanRateScore> of(SpikeTrains model, List<NeuronTable> recordedHz, double rowMs, double binMs, List<String> roles) {
    int bins = (int) (Math.min(model.periodMs(), recordedHz.getFirst().rows().length * rowMs) / binMs + 1e-6);
    if (bins < 2) {
      throw new ConfigException("`bin` = " + ValueText.plain(binMs) + " ms: must be at most half as long as a trial");
    }
    LearnedRates recorded = new LearnedRates(recordedHz, rowMs, 0, bins, binMs, model.neurons());
    Map<String, List<Integer>> groups =
        IntStream.range(0, model.neurons()).filter(i -> !Double.isNaN(recordedHz.getFirst().get(0, i))).boxed()
            .collect(Collectors.groupingBy(i -> roles.isEmpty() ? NeuronRole.TRAINED : roles.get(i), TreeMap::new, Collectors.toList()));
    List<MeanRateScore> scores = new ArrayList<>();
    for (int task = 0; task < model.tasks(); task++) {
      Sums sums = new Sums(model, task, recorded);
      groups.forEach((role, neurons) -> scores.add(sums.score(role, neurons)));
    }
    return scores;
  }

  /** The spike counts of the simulated trials of a task, added over these trials. */
  private static final class Sums {
    private final int task;
    private final LearnedRates recorded;
    private final int bins;
    private final int trials;
    private final double[][] counts;

    /** The number of ordered pairs of independent trials. */
    private final double pairs;
    /** For each neuron: the squares of the counts in bins, and those of the counts in whole trials. */
    private final double[] squares;
    private final double[] squaredTotals;

    Sums(SpikeTrains model, int task, LearnedRates recorded) {
      this.task = task;
      this.recorded = recorded;
      bins = recorded.bins();
      counts = new double[model.neurons()][bins];
      squares = new double[model.neurons()];
      squaredTotals = new double[model.neurons()];
      List<SpikeTrains.Trial> own = model.ofTask(task).trials();
      trials = own.size();
      Collection<List<SpikeTrains.Trial>> independent = IntStream.range(0, trials).boxed()
          .collect(Collectors.groupingBy(i -> model.antithetic() ? i % 2 : i, Collectors.mapping(own::get, Collectors.toList()))).values();
      independent.forEach(this::add);
      pairs = independent.stream().mapToDouble(group -> (double) group.size() * (trials - group.size())).sum();
    }

    /** Adds trials that are independent of all others. */
    private void add(List<SpikeTrains.Trial> group) {
      double[][] own = new double[counts.length][bins];
      for (SpikeTrains.Trial trial : group) {
        for (int spike = 0; spike < trial.timesMs().length; spike++) {
          int bin = (int) (trial.timesMs()[spike] / recorded.binMs());
          if (bin < bins) {
            own[trial.neurons()[spike]][bin]++;
          }
        }
      }
      for (int neuron = 0; neuron < own.length; neuron++) {
        double total = Vectors.sum(own[neuron]);
        Vectors.addScaled(counts[neuron], own[neuron], 1);
        squares[neuron] += Vectors.dot(own[neuron], own[neuron]);
        squaredTotals[neuron] += total * total;
      }
    }

    /** Squares of means over trials are estimated from products of independent trials, in which their noise cancels. */
    MeanRateScore score(String role, List<Integer> neurons) {
      double error = 0;
      double errorOfMeans = 0;
      double variance = 0;
      double simulated = 0;
      double expected = 0;
      double[] correlations = new double[neurons.size()];
      for (int i = 0; i < correlations.length; i++) {
        int neuron = neurons.get(i);
        double[] x = counts[neuron];
        double[] y = recorded.expected(task * recorded.neurons() + neuron);
        double sumX = Vectors.sum(x);
        double sumY = Vectors.sum(y);
        double ofRecorded = Vectors.dot(y, y) - sumY * sumY / bins;
        error += (Vectors.dot(x, x) - squares[neuron]) / pairs - 2 * Vectors.dot(x, y) / trials + Vectors.dot(y, y);
        errorOfMeans += ((sumX * sumX - squaredTotals[neuron]) / pairs - 2 * sumX * sumY / trials + sumY * sumY) / bins;
        variance += ofRecorded;
        correlations[i] = (Vectors.dot(x, y) - sumX * sumY / bins) / Math.sqrt((Vectors.dot(x, x) - sumX * sumX / bins) * ofRecorded);
        simulated += sumX / trials;
        expected += sumY;
      }
      double seconds = neurons.size() * bins * recorded.binMs() / 1000;
      return new MeanRateScore(
          task, role, neurons.size(), simulated / seconds, expected / seconds, 1 - error / variance, 1 - (error - errorOfMeans) / variance,
          Quantiles.of(correlations).median());
    }
  }
}
