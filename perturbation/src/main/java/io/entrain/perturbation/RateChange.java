package io.entrain.perturbation;

/**
 * Mean change of the rate of each neuron over pairs of trials, with its standard error.
 *
 * @param meanHz one value for each neuron
 * @param errorHz one value for each neuron; NaN if there are fewer than two pairs
 */
public record RateChange(double[] meanHz, double[] errorHz) {
  /**
   * Averages differences.
   *
   * @param differences difference in the number of spikes, [pair][neuron]
   * @param seconds time in which the spikes were counted
   */
  static RateChange of(int[][] differences, int neurons, double seconds) {
    int pairs = differences.length;
    double[] means = new double[neurons];
    double[] errors = new double[neurons];
    for (int neuron = 0; neuron < neurons; neuron++) {
      long sum = 0;
      long squares = 0;
      for (int[] pair : differences) {
        sum += pair[neuron];
        squares += (long) pair[neuron] * pair[neuron];
      }
      double scatter = squares - (double) sum * sum / pairs;
      means[neuron] = sum / seconds / pairs;
      errors[neuron] = pairs < 2 ? Double.NaN : Math.sqrt(scatter / (pairs - 1) / pairs) / seconds;
    }
    return new RateChange(means, errors);
  }

  Estimate of(int neuron) {
    return new Estimate(meanHz[neuron], errorHz[neuron]);
  }
}
