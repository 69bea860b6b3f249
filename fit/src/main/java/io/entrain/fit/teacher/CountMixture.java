package io.entrain.fit.teacher;

import io.entrain.engine.parallel.Parallel;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Chooses how to mix the predictions of the GLM with those of a teacher, which can find what the GLM cannot express, but follows more of
 * the noise. The lists have the counts in trials that only the GLM has learned.
 *
 * <p>The GLM has seen these trials, so its likelihood is reduced by its effective number of weights.
 *
 * @param recorded NaN where a unit was not observed
 * @param optimism the log-likelihood that the GLM owes to having learned these trials
 */
public record CountMixture(List<float[]> recorded, List<float[]> glm, List<float[]> teacher, double optimism) {
  private static final int SHARES = 10;

  /** The share of the teacher in the mixture with the highest likelihood. */
  public double bestShare() {
    List<Double> nats = Parallel.map(SHARES + 1, step -> {
      double share = (double) step / SHARES;
      return IntStream.range(0, recorded.size()).mapToDouble(trial -> nats(trial, share)).sum() - (1 - share) * optimism;
    });
    return (double) IntStream.rangeClosed(0, SHARES).boxed().max(Comparator.comparing(nats::get)).orElseThrow() / SHARES;
  }

  private double nats(int trial, double share) {
    float[] counts = recorded.get(trial);
    float[] expected = mixed(glm.get(trial), teacher.get(trial), share);
    double sum = 0;
    for (int i = 0; i < counts.length; i++) {
      if (!Float.isNaN(counts[i])) {
        sum += (counts[i] == 0 ? 0 : counts[i] * StrictMath.log(expected[i])) - expected[i];
      }
    }
    return sum;
  }

  public static float[] mixed(float[] glm, float[] teacher, double share) {
    float[] values = new float[glm.length];
    for (int i = 0; i < values.length; i++) {
      values[i] = (float) (share * teacher[i] + (1 - share) * glm[i]);
    }
    return values;
  }
}
