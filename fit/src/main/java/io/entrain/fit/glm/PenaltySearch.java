package io.entrain.fit.glm;

import static io.entrain.fit.glm.Predictors.TILE;

import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.training.experiment.SignalCode;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Chooses a ridge penalty for each set of features by cross-validation between the halves of the training trials. A linear regression of
 * the standardised counts, z = (y - mean) / sqrt(mean), stands for the Poisson one, whose first Newton step it is. It needs only X'X and
 * X'z, and one solution gives the slopes of its error with respect to all penalties.
 */
final class PenaltySearch {
  private static final double FIRST_PENALTY = 50;
  private static final int ROUNDS = 8;

  /** A penalty changes by this factor in each round, and by its square root after each reversal. */
  private static final double FIRST_FACTOR = 3;

  /** Removes a set of features. */
  static final double EXCLUDED = 1e12;

  /** X'X of one half of a session, the same as a matrix that multiplies tiles, and X'z of each tile. */
  private record Half(double[][] gram, Predictors product, List<double[]> correlations) {}

  /** The variance of z that is explained in the other halves, and its slope with respect to each penalty. */
  record Validation(double explained, double[] slopes) {}

  private final List<Half> halves;
  private final int sets;
  private final int[] setOfFeature;

  PenaltySearch(SignalCode code, List<SessionSamples> sessions) {
    sets = code.features().size();
    setOfFeature = IntStream.range(0, sets).flatMap(set -> IntStream.range(0, code.features().get(set).size()).map(_ -> set)).toArray();
    halves = sessions.stream().flatMap(session -> IntStream.range(0, 2).mapToObj(half -> half(session, half))).toList();
  }

  private static Half half(SessionSamples session, int half) {
    return new Half(session.grams.get(half), Predictors.of(session.grams.get(half)), Parallel.map(session.means.size(), tile -> {
      double[] means = session.means.get(tile);
      double[] sums = new double[session.size * TILE];
      for (SessionSamples.Block block : session.half(half)) {
        double[] counts = session.counts(block, tile);
        Arrays.setAll(counts, i -> Double.isNaN(counts[i]) ? 0 : (counts[i] - means[i % TILE]) / Math.sqrt(means[i % TILE]));
        block.ofBins().addProduct(counts, sums);
      }
      return sums;
    }));
  }

  /** The penalty of each feature, from those of the sets. */
  double[] ofFeatures(double[] penalties) {
    return Vectors.select(penalties, setOfFeature);
  }

  double[] search() {
    double[] penalties = Vectors.of(sets, _ -> FIRST_PENALTY);
    double[] factors = Vectors.of(sets, _ -> FIRST_FACTOR);
    double[] before = new double[sets];
    for (int round = 0; round < ROUNDS; round++) {
      double[] slopes = validate(penalties).slopes;
      for (int set = 0; set < sets; set++) {
        factors[set] = slopes[set] * before[set] < 0 ? Math.sqrt(factors[set]) : factors[set];
        penalties[set] *= slopes[set] < 0 ? 1 / factors[set] : factors[set];
      }
      before = slopes;
    }
    return penalties;
  }

  Validation validate(double[] penalties) {
    List<Validation> parts = Parallel.map(halves.size(), half -> validate(halves.get(half), halves.get(half ^ 1), ofFeatures(penalties)));
    double[] slopes = new double[sets];
    parts.forEach(part -> Vectors.addScaled(slopes, part.slopes, 1));
    return new Validation(parts.stream().mapToDouble(Validation::explained).sum(), slopes);
  }

  private Validation validate(Half fitted, Half other, double[] penalties) {
    Predictors inverse = Predictors.inverse(fitted.gram, penalties);
    double explained = 0;
    double[] slopes = new double[sets];
    for (int tile = 0; tile < fitted.correlations.size(); tile++) {
      double[] weights = inverse.times(fitted.correlations.get(tile));
      double[] errors = Vectors.difference(other.product.times(weights), other.correlations.get(tile));
      explained += Vectors.dot(weights, Vectors.difference(other.correlations.get(tile), errors));
      double[] sensitivities = inverse.times(errors);
      for (int i = 0; i < weights.length; i++) {
        slopes[setOfFeature[i / TILE]] += 2 * sensitivities[i] * weights[i];
      }
    }
    return new Validation(explained, slopes);
  }
}
