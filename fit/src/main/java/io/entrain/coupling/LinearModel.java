package io.entrain.coupling;

import io.entrain.comparison.SpikeTrains;
import io.entrain.linalg.SparseMatrix;
import io.entrain.linalg.Vectors;
import io.entrain.perturbation.Estimate;
import io.entrain.random.RandomStream;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.ejml.data.DMatrixRMaj;
import org.ejml.dense.row.CommonOps_DDRM;
import org.ejml.dense.row.factory.LinearSolverFactory_DDRM;
import org.ejml.interfaces.linsol.LinearSolverDense;

/**
 * A second opinion on a recording, independent of any network: ridge regression of the fluctuations of each neuron on the earlier spike
 * traces of all, its own included. Unlike the couplings, it is not sparse, so that what it says of groups of neurons has a standard error.
 * Its memory therefore grows with the square of the number of neurons.
 */
public final class LinearModel {
  /** Standard deviation of the Gaussian that smooths mean responses, in bins. */
  private static final double SMOOTHING_BINS = 3;

  /** Bins at the beginning of a trial whose traces lack the earlier spikes. */
  private static final int INITIAL_BINS = 10;

  /** Keeps the regression solvable if a neuron is silent, 1/ms^2. */
  private static final double MIN_VARIANCE = 1e-12;

  private static final int POWER_ITERATIONS = 100;

  private final BinnedTrials trials;
  private final ExpectedCounts expected;
  private final SpikeTrace trace;
  private final SparseMatrix traceCovariance;
  private final LinearSolverDense<DMatrixRMaj> covariance;

  /** [presynaptic][postsynaptic neuron] */
  private final DMatrixRMaj weights;

  /**
   * How a change of some rates acts on the mean rate of a group, Hz.
   *
   * @param forward according to the trials as they were recorded
   * @param backward according to the same trials with time reversed. Input that the neurons share gives the same in both directions
   */
  public record Influence(Estimate forward, Estimate backward) {}

  /**
   * @param undisturbed trials without stimulation, with at least two of one task
   * @param tauMs time constant of the spike traces
   */
  public LinearModel(SpikeTrains undisturbed, double tauMs) {
    trials = BinnedTrials.of(undisturbed);
    boolean[] all = new boolean[trials.trials()];
    Arrays.fill(all, true);
    expected = new ExpectedCounts(trials, all);
    int neurons = trials.neurons();
    FluctuationCovariance.OfTraces covariances =
        new FluctuationCovariance(expected, trials.bins()).ofTraces(tauMs, SparseMatrix.densePattern(neurons));
    trace = covariances.trace();
    traceCovariance = covariances.ofTraces();
    // The square of the spectral radius that noise alone would give the weights.
    double penalty = neurons * 2 * tauMs / SpikeCounts.BIN_MS / expected.fluctuatingBins();
    DMatrixRMaj matrix = new DMatrixRMaj(covariances.ofTraces().toDense());
    IntStream.range(0, neurons).forEach(i -> matrix.add(i, i, penalty * matrix.get(i, i) + MIN_VARIANCE));
    covariance = LinearSolverFactory_DDRM.chol(neurons);
    if (!covariance.setA(matrix)) {
      throw new IllegalStateException("the covariance of the spike traces is not positive definite");
    }
    weights = solve(CommonOps_DDRM.transpose(new DMatrixRMaj(covariances.withRates().toDense()), null));
  }

  private DMatrixRMaj solve(DMatrixRMaj right) {
    DMatrixRMaj solution = right.createLike();
    covariance.solve(right, solution);
    return solution;
  }

  /**
   * What a lasting change of rates does to a group, including what its neurons then do to each other. Errors are those over trials.
   *
   * @param changesHz of each neuron, as the group receives them
   */
  public Influence influence(double[] changesHz, int[] group, double durationMs) {
    double[][] sent = expected.fluctuations(solve(new DMatrixRMaj(changesHz)).getData());
    double[][] received = expected.fluctuations(sensitivities(group, durationMs));
    return new Influence(meanProduct(sent, received), meanProduct(reversed(sent), reversed(received)));
  }

  /** The fraction of the trials in which a neuron of one set and one of the other were both observed, on average over such pairs. */
  public double observedTogether(int[] some, int[] others) {
    JointObservation observation = trials.observation();
    int all = observation.trials();
    return Arrays.stream(some).flatMap(one -> Arrays.stream(others).map(other -> observation.together(one, other))).average().orElse(all)
        / all;
  }

  /** How much a lasting input to each neuron of a group raises the mean rate of the group, on average over the time that it lasts. */
  private double[] sensitivities(int[] group, double durationMs) {
    int steps = (int) Math.max(1, Math.rint(durationMs / SpikeCounts.BIN_MS));
    double[] traces = new double[trials.neurons()];
    double[] mean = new double[traces.length];
    for (int step = 0; step < steps; step++) {
      double[] before = traces.clone();
      for (int source : group) {
        double passedOn = Arrays.stream(group).mapToDouble(target -> weights.get(source, target) * before[target]).sum();
        traces[source] = trace.decay * before[source] + (1 - trace.decay) * (1.0 / group.length + passedOn);
      }
      Vectors.addScaled(mean, traces, 1.0 / steps);
    }
    return mean;
  }

  private static double[][] reversed(double[][] rows) {
    return Arrays.stream(rows).map(row -> IntStream.range(0, row.length).mapToDouble(i -> row[row.length - 1 - i]).toArray())
        .toArray(double[][]::new);
  }

  /** The covariance of a rate with the earlier trace of other counts. */
  private Estimate meanProduct(double[][] sent, double[][] received) {
    double[][] traces = traces(sent);
    double scale = traces.length / expected.fluctuatingBins() / SpikeCounts.BIN_MS;
    return Estimate.of(IntStream.range(0, traces.length).mapToDouble(i -> scale * Vectors.dot(traces[i], received[i])).toArray());
  }

  private double[][] traces(double[][] counts) {
    double[][] traces = Arrays.stream(counts).map(double[]::clone).toArray(double[][]::new);
    trace.apply(traces);
    return traces;
  }

  /**
   * The fraction of the mean responses of a group that follows from those of some sources, through the weights. Fluctuations have fixed the
   * weights, so mean responses are an independent test of them. The error is that over neurons.
   */
  public Estimate explainedResponse(BitSet sources, int[] group) {
    int[] from = sources.stream().toArray();
    return explainedResponse(from, group, weights(from, group));
  }

  /**
   * As {@link #explainedResponse(BitSet, int[])}, but without the first singular component of the influence. Synapses between single
   * neurons have many components. A signal that reaches both sides with a delay looks like an influence, too, but has only one.
   */
  public double explainedWithoutFirstComponent(BitSet sources, int[] group) {
    int[] from = sources.stream().toArray();
    double[][] onto = weights(from, group);
    double[] noise = Arrays.stream(group).mapToDouble(target -> Math.sqrt(traceCovariance.get(target, target) + MIN_VARIANCE)).toArray();
    double[][] ofSources = Arrays.stream(from).mapToObj(i -> Arrays.stream(from).mapToDouble(j -> traceCovariance.get(i, j)).toArray())
        .toArray(double[][]::new);
    // Power iteration finds the pattern of the group, in units of its noise, in which the predicted fluctuations are largest.
    double[] pattern = RandomStream.of(group.length, "first-component").normals(0, 0, group.length);
    double[] readout = new double[from.length];
    for (int iteration = 0; iteration <= POWER_ITERATIONS; iteration++) {
      if (iteration > 0) {
        double[] varying = Arrays.stream(ofSources).mapToDouble(row -> Vectors.dot(row, readout)).toArray();
        pattern = IntStream.range(0, group.length).mapToDouble(i -> Vectors.dot(onto[i], varying) / noise[i]).toArray();
        double norm = Math.max(Double.MIN_NORMAL, Math.sqrt(Vectors.dot(pattern, pattern)));
        pattern = Arrays.stream(pattern).map(value -> value / norm).toArray();
      }
      Arrays.fill(readout, 0);
      for (int i = 0; i < group.length; i++) {
        Vectors.addScaled(readout, onto[i], pattern[i] / noise[i]);
      }
    }
    for (int i = 0; i < group.length; i++) {
      Vectors.addScaled(onto[i], readout, -pattern[i] * noise[i]);
    }
    return explainedResponse(from, group, onto).mean();
  }

  /** The weights onto each neuron of a group from some sources, without those from itself. */
  private double[][] weights(int[] sources, int[] group) {
    return Arrays.stream(group)
        .mapToObj(target -> Arrays.stream(sources).mapToDouble(source -> source == target ? 0 : weights.get(source, target)).toArray())
        .toArray(double[][]::new);
  }

  private Estimate explainedResponse(int[] sources, int[] group, double[][] onto) {
    double[] products = new double[group.length];
    double[] squares = new double[group.length];
    int first = Math.min(INITIAL_BINS, trials.bins() / 4);
    for (double[][] response : responses()) {
      double[][] traces = traces(response);
      for (int i = 0; i < group.length; i++) {
        int target = group[i];
        double[] input = new double[trials.bins()];
        for (int source = 0; source < sources.length; source++) {
          Vectors.addScaled(input, traces[sources[source]], onto[i][source] * SpikeCounts.BIN_MS);
        }
        for (int bin = first; bin < input.length; bin++) {
          products[i] += input[bin] * response[target][bin];
          squares[i] += response[target][bin] * response[target][bin];
        }
      }
    }
    double total = Arrays.stream(squares).sum();
    double fraction = Arrays.stream(products).sum() / total;
    Vectors.addScaled(products, squares, -fraction);
    return new Estimate(fraction, Math.sqrt(Vectors.dot(products, products)) / total);
  }

  /** The smoothed mean counts of each task, less the mean of each neuron over all tasks. */
  private List<double[][]> responses() {
    List<double[][]> tasks = Arrays.stream(trials.tasks()).distinct().sorted().mapToObj(trials::mean).toList();
    for (int neuron = 0; neuron < trials.neurons(); neuron++) {
      int own = neuron;
      double mean = tasks.stream().flatMapToDouble(task -> Arrays.stream(task[own])).average().orElse(0);
      tasks.forEach(task -> task[own] = Arrays.stream(smoothed(task[own])).map(count -> count - mean).toArray());
    }
    return tasks;
  }

  private static double[] smoothed(double[] counts) {
    int reach = (int) (3 * SMOOTHING_BINS);
    double variance = SMOOTHING_BINS * SMOOTHING_BINS;
    double[] gauss = IntStream.rangeClosed(0, reach).mapToDouble(i -> StrictMath.exp(-0.5 * i * i / variance)).toArray();
    double[] smoothed = new double[counts.length];
    for (int bin = 0; bin < counts.length; bin++) {
      double total = 0;
      for (int other = Math.max(0, bin - reach); other <= Math.min(counts.length - 1, bin + reach); other++) {
        smoothed[bin] += gauss[Math.abs(other - bin)] * counts[other];
        total += gauss[Math.abs(other - bin)];
      }
      smoothed[bin] /= total;
    }
    return smoothed;
  }
}
