package io.entrain.fit.decoding;

import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.recordings.TrialSplit;
import java.util.Arrays;
import java.util.List;

/**
 * A weighted ridge regression of several targets on standardised predictors, with one penalty that has the least squared error in a
 * cross-validation.
 *
 * @param weights {@code [target][predictor]}, for the predictors as they were given
 * @param means that of each predictor, which stands for it where it is not known
 */
record CrossValidatedRidge(double[][] weights, double[] constants, double[] means) {
  static final int PARTS = 5;

  /** The penalties that are tried, as multiples of the total weight of the samples: 0.001 to 1000, two in each decade. */
  private static final double[] PENALTIES = Vectors.of(13, i -> StrictMath.pow(10, i / 2.0 - 3));

  /** Is added to the standard deviation of a predictor, so that a unit with a few spikes is not magnified. */
  private static final double SCALE_OFFSET = 0.1;

  private static final double VALIDATION_TOLERANCE = 1e-3;
  private static final double TOLERANCE = 1e-6;

  /**
   * One observation.
   *
   * @param predictors NaN where they are not known; the regression overwrites them
   * @param part the part of the cross-validation; one that is {@link TrialSplit#DROPPED} enters only the final regression
   */
  record Sample(float[] predictors, float[] targets, double weight, int part) {}

  /** Standardised samples, each times the root of its weight. {@code y} is {@code [target][sample]}. */
  private record Part(float[][] x, double[][] y, float[][] gram, double[][] products) {
    static Part of(List<Sample> samples, int predictors, double[] targetMeans) {
      float[][] x = samples.stream().map(Sample::predictors).toArray(float[][]::new);
      double[][] y = new double[targetMeans.length][];
      Arrays.setAll(y, t -> Vectors.of(x.length, i -> (samples.get(i).targets[t] - targetMeans[t]) * Math.sqrt(samples.get(i).weight)));
      double[][] products = new double[y.length][];
      Arrays.setAll(products, target -> x.length == 0 ? new double[predictors] : RowProducts.combination(x, y[target]));
      return new Part(x, y, RowProducts.gram(x, predictors), products);
    }

    /** Adds a multiple of the sums of another part to those of this one. */
    void add(Part other, float factor) {
      for (int i = 0; i < gram.length; i++) {
        float[] row = gram[i];
        float[] added = other.gram[i];
        for (int j = 0; j < row.length; j++) {
          row[j] += factor * added[j];
        }
      }
      for (int target = 0; target < products.length; target++) {
        Vectors.addScaled(products[target], other.products[target], factor);
      }
    }

    /** The squared error of these samples with each of some weights for a target. */
    double[] errors(double[][] candidates, int target) {
      double[] errors = new double[candidates.length];
      for (int sample = 0; sample < x.length; sample++) {
        float[] row = x[sample];
        double[] predicted = Vectors.dots(candidates, candidates.length, Vectors.of(row.length, i -> row[i]));
        for (int k = 0; k < errors.length; k++) {
          errors[k] += (predicted[k] - y[target][sample]) * (predicted[k] - y[target][sample]);
        }
      }
      return errors;
    }
  }

  /** Fits at least one sample. */
  static CrossValidatedRidge of(List<Sample> samples) {
    int predictors = samples.getFirst().predictors.length;
    double total = samples.stream().mapToDouble(Sample::weight).sum();
    double[] targetMeans = Vectors.of(
        samples.getFirst().targets.length, t -> samples.stream().mapToDouble(each -> each.weight * each.targets[t]).sum() / total);
    double[] means = means(samples, predictors);
    double[] scales = standardise(samples, means, total);
    List<Part> parts = Parallel.map(PARTS, part -> Part.of(inPart(samples, part), predictors, targetMeans));
    Part all = Part.of(inPart(samples, TrialSplit.DROPPED), predictors, targetMeans);
    double[] penalties = Vectors.divided(PENALTIES, 1 / total);
    double[] chosen = {penalties[validate(parts, all, penalties)]};
    double[][] weights = Parallel.map(targetMeans.length, target -> {
      double[] standardised = ShiftedSolver.solve(all.gram, all.products[target], chosen, TOLERANCE)[0];
      return Vectors.of(predictors, i -> standardised[i] / scales[i]);
    }).toArray(double[][]::new);
    return new CrossValidatedRidge(weights, Vectors.of(weights.length, t -> targetMeans[t] - Vectors.dot(weights[t], means)), means);
  }

  private static List<Sample> inPart(List<Sample> samples, int part) {
    return samples.stream().filter(sample -> sample.part == part).toList();
  }

  /** Returns the index of the best penalty. Adds the sums of the parts to {@code all}, and replaces each by those of the other parts. */
  private static int validate(List<Part> parts, Part all, double[] penalties) {
    Part validated = Part.of(List.of(), all.gram.length, new double[all.products.length]);
    parts.forEach(part -> validated.add(part, 1));
    all.add(validated, 1);
    parts.forEach(part -> {
      part.add(part, -2);
      part.add(validated, 1);
    });
    int targets = all.products.length;
    double[] errors = Vectors.meanRow(Parallel.map(PARTS * targets, task -> {
      Part part = parts.get(task / targets);
      return part.errors(ShiftedSolver.solve(part.gram, part.products[task % targets], penalties, VALIDATION_TOLERANCE), task % targets);
    }).toArray(double[][]::new));
    return Indices.sortedBy(Indices.all(errors.length), k -> errors[k])[0];
  }

  /** The weighted mean of each predictor where it is known; 0 if it never is. */
  private static double[] means(List<Sample> samples, int predictors) {
    double[] sums = new double[predictors];
    double[] weights = new double[predictors];
    for (Sample sample : samples) {
      for (int i = 0; i < predictors; i++) {
        if (!Float.isNaN(sample.predictors[i])) {
          sums[i] += sample.weight * sample.predictors[i];
          weights[i] += sample.weight;
        }
      }
    }
    return Vectors.of(predictors, i -> weights[i] > 0 ? sums[i] / weights[i] : 0);
  }

  /** Centres, weights and scales the predictors, and returns the number by which each was divided. */
  private static double[] standardise(List<Sample> samples, double[] means, double total) {
    double[] squares = new double[means.length];
    for (Sample sample : samples) {
      float[] x = sample.predictors;
      double root = Math.sqrt(sample.weight);
      for (int i = 0; i < x.length; i++) {
        x[i] = Float.isNaN(x[i]) ? 0 : (float) (root * (x[i] - means[i]));
        squares[i] += (double) x[i] * x[i];
      }
    }
    double[] scales = Vectors.of(means.length, i -> Math.sqrt(squares[i] / total) + SCALE_OFFSET);
    for (Sample sample : samples) {
      for (int i = 0; i < scales.length; i++) {
        sample.predictors[i] /= (float) scales[i];
      }
    }
    return scales;
  }
}
