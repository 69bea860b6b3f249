package io.entrain.comparison;

import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.random.DrawSequence;
import io.entrain.random.RandomStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Finds the fluctuations that neurons share, at a cost that is linear in their number.
 *
 * <p>They are the principal components of the standardised counts that exceed the Marchenko-Pastur limit, shrunk as by Donoho et al.
 * (2018).
 *
 * @param standardised the fluctuations, {@code [neuron][sample]}; those of a neuron have a square sum of 1, unless all are 0
 */
public record FactorAnalysis(double[][] standardised) {
  /** The largest number of factors. */
  public static final int MAX_FACTORS = 8;

  private static final int ITERATIONS = 40;

  /** Standardises fluctuations, {@code [neuron][sample]}. */
  public static FactorAnalysis of(double[][] fluctuations) {
    return new FactorAnalysis(Arrays.stream(fluctuations).map(FactorAnalysis::normalised).toArray(double[][]::new));
  }

  private static double[] normalised(double[] values) {
    double norm = Math.sqrt(Vectors.dot(values, values));
    return norm > 1e-9 ? Vectors.divided(values, norm) : new double[values.length];
  }

  /**
   * The loadings of the principal components that stand out from sampling noise, {@code [factor][neuron]}, in standard deviations. Each is
   * shrunk to the variance that new samples would have along it (Donoho, Gavish and Johnstone 2018, for the Frobenius norm).
   */
  public double[][] loadings(double degreesOfFreedom) {
    int neurons = (int) Arrays.stream(standardised).filter(row -> Vectors.dot(row, row) > 0).count();
    double aspect = neurons / degreesOfFreedom;
    double remaining = neurons;
    List<double[]> loadings = new ArrayList<>();
    for (double[] axis : leadingAxes((int) Math.min(MAX_FACTORS, Math.min(neurons, degreesOfFreedom) / 3))) {
      double eigenvalue = varianceAlong(axis);
      double noise = Math.max(1e-9, remaining / (neurons - loadings.size()));
      double beyond = eigenvalue / noise - 1 - aspect;
      if (beyond <= 2 * Math.sqrt(aspect)) {
        break;
      }
      double signal = (beyond + Math.sqrt(beyond * beyond - 4 * aspect)) / 2;
      double length = Math.sqrt(noise * (signal * signal - aspect) / (signal + aspect));
      loadings.add(Arrays.stream(axis).map(value -> length * value).toArray());
      remaining -= noise * (signal + 1);
    }
    return loadings.toArray(double[][]::new);
  }

  /** An orthonormal basis of the leading principal components. Subspace iteration finds it without the matrix of all correlations. */
  double[][] leadingAxes(int count) {
    double[][] axes = new double[count][];
    DrawSequence draws = RandomStream.of(0, "shared-axes").sequence(0, 0);
    Arrays.setAll(axes, _ -> Arrays.stream(standardised).mapToDouble(_ -> draws.nextNormal()).toArray());
    for (int iteration = 0; iteration < ITERATIONS; iteration++) {
      List<double[]> products =
          Parallel.map(count, k -> Vectors.dots(standardised, standardised.length, Vectors.combination(standardised, axes[k])));
      for (int k = 0; k < count; k++) {
        double[] next = products.get(k);
        for (int earlier = 0; earlier < k; earlier++) {
          Vectors.addScaled(next, axes[earlier], -Vectors.dot(next, axes[earlier]));
        }
        axes[k] = normalised(next);
      }
    }
    return axes;
  }

  private double varianceAlong(double[] axis) {
    double[] scores = Vectors.combination(standardised, axis);
    return Vectors.dot(scores, scores);
  }

  /** The variance of a weighted sum of the neurons, less that which independent neurons would give it. */
  public double sharedVariance(double[] weights) {
    return varianceAlong(weights) - IntStream.range(0, weights.length)
        .filter(neuron -> Arrays.stream(standardised[neuron]).anyMatch(value -> value != 0))
        .mapToDouble(neuron -> weights[neuron] * weights[neuron]).sum();
  }
}
