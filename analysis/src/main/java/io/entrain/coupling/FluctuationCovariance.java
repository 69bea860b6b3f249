package io.entrain.coupling;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Covariances of the fluctuations in single trials. Spikes are rare, so products are summed over spikes and not over bins. Those of two
 * traces follow from those of traces and spikes, because a trace is the decayed trace of the bin before and its spikes.
 */
final class FluctuationCovariance {
  /** Postsynaptic neurons that a thread computes together. */
  private static final int TOGETHER = 16;

  private final int bins;
  private final List<SpikeCounts> added;
  private final List<SpikeCounts> subtracted;
  private final double samples;
  private final double[][] ofCounts;

  /** Of the trials to which the expected responses were fitted. */
  FluctuationCovariance(ExpectedCounts expected, int bins) {
    this(expected, bins, List.of());
  }

  /** The same, with what stimulations change in the mean responses. */
  FluctuationCovariance(ExpectedCounts expected, int bins, List<SpikeCounts> changes) {
    this.bins = bins;
    added = Stream.concat(expected.fittedCounts().stream(), changes.stream()).toList();
    subtracted = expected.components().stream().map(ExpectedCounts.Component::counts).toList();
    samples = expected.fluctuatingBins() + (double) changes.size() * bins;
    ofCounts = products(counts -> counts);
  }

  /** Number of bins whose fluctuations were averaged. */
  double samples() {
    return samples;
  }

  /** Covariance of the spikes of neurons in the same bin. */
  double[][] ofCounts() {
    return ofCounts;
  }

  /**
   * Covariances at a time constant.
   *
   * @param trace the spike trace
   * @param ofTraces covariance of spike traces, 1/ms^2
   * @param withRates covariance of the rate of a neuron (first index) with the earlier spike trace of another, 1/ms^2
   */
  record OfTraces(SpikeTrace trace, double[][] ofTraces, double[][] withRates) {
    /** The covariances with a change of the traces and rates added, as if it had been observed in this fraction of the bins. */
    OfTraces plus(double[] traces, double[] rates, double weight) {
      return new OfTraces(trace, plus(ofTraces, traces, traces, weight), plus(withRates, rates, traces, weight));
    }

    private static double[][] plus(double[][] matrix, double[] left, double[] right, double weight) {
      return IntStream.range(0, matrix.length)
          .mapToObj(i -> IntStream.range(0, right.length).mapToDouble(j -> matrix[i][j] + weight * (left[i] * right[j])).toArray())
          .toArray(double[][]::new);
    }

    /** Covariance of the traces at any time, not of their means in bins, 1/ms^2. */
    double[][] atAnyTime() {
      double scale = 1 / (trace.meanOfBin * trace.meanOfBin);
      return Arrays.stream(ofTraces).map(row -> Arrays.stream(row).map(value -> scale * value).toArray()).toArray(double[][]::new);
    }
  }

  /** Computes the covariances at a time constant. */
  OfTraces ofTraces(double tauMs) {
    SpikeTrace trace = new SpikeTrace(tauMs);
    List<double[]> last = new ArrayList<>();
    double[][] withCounts = products(counts -> {
      last.add(trace.apply(counts));
      return counts;
    });
    int neurons = withCounts.length;
    double[][] rows = last.toArray(double[][]::new);
    int[] all = IntStream.range(0, rows.length).toArray();
    double[][] ofTraces = new double[neurons][neurons];
    IntStream.range(0, neurons).parallel().forEach(i -> {
      double[] factors = IntStream.range(0, rows.length).mapToDouble(k -> k < added.size() ? -rows[k][i] : rows[k][i]).toArray();
      double[] sum = ofTraces[i];
      RowSums.add(sum, rows, all, factors, 0, factors.length);
      for (int j = 0; j < neurons; j++) {
        double products =
            trace.decay * trace.ofSpike * (withCounts[i][j] + withCounts[j][i]) + trace.ofSpike * trace.ofSpike * ofCounts[i][j];
        sum[j] = (products + sum[j] / samples) / (1 - trace.decay * trace.decay);
      }
    });
    for (double[] row : withCounts) {
      Arrays.setAll(row, i -> row[i] / SpikeCounts.BIN_MS);
    }
    return new OfTraces(trace, ofTraces, withCounts);
  }

  /** Mean over the bins of the count of each neuron (first index), multiplied by a function of the counts of each other. */
  private double[][] products(Function<double[][], double[][]> function) {
    int neurons = added.getFirst().neurons();
    double[][] sums = new double[neurons][neurons];
    for (SpikeCounts counts : added) {
      add(counts, 1, function, sums);
    }
    for (SpikeCounts counts : subtracted) {
      add(counts, -1, function, sums);
    }
    for (double[] row : sums) {
      Arrays.setAll(row, i -> row[i] / samples);
    }
    return sums;
  }

  private void add(SpikeCounts counts, double sign, Function<double[][], double[][]> function, double[][] sums) {
    double[][] dense = new double[sums.length][bins];
    counts.addTo(dense, 1);
    double[][] rows = transposed(function.apply(dense), sign);
    IntStream.rangeClosed(0, (sums.length - 1) / TOGETHER).parallel().forEach(block -> {
      for (int neuron = block * TOGETHER; neuron < Math.min(sums.length, (block + 1) * TOGETHER); neuron++) {
        RowSums.add(sums[neuron], rows, counts.bins(), counts.counts(), counts.offsets()[neuron], counts.offsets()[neuron + 1]);
      }
    });
  }

  private double[][] transposed(double[][] values, double factor) {
    double[][] result = new double[bins][values.length];
    for (int neuron = 0; neuron < values.length; neuron++) {
      for (int bin = 0; bin < bins; bin++) {
        result[bin][neuron] = factor * values[neuron][bin];
      }
    }
    return result;
  }
}
