package io.entrain.training.readout;

import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * How close the outputs of some trials are to the wanted ones.
 *
 * @param accuracies that of each decision
 * @param r2 the share of the variance of the wanted outputs, about the mean of each channel, that the outputs explain where they are asked;
 *     NaN if the wanted outputs do not vary
 */
public record ReadoutScore(List<Accuracy> accuracies, double r2) {
  /** The share of right choices among the trials that have a right one; NaN if there are none. */
  public record Accuracy(double share, int trials) {
    /** The standard error of the share. */
    public double error() {
      return trials < 2 ? Double.NaN : Math.sqrt(share * (1 - share) / (trials - 1));
    }
  }

  /** Both lists have an entry for each trial. */
  public static ReadoutScore of(Readout readout, List<float[][]> outputs, List<float[][]> wanted) {
    int[] asked = new int[readout.decisions()];
    int[] right = new int[asked.length];
    double errors = 0;
    for (int trial = 0; trial < outputs.size(); trial++) {
      int[] made = readout.choices(outputs.get(trial), wanted.get(trial));
      int[] expected = readout.choices(wanted.get(trial), wanted.get(trial));
      for (int decision = 0; decision < asked.length; decision++) {
        if (expected[decision] != Readout.NO_CHOICE) {
          asked[decision]++;
          right[decision] += made[decision] == expected[decision] ? 1 : 0;
        }
      }
      errors += squaredError(outputs.get(trial), wanted.get(trial));
    }
    double variation = variation(wanted);
    return new ReadoutScore(
        IntStream.range(0, asked.length).mapToObj(i -> new Accuracy(asked[i] == 0 ? Double.NaN : (double) right[i] / asked[i], asked[i]))
            .toList(),
        variation > 0 ? 1 - errors / variation : Double.NaN);
  }

  /** The sum of the squared errors of a trial, where outputs are asked. */
  public static double squaredError(float[][] outputs, float[][] wanted) {
    double sum = 0;
    for (int time = 0; time < outputs.length; time++) {
      for (int channel = 0; channel < outputs[time].length; channel++) {
        double error = (double) outputs[time][channel] - wanted[time][channel];
        sum += Double.isNaN(error) ? 0 : error * error;
      }
    }
    return sum;
  }

  /** The sum of the squared distances of all wanted outputs from the mean of their channel. */
  public static double variation(List<float[][]> wanted) {
    double sum = 0;
    for (int channel = 0; !wanted.isEmpty() && channel < wanted.getFirst()[0].length; channel++) {
      double mean = asked(wanted, channel).average().orElse(0);
      sum += asked(wanted, channel).map(value -> (value - mean) * (value - mean)).sum();
    }
    return sum;
  }

  private static DoubleStream asked(List<float[][]> wanted, int channel) {
    return wanted.stream().flatMap(Arrays::stream).mapToDouble(row -> row[channel]).filter(value -> !Double.isNaN(value));
  }
}
