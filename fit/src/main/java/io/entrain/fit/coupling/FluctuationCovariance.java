package io.entrain.fit.coupling;

import io.entrain.engine.linalg.SparseMatrix;
import io.entrain.engine.linalg.SparseProductKernel;
import io.entrain.engine.parallel.Parallel;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Covariances of the fluctuations in single trials. Spikes are rare, so products are summed over spikes and not over bins. Those of two
 * traces follow from those of traces and spikes, because a trace is the decayed trace of the bin before and its spikes.
 *
 * <p>They are computed for given {@link NeuronPairs}. The bits of a covariance do not depend on which others are computed.
 */
final class FluctuationCovariance {
  private static final int COLUMNS = SparseProductKernel.COLUMNS;

  /** Short trials are joined up to this length, because a neuron has too few spikes in one to repay the visit. */
  private static final int JOINED_BINS = 200;

  private final int bins;

  /** The products of the first {@link #added} ones are added, and those of the others, the expected responses, subtracted. */
  private final List<SpikeCounts> terms;

  private final int added;

  /** The number of the first terms that are single trials. */
  private final int trials;

  private final double samples;
  /** How often overlapping trials count a bin among the samples. */
  private final double repetitions;
  /** The covariance of the counts of all neurons, if it was needed. It is the same at each time constant. */
  private @Nullable SparseMatrix ofAllCounts;
  /** The squared counts of the single trials, if they were needed. */
  private @Nullable List<SpikeCounts> squares;

  /** Of the trials to which the expected responses were fitted. */
  FluctuationCovariance(ExpectedCounts expected) {
    this(expected, List.of());
  }

  /** The same, with what stimulations change in the mean responses. */
  FluctuationCovariance(ExpectedCounts expected, List<SpikeCounts> changes) {
    bins = expected.bins();
    trials = expected.fittedTrials().length;
    added = trials + changes.size();
    List<SpikeCounts> subtracted = expected.components().stream().map(ExpectedCounts.Component::counts).toList();
    terms = Stream.of(expected.fittedCounts(), changes, subtracted).flatMap(List::stream).toList();
    samples = expected.fluctuatingBins() + (double) changes.size() * bins;
    repetitions = expected.repetitions();
  }

  /** Of all trials, around the responses that are fitted to them. */
  static FluctuationCovariance ofAll(BinnedTrials trials) {
    return new FluctuationCovariance(new ExpectedCounts(trials, _ -> true));
  }

  /** Number of bins whose fluctuations were averaged. */
  double samples() {
    return samples;
  }

  private synchronized SparseMatrix ofCounts(int[][] pairs) {
    if (ofAllCounts != null && Arrays.stream(pairs).allMatch(row -> row.length == pairs.length)) {
      return ofAllCounts;
    }
    SparseMatrix ofCounts = meanProducts(terms, bins, pairs, true, this::fillWithCounts);
    if (ofCounts.isDense()) {
      ofAllCounts = ofCounts;
    }
    return ofCounts;
  }

  /** Covariance of the spikes of a neuron (row) with the earlier spike trace of another, 1/ms. */
  SparseMatrix ofCountsWithTraces(double tauMs, int[][] pairs) {
    SpikeTrace trace = new SpikeTrace(tauMs);
    return meanProducts(terms, bins, pairs, false, (term, neurons, tile) -> {
      fillWithCounts(term, neurons, tile);
      trace.applyToColumns(tile, COLUMNS);
    });
  }

  /** Covariance of the rate of a neuron (row) with the earlier spike trace of another, 1/ms^2. */
  SparseMatrix ofRatesWithTraces(double tauMs, int[][] pairs) {
    return toRates(ofCountsWithTraces(tauMs, pairs));
  }

  /** Modifies the matrix. */
  private static SparseMatrix toRates(SparseMatrix withCounts) {
    for (double[] row : withCounts.values()) {
      for (int i = 0; i < row.length; i++) {
        row[i] /= SpikeCounts.BIN_MS;
      }
    }
    return withCounts;
  }

  /**
   * Covariances at a time constant.
   *
   * @param trace the spike trace
   * @param ofCounts covariance of the spikes of neurons in the same bin
   * @param ofTraces covariance of spike traces, 1/ms^2
   * @param withRates covariance of the rate of a neuron (row) with the earlier spike trace of another, 1/ms^2
   */
  record OfTraces(SpikeTrace trace, SparseMatrix ofCounts, SparseMatrix ofTraces, SparseMatrix withRates) {
    /** The covariances with a change of the traces and rates added, as if it had been observed in this fraction of the bins. */
    OfTraces plus(double[] traces, double[] rates, double weight) {
      return new OfTraces(trace, ofCounts, plus(ofTraces, traces, traces, weight), plus(withRates, rates, traces, weight));
    }

    private static SparseMatrix plus(SparseMatrix matrix, double[] left, double[] right, double weight) {
      return matrix.map((i, j, value) -> value + weight * (left[i] * right[j]));
    }

    /** Covariance of the traces at any time, not of their means in bins, 1/ms^2. */
    SparseMatrix atAnyTime() {
      double scale = 1 / (trace.meanOfBin * trace.meanOfBin);
      return ofTraces.map((_, _, value) -> scale * value);
    }
  }

  /** Computes the covariances at a time constant. The pattern of the pairs must be symmetric. */
  OfTraces ofTraces(double tauMs, int[][] pairs) {
    SpikeTrace trace = new SpikeTrace(tauMs);
    SparseMatrix sameBin = ofCounts(pairs);
    double[][] last = new double[pairs.length][terms.size()];
    SparseMatrix withCounts = meanProducts(terms, bins, pairs, false, (term, neurons, tile) -> {
      fillWithCounts(term, neurons, tile);
      double[] next = trace.applyToColumns(tile, COLUMNS);
      for (int column = 0; column < neurons.length; column++) {
        last[neurons[column]][term] = next[column];
      }
    });
    SparseMatrix ofTraces = meanProducts(List.of(SpikeCounts.of(last)), terms.size(), pairs, true, (_, neurons, tile) -> {
      for (int column = 0; column < neurons.length; column++) {
        for (int term = 0; term < terms.size(); term++) {
          tile[term * COLUMNS + column] = -sign(term) * last[neurons[column]][term];
        }
      }
    });
    // Rows are visited in ascending order, so the transposed element is always the next one of its row.
    int[] transposed = new int[pairs.length];
    for (int i = 0; i < pairs.length; i++) {
      double[] row = ofTraces.values()[i];
      for (int k = 0; k < row.length; k++) {
        int j = pairs[i][k];
        double both = withCounts.values()[i][k] + withCounts.values()[j][transposed[j]++];
        double products = trace.decay * trace.ofSpike * both + trace.ofSpike * trace.ofSpike * sameBin.values()[i][k];
        row[k] = (products + row[k]) / (1 - trace.decay * trace.decay);
      }
    }
    return new OfTraces(trace, sameBin, ofTraces, toRates(withCounts));
  }

  /** Computes the standard errors of the covariances of rates (rows) with traces. Only the diagonals of the covariances are used. */
  CovarianceErrors errors(OfTraces covariance, int[][] pairs) {
    SpikeTrace trace = covariance.trace();
    double[] ofTraces = new double[pairs.length];
    List<SpikeCounts> squared = squares();
    SparseMatrix coincidence = meanProducts(squared, bins, pairs, false, (term, neurons, tile) -> {
      fillWithCounts(term, neurons, tile);
      trace.applyToColumns(tile, COLUMNS);
      squareColumns(tile, ofTraces, neurons);
    });
    double[] ofIndependent = new double[pairs.length];
    int[] rows = IntStream.range(0, pairs.length).filter(i -> pairs[i].length > 0).toArray();
    Parallel.forEach(rows.length, index -> {
      int i = rows[index];
      double meanSquare = squared.stream().mapToDouble(trial -> trial.sum(i)).sum() / ((double) trials * bins);
      double[] row = coincidence.values()[i];
      for (int k = 0; k < row.length; k++) {
        double byChance = meanSquare * ofTraces[pairs[i][k]] / samples;
        row[k] = row[k] > byChance ? row[k] / byChance : 1;
      }
      double autocovariance = trace.decay / trace.ofSpike * covariance.withRates().get(i, i) * SpikeCounts.BIN_MS;
      double variance = Math.max(0, covariance.ofCounts().get(i, i)) + 2 * Math.max(0, autocovariance);
      ofIndependent[i] = Math.sqrt(repetitions * variance / samples) / SpikeCounts.BIN_MS;
    });
    return new CovarianceErrors(ofIndependent, coincidence);
  }

  private synchronized List<SpikeCounts> squares() {
    if (squares == null) {
      squares = terms.subList(0, trials).stream().map(SpikeCounts::squared).toList();
    }
    return squares;
  }

  /** Squares the values of a tile, and adds those of each column to the sum of its neuron. */
  private static void squareColumns(double[] tile, double[] sums, int[] neurons) {
    double[] ofColumns = new double[COLUMNS];
    for (int row = 0; row < tile.length; row += COLUMNS) {
      for (int column = 0; column < COLUMNS; column++) {
        tile[row + column] *= tile[row + column];
        ofColumns[column] += tile[row + column];
      }
    }
    for (int column = 0; column < neurons.length; column++) {
      sums[neurons[column]] += ofColumns[column];
    }
  }

  private double sign(int term) {
    return term < added ? 1 : -1;
  }

  private void fillWithCounts(int term, int[] neurons, double[] tile) {
    SpikeCounts counts = terms.get(term);
    for (int column = 0; column < neurons.length; column++) {
      for (int i = counts.offsets()[neurons[column]]; i < counts.offsets()[neurons[column] + 1]; i++) {
        tile[counts.bins()[i] * COLUMNS + column] = sign(term) * counts.counts()[i];
      }
    }
  }

  /** The second factor of a product. */
  @FunctionalInterface
  private interface Tiles {
    /** Fills a tile of zeros, {@code [bin][column]}, with a column for each of these neurons. */
    void fill(int term, int[] neurons, double[] tile);
  }

  /**
   * Mean over the bins of the count of a neuron in the factors (row), multiplied by a value of another neuron. Each tile of columns is
   * multiplied only by the rows that need one of them.
   *
   * @param symmetric whether the pairs and the result are known to be, so that only half of it is computed
   */
  private SparseMatrix meanProducts(List<SpikeCounts> factors, int length, int[][] pairs, boolean symmetric, Tiles tiles) {
    SparseMatrix means = SparseMatrix.zeros(pairs);
    int[] columns = NeuronPairs.union(Arrays.stream(pairs).distinct().toList());
    SparseProductKernel kernel = SparseProductKernel.create();
    int together = Math.max(1, JOINED_BINS / Math.max(1, length));
    List<SpikeCounts> joined =
        Parallel.map(factors.stream().gather(Gatherers.windowFixed(together)).toList(), part -> SpikeCounts.concatenate(part, length));
    Parallel.forEach(Math.ceilDiv(columns.length, COLUMNS), block -> {
      int[] neurons = Arrays.copyOfRange(columns, block * COLUMNS, Math.min(columns.length, (block + 1) * COLUMNS));
      int end = neurons[neurons.length - 1] + 1;
      int[] rows = IntStream.range(0, symmetric ? end : pairs.length).filter(i -> hasAny(pairs[i], neurons[0], end)).toArray();
      double[] tile = new double[length * COLUMNS];
      double[] joinedTiles = new double[together * tile.length];
      double[] sums = new double[rows.length * COLUMNS];
      for (int term = 0; term < factors.size(); term++) {
        Arrays.fill(tile, 0);
        tiles.fill(term, neurons, tile);
        System.arraycopy(tile, 0, joinedTiles, term % together * tile.length, tile.length);
        if ((term + 1) % together == 0 || term + 1 == factors.size()) {
          SpikeCounts counts = joined.get(term / together);
          kernel.add(rows, counts.offsets(), counts.bins(), counts.counts(), joinedTiles, sums);
        }
      }
      store(sums, rows, neurons, symmetric, means);
    });
    return means;
  }

  /** Stores the means of the sums of a tile that are needed. If they are symmetric, those of earlier rows are also stored transposed. */
  private void store(double[] sums, int[] rows, int[] neurons, boolean symmetric, SparseMatrix means) {
    int[] transposed = new int[neurons.length];
    for (int row = 0; row < rows.length; row++) {
      int[] needed = means.columns()[rows[row]];
      int next = below(needed, neurons[0]);
      for (int column = 0; column < neurons.length && next < needed.length; column++) {
        if (needed[next] == neurons[column]) {
          double mean = sums[row * COLUMNS + column] / samples;
          means.values()[rows[row]][next++] = mean;
          if (symmetric && rows[row] < neurons[0]) {
            means.values()[neurons[column]][transposed[column]++] = mean;
          }
        }
      }
    }
  }

  /** Whether one of some ascending numbers is at least {@code from} and below {@code to}. */
  private static boolean hasAny(int[] ascending, int from, int to) {
    int next = below(ascending, from);
    return next < ascending.length && ascending[next] < to;
  }

  /** How many of some ascending numbers are below a bound. */
  private static int below(int[] ascending, int bound) {
    boolean consecutive = bound < ascending.length && ascending[bound] == bound;
    int found = consecutive ? bound : Arrays.binarySearch(ascending, bound);
    return found < 0 ? -found - 1 : found;
  }
}
