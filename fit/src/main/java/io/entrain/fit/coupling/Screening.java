package io.entrain.fit.coupling;

import java.util.Comparator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Selects the candidates for the inputs of a neuron by their plain correlations with it. Among a thousand neurons, the errors of all the
 * couplings that are 0 outweigh the few others, so that a regression on all neurons predicts nothing.
 */
final class Screening {
  /** The expected fraction of the candidates that correlate by chance (Benjamini-Hochberg procedure). */
  private static final double FALSE_DISCOVERY_RATE = 0.25;

  /** Limits the time of a regression if shared input makes all neurons correlate. */
  private static final int MAX_CANDIDATES = 200;

  /** A shortlist has room for so many further neurons, which may turn out to be copies of its neuron. */
  private static final int MAX_COPIES = 10;

  /** The resolution of the threshold below which scores need not be ranked, in standard errors. */
  private static final double THRESHOLD_STEP = 0.125;

  private Screening() {}

  /**
   * Returns the indices of the candidates in ascending order.
   *
   * @param scores the correlation with each neuron, in standard errors
   * @param tests the number of all neurons; those without a score are no candidates
   */
  static int[] candidates(double[] scores, int tests) {
    return discoveries(scores, tests, MAX_CANDIDATES);
  }

  /** The same with a reserve: it contains all candidates, even if some of the highest scores are then set to 0. */
  static int[] shortlist(double[] scores, int tests) {
    return discoveries(scores, tests, MAX_CANDIDATES + MAX_COPIES);
  }

  private static int[] discoveries(double[] scores, int tests, int maxCount) {
    double tooLow = DoubleStream.iterate(0, score -> !isDiscovery(score, maxCount, tests), score -> score + THRESHOLD_STEP)
        .max().orElse(0);
    int[] ranked = IntStream.range(0, scores.length).filter(i -> Math.abs(scores[i]) > tooLow).boxed()
        .sorted(Comparator.comparingDouble(i -> -Math.abs(scores[i]))).limit(maxCount).mapToInt(Integer::intValue).toArray();
    int count = ranked.length;
    while (count > 0 && !isDiscovery(scores[ranked[count - 1]], count, tests)) {
      count--;
    }
    return IntStream.of(ranked).limit(count).sorted().toArray();
  }

  /** Uses an upper bound of the two-sided p-value, which is within a fifth of it beyond two standard errors. */
  private static boolean isDiscovery(double score, int rank, int tests) {
    return Math.sqrt(2 / Math.PI) * StrictMath.exp(-score * score / 2) / Math.abs(score) <= FALSE_DISCOVERY_RATE * rank / tests;
  }
}
