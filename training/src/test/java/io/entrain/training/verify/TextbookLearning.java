package io.entrain.training.verify;

import io.entrain.config.CovarianceConfig;
import io.entrain.config.LearningConfig;
import io.entrain.config.LearningRule;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.ejml.data.DMatrixRMaj;
import org.ejml.dense.row.CommonOps_DDRM;

/**
 * Recursive least squares with full matrices: one covariance P per neuron, or without P the system that gives the same gain.
 *
 * <p>Presynaptic neurons are numbered as in the history of case files: first the feed-forward neurons, then all others.
 */
final class TextbookLearning {
  private final CaseInputs in;
  private final LearningConfig config;
  private final int feedForward;

  /** For each neuron, its presynaptic neurons and the weights of their synapses. */
  private final int[][] presynaptic;

  private final double[][] weights;

  private final double[][][] covariances;

  /** Spike traces of all neurons in the last updates, oldest first, and their greatest number; 0 if P is stored. */
  private final List<double[]> history = new ArrayList<>();

  private final int window;

  TextbookLearning(CaseInputs inputs, LearningConfig config, CovarianceConfig covariance) {
    this.in = inputs;
    this.config = config;
    this.feedForward = inputs.feedForward().neurons();
    this.window = covariance instanceof CovarianceConfig.FromHistory(int updates) ? updates : 0;
    int n = inputs.neurons();
    presynaptic = new int[n][];
    weights = new double[n][];
    covariances = new double[n][][];
    SynapseLists plastic = inputs.plasticSynapses();
    for (int i = 0; i < n; i++) {
      int first = plastic.offsets()[i];
      int neuron = i;
      presynaptic[i] =
          IntStream.range(0, feedForward + plastic.degree(i))
              .map(x -> x < feedForward ? x : feedForward + plastic.partners()[first + x - feedForward])
              .toArray();
      weights[i] =
          IntStream.range(0, presynaptic[i].length)
              .mapToDouble(
                  x -> x < feedForward
                      ? inputs.feedForward().weights()[neuron * feedForward + x]
                      : plastic.weights()[first + x - feedForward])
              .toArray();
      covariances[i] = inverse(penalties(i));
    }
  }

  /** The inverse of the initial covariance, for the present weights. */
  private double[][] penalties(int i) {
    double[] w = weights[i];
    double[][] matrix = new double[w.length][w.length];
    for (int x = 0; x < w.length; x++) {
      matrix[x][x] = x < feedForward ? config.penlamFF() : config.penlambda();
      for (int y = feedForward; y < w.length && x >= feedForward; y++) {
        matrix[x][y] += Math.signum(w[x]) * Math.signum(w[y]) > 0 ? config.penmu() : 0;
      }
    }
    return matrix;
  }

  private static double[][] inverse(double[][] matrix) {
    return IntStream.range(0, matrix.length)
        .mapToObj(column -> solve(matrix, IntStream.range(0, matrix.length).mapToDouble(x -> x == column ? 1 : 0).toArray()))
        .toArray(double[][]::new);
  }

  private static double[] solve(double[][] matrix, double[] right) {
    DMatrixRMaj solution = new DMatrixRMaj(right.length, 1);
    if (right.length > 0 && !CommonOps_DDRM.solve(new DMatrixRMaj(matrix), new DMatrixRMaj(right), solution)) {
      throw new IllegalStateException("the system has no solution");
    }
    return solution.data;
  }

  /** The charge that reaches neuron {@code i} through its plastic synapses if the neurons marked in {@code fired} fire. */
  double charge(int i, boolean[] fired) {
    double sum = 0;
    for (int x = 0; x < weights[i].length; x++) {
      sum += fired[presynaptic[i][x]] ? weights[i][x] : 0;
    }
    return sum;
  }

  /**
   * Updates the weights of all neurons.
   *
   * @param r spike traces of all neurons
   * @param balanced balanced current of each neuron
   * @param targets target current of each neuron
   * @return error of each neuron before the update
   */
  double[] update(double[] r, double[] balanced, double[] targets) {
    double[] errors = new double[weights.length];
    for (int i = 0; i < weights.length; i++) {
      int[] pre = presynaptic[i];
      double[] traces = Arrays.stream(pre).mapToDouble(j -> r[j]).toArray();
      double[] k = window > 0 ? solvedGain(i, traces) : gain(covariances[i], traces);
      double divisor = config.rule() == LearningRule.BALANCED ? 1 + product(k, traces) : 1;
      errors[i] = balanced[i] - targets[i] + product(weights[i], traces);
      for (int x = 0; x < pre.length && !config.benchmark(); x++) {
        weights[i][x] -= errors[i] * k[x] / divisor;
      }
    }
    if (window > 0) {
      history.add(r.clone());
      if (history.size() > window) {
        history.removeFirst();
      }
    }
    return errors;
  }

  private static double product(double[] a, double[] b) {
    double sum = 0;
    for (int x = 0; x < a.length; x++) {
      sum += a[x] * b[x];
    }
    return sum;
  }

  /** Returns {@code k = P r} and updates P. */
  private static double[] gain(double[][] p, double[] r) {
    double[] k = Arrays.stream(p).mapToDouble(row -> product(row, r)).toArray();
    double divisor = 1 + product(k, r);
    for (int x = 0; x < r.length; x++) {
      for (int y = 0; y < r.length; y++) {
        p[x][y] -= k[x] * k[y] / divisor;
      }
    }
    return k;
  }

  /** Returns the gain without P: the solution of the system of penalties and spike traces of earlier updates. */
  private double[] solvedGain(int i, double[] r) {
    double[][] matrix = penalties(i);
    for (double[] earlier : history) {
      for (int x = 0; x < r.length; x++) {
        for (int y = 0; y < r.length; y++) {
          matrix[x][y] += earlier[presynaptic[i][x]] * earlier[presynaptic[i][y]];
        }
      }
    }
    return solve(matrix, r);
  }

  /** Adds the weights, and the covariances or the history. */
  CaseOutcome addTo(CaseOutcome outcome) {
    outcome.with("wp_weights", Arrays.stream(weights).flatMapToDouble(row -> Arrays.stream(row).skip(feedForward)).toArray());
    if (feedForward > 0) {
      outcome.with("wpX", Arrays.stream(weights).flatMapToDouble(row -> Arrays.stream(row).limit(feedForward)).toArray());
    }
    return window > 0 ? outcome.with("raughist", readTraces()) : outcome.with("P", flatCovariances());
  }

  /** The history of the neurons that are presynaptic in a plastic synapse, NaN for all others. */
  private double[] readTraces() {
    boolean[] read = new boolean[feedForward + in.neurons()];
    Arrays.stream(presynaptic).flatMapToInt(Arrays::stream).forEach(j -> read[j] = true);
    return history.stream()
        .flatMapToDouble(r -> IntStream.range(0, r.length).mapToDouble(j -> read[j] ? r[j] : Double.NaN))
        .toArray();
  }

  /** P before the first loop; nothing if it is not stored. */
  CaseOutcome initialCovariance() {
    if (window > 0) {
      return new CaseOutcome();
    }
    int[] offsets = new int[weights.length + 1];
    for (int i = 0; i < weights.length; i++) {
      offsets[i + 1] = offsets[i] + weights[i].length * weights[i].length;
    }
    return new CaseOutcome().with("P_offsets", offsets).with("P0", flatCovariances());
  }

  private double[] flatCovariances() {
    return Arrays.stream(covariances).flatMap(Arrays::stream).flatMapToDouble(Arrays::stream).toArray();
  }

  /** Replaces weights and covariances in a network without feed-forward neurons. */
  void replace(double[] newWeights, double[] newCovariances) {
    int weight = 0;
    int element = 0;
    for (int i = 0; i < weights.length; i++) {
      int n = weights[i].length;
      System.arraycopy(newWeights, weight, weights[i], 0, n);
      weight += n;
      for (double[] row : covariances[i]) {
        System.arraycopy(newCovariances, element, row, 0, n);
        element += n;
      }
    }
  }
}
