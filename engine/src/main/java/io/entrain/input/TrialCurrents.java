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
  /** The whole current is clipped at this number of standard deviations. Beyond it, cells would burst faster than recorded ones ever do. */
  private static final double MAX_DEVIATIONS = 3;

  /** The random streams of the trial currents in one kind of trial. */
  public record Streams(long seed, String kind) {
    public RandomStream constantFactors() {
      return RandomStream.of(seed, kind + "-shared-current");
    }

    public RandomStream constantPrivateParts() {
      return RandomStream.of(seed, kind + "-private-current");
    }

    public RandomStream fluctuatingFactors(int group) {
      return RandomStream.of(seed, kind + "-shared-fluctuation-" + group);
    }

    public RandomStream fluctuatingPrivateParts() {
      return RandomStream.of(seed, kind + "-private-fluctuation");
    }
  }

  /** The number of factors of each group. */
  public int factors() {
    return loadings[0].length;
  }

  /** The standard deviation of the current of a neuron. */
  double deviation(int neuron) {
    return Math.sqrt(Vectors.dot(loadings[neuron], loadings[neuron]) + privateDeviations[neuron] * privateDeviations[neuron]);
  }

  /** The largest size that the current of a neuron can have if it fluctuates. */
  public double limit(int neuron) {
    return MAX_DEVIATIONS * deviation(neuron);
  }

  /** The standard deviation of the constant part of a factor or a private part. */
  public double constantAmplitude() {
    return Math.sqrt(timeCourse.constantShare());
  }

  /**
   * Returns the part of each neuron's current that is constant within a trial. {@link FluctuatingCurrents} is the rest.
   *
   * @param kind the kind of trial, which selects the random streams
   */
  public double[] draw(long seed, String kind, int trial, NeuronRange range) {
    Streams streams = new Streams(seed, kind);
    RandomStream shared = streams.constantFactors();
    double[] currents = streams.constantPrivateParts().firstNormals(range.from(), range.to(), trial);
    double amplitude = constantAmplitude();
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
