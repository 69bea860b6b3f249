package io.entrain.perturbation;

import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.Vectors;
import java.util.Arrays;

/**
 * By how much a perturbation changed the firing rates of a network, as {@code entrain perturb} has measured it.
 *
 * @param changes change of each neuron in each bin of each task, Hz; NaN for the perturbed neurons
 * @param reliability share of the variance of the changes that is not noise of trials
 */
public record ChangedRates(double[] changes, double reliability) {
  /** {@code errors}: the standard error of each change. */
  public static ChangedRates of(double[] changes, double[] errors) {
    int[] known = Indices.where(changes.length, i -> Double.isFinite(changes[i]) && Double.isFinite(errors[i]));
    double variance = Vectors.variance(Vectors.select(changes, known));
    double noise = Arrays.stream(known).mapToDouble(i -> errors[i] * errors[i]).average().orElse(Double.NaN);
    return new ChangedRates(changes, Math.max(0, 1 - noise / variance));
  }
}
