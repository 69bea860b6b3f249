package io.entrain.coupling;

import io.entrain.linalg.SparseProductKernel;
import io.entrain.parallel.Parallel;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Covariances of the fluctuations in single trials. Spikes are rare, so products are summed over spikes and not over bins. Those of two
 * traces follow from those of traces and spikes, because a trace is the decayed trace of the bin before and its spikes.
 */
final class FluctuationCovariance {
  private static final int COLUMNS = SparseProductKernel.COLUMNS;

  private final int bins;

  /** The products of the first {@link #added} ones are added, and those of the others, the expected responses, subtracted. */
  private final List<SpikeCounts> terms;

  private final int added;

  /** The number of the first terms that are single trials. */
  private final int trials;

  private final double samples;
  private double @Nullable [][] ofCounts;

  /** Of the trials to which the expected responses were fitted. */
  FluctuationCovariance(ExpectedCounts expected, int bins) {
    this(expected, bins, List.of());
  }

  /** The same, with what stimulations change in the mean responses. */
  FluctuationCovariance(ExpectedCounts expected, int bins, List<SpikeCounts> changes) {
    this.bins = bins;
    trials = expected.fittedTrials().length;
    added = trials + changes.size();
    List<SpikeCounts> subtracted = expected.components().stream().map(ExpectedCounts.Component::counts).toList();
    terms = Stream.of(expected.fittedCounts(), changes, subtracted).flatMap(List::stream).toList();
    samples = expected.fluctuatingBins() + (double) changes.size() * bins;
  }

  /** Number of bins whose fluctuations were averaged. */
  double samples() {
    return samples;
  }

  /** Covariance of the spikes of neurons in the same bin. It is computed when it is first needed. */
  synchronized double[][] ofCounts() {
    if (ofCounts == null) {
      ofCounts = meanProducts(terms, bins, true, this::fillWithCounts);
    }
    return ofCounts;
  }

  /** Covariance of the spikes of some neurons (first index) with the earlier spike traces of all, 1/ms. */
  double[][] ofCountsWithTraces(int[] targets, double tauMs) {
    SpikeTrace trace = new SpikeTrace(tauMs);
    return meanProducts(terms.stream().map(term -> term.select(targets)).toList(), bins, false, (term, first, tile) -> {
      fillWithCounts(term, first, tile);
      trace.applyToColumns(tile, COLUMNS);
    });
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
    double[][] sameBin = ofCounts();
    int neurons = sameBin.length;
    double[][] last = new double[neurons][terms.size()];
    double[][] withCounts = meanProducts(terms, bins, false, (term, first, tile) -> {
      fillWithCounts(term, first, tile);
      double[] next = trace.applyToColumns(tile, COLUMNS);
      for (int neuron = first; neuron < Math.min(neurons, first + COLUMNS); neuron++) {
        last[neuron][term] = next[neuron - first];
      }
    });
    double[][] ofTraces = meanProducts(List.of(SpikeCounts.of(last)), terms.size(), true, (_, first, tile) -> {
      for (int neuron = first; neuron < Math.min(neurons, first + COLUMNS); neuron++) {
        for (int term = 0; term < terms.size(); term++) {
          tile[term * COLUMNS + neuron - first] = -sign(term) * last[neuron][term];
        }
      }
    });
    Parallel.forEach(neurons, i -> {
      for (int j = 0; j < neurons; j++) {
        double products =
            trace.decay * trace.ofSpike * (withCounts[i][j] + withCounts[j][i]) + trace.ofSpike * trace.ofSpike * sameBin[i][j];
        ofTraces[i][j] = (products + ofTraces[i][j]) / (1 - trace.decay * trace.decay);
      }
    });
    for (double[] row : withCounts) {
      Arrays.setAll(row, i -> row[i] / SpikeCounts.BIN_MS);
    }
    return new OfTraces(trace, ofTraces, withCounts);
  }

  /** Computes the standard errors of the covariances of rates with traces. */
  CovarianceErrors errors(OfTraces covariance) {
    SpikeTrace trace = covariance.trace();
    List<SpikeCounts> squares = terms.subList(0, trials).stream().map(SpikeCounts::squared).toList();
    double[][] sameBin = ofCounts();
    int neurons = sameBin.length;
    double[] ofTraces = new double[neurons];
    double[][] coincidence = meanProducts(squares, bins, false, (term, first, tile) -> {
      fillWithCounts(term, first, tile);
      trace.applyToColumns(tile, COLUMNS);
      squareColumns(tile, ofTraces, first);
    });
    double[] ofIndependent = new double[neurons];
    Parallel.forEach(neurons, i -> {
      double meanSquare = squares.stream().mapToDouble(trial -> trial.sum(i)).sum() / ((double) trials * bins);
      Arrays.setAll(coincidence[i], j -> {
        double byChance = meanSquare * ofTraces[j] / samples;
        return coincidence[i][j] > byChance ? coincidence[i][j] / byChance : 1;
      });
      double autocovariance = trace.decay / trace.ofSpike * covariance.withRates()[i][i] * SpikeCounts.BIN_MS;
      ofIndependent[i] = Math.sqrt((Math.max(0, sameBin[i][i]) + 2 * Math.max(0, autocovariance)) / samples) / SpikeCounts.BIN_MS;
    });
    return new CovarianceErrors(ofIndependent, coincidence);
  }

  /** Squares the values of a tile, and adds those of each column to the sum of its neuron. */
  private static void squareColumns(double[] tile, double[] sums, int first) {
    double[] ofColumns = new double[COLUMNS];
    for (int row = 0; row < tile.length; row += COLUMNS) {
      for (int column = 0; column < COLUMNS; column++) {
        tile[row + column] *= tile[row + column];
        ofColumns[column] += tile[row + column];
      }
    }
    for (int neuron = first; neuron < Math.min(sums.length, first + COLUMNS); neuron++) {
      sums[neuron] += ofColumns[neuron - first];
    }
  }

  private double sign(int term) {
    return term < added ? 1 : -1;
  }

  private void fillWithCounts(int term, int first, double[] tile) {
    SpikeCounts counts = terms.get(term);
    for (int neuron = first; neuron < Math.min(counts.neurons(), first + COLUMNS); neuron++) {
      for (int i = counts.offsets()[neuron]; i < counts.offsets()[neuron + 1]; i++) {
        tile[counts.bins()[i] * COLUMNS + neuron - first] = sign(term) * counts.counts()[i];
      }
    }
  }

  /** The second factor of a product. */
  @FunctionalInterface
  private interface Tiles {
    /** Fills a tile of zeros, {@code [bin][neuron]}, for the neurons from {@code first} on. */
    void fill(int term, int first, double[] tile);
  }

  /**
   * Mean over the bins of the count of each neuron of the factors (first index), multiplied by a value of each recorded neuron.
   *
   * @param symmetric whether the result is known to be, so that only half of it is computed
   */
  private double[][] meanProducts(List<SpikeCounts> factors, int length, boolean symmetric, Tiles tiles) {
    int neurons = terms.getFirst().neurons();
    double[][] means = new double[factors.getFirst().neurons()][neurons];
    SparseProductKernel kernel = SparseProductKernel.create();
    Parallel.forEach(Math.ceilDiv(neurons, COLUMNS), block -> {
      int first = block * COLUMNS;
      double[] tile = new double[length * COLUMNS];
      int end = Math.min(neurons, first + COLUMNS);
      int rows = symmetric ? end : means.length;
      double[] sums = new double[rows * COLUMNS];
      for (int term = 0; term < factors.size(); term++) {
        Arrays.fill(tile, 0);
        tiles.fill(term, first, tile);
        SpikeCounts counts = factors.get(term);
        kernel.add(rows, counts.offsets(), counts.bins(), counts.counts(), tile, sums);
      }
      for (int i = 0; i < rows; i++) {
        for (int j = first; j < end; j++) {
          means[i][j] = sums[i * COLUMNS + j - first] / samples;
          if (symmetric && i < first) {
            means[j][i] = means[i][j];
          }
        }
      }
    });
    return means;
  }
}
