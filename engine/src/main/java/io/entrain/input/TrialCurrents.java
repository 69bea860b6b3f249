package io.entrain.input;

import io.entrain.engine.linalg.Vectors;
import io.entrain.network.NeuronRange;
import io.entrain.random.RandomStream;

/**
 * Currents that vary from trial to trial. A neuron receives the sum of some factors, which it shares with its group, and of a private
 * part. Each has a standard normal distribution at any time, and depends only on the trial and on the group or the neuron.
 *
 * @param groups the group of each neuron, such as the session in which it was recorded
 * @param loadings the current for each unit of a factor, {@code [neuron][factor]}, in units of the threshold
 * @param privateDeviations the standard deviation of the private part of each neuron
 */
public record TrialCurrents(int[] groups, double[][] loadings, double[] privateDeviations, TimeCourse timeCourse) {
  /** The number of factors of each group. */
  public int factors() {
    return loadings[0].length;
  }

  /** The standard deviation of the current of a neuron. */
  double deviation(int neuron) {
    return Math.sqrt(Vectors.dot(loadings[neuron], loadings[neuron]) + privateDeviations[neuron] * privateDeviations[neuron]);
  }

  /**
   * Returns the part of each neuron's current that is constant within a trial. {@link FluctuatingCurrents} is the rest.
   *
   * @param kind the kind of trial, which selects the random streams
   */
  public double[] draw(long seed, String kind, int trial, NeuronRange range) {
    RandomStream shared = RandomStream.of(seed, kind + "-shared-current");
    double[] currents = RandomStream.of(seed, kind + "-private-current").firstNormals(range.from(), range.to(), trial);
    double amplitude = Math.sqrt(timeCourse.constantShare());
    double[] factors = {};
    for (int i = 0; i < currents.length; i++) {
      int neuron = range.from() + i;
      if (i == 0 || groups[neuron] != groups[neuron - 1]) {
        factors = shared.normals(groups[neuron], trial, factors());
      }
      currents[i] = amplitude * (Vectors.dot(loadings[neuron], factors) + privateDeviations[neuron] * currents[i]);
    }
    return currents;
  }

  /** Whether the currents change within a trial. */
  public boolean fluctuates() {
    return !timeCourse.isConstant();
  }
}
