package io.entrain.perturbation;

/**
 * Mean change of the rate of each neuron over pairs of trials, with its standard error.
 *
 * @param meanHz one value for each neuron
 * @param errorHz one value for each neuron; NaN if there are fewer than two pairs
 */
public record RateChange(double[] meanHz, double[] errorHz) {
  Estimate of(int neuron) {
    return new Estimate(meanHz[neuron], errorHz[neuron]);
  }
}
