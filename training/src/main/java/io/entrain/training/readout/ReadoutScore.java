package io.entrain.training.readout;

import io.entrain.attributes.Indices;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * How close the outputs of some trials are to the wanted ones.
 *
 * @param accuracies that of each decision
 * @param r2 the share of the variance of the wanted outputs, about the mean of each channel, that the outputs explain where they are asked;
 *     NaN if the wanted outputs do not vary
 */
public record ReadoutScore(List<Accuracy> accuracies, double r2) {
  /**
   * The share of right choices among the trials that have a right one; NaN if there are none. For a decoder it is balanced: the mean over
   * the classes of their shares.
   *
   * @param error its standard error
   */
  public record Accuracy(double share, double error, int trials) {}

  /** Both lists have an entry for each trial. */
  public static ReadoutScore of(Readout readout, List<float[][]> outputs, List<float[][]> wanted) {
    return of(
        readout, IntStream.range(0, outputs.size()).mapToObj(trial -> readout.choices(outputs.get(trial), wanted.get(trial))).toList(),
        wanted.stream().map(trial -> readout.choices(trial, trial)).toList(),
        IntStream.range(0, outputs.size()).mapToDouble(trial -> squaredError(outputs.get(trial), wanted.get(trial))).sum(),
        variation(wanted));
  }

  static ReadoutScore of(Readout readout, List<int[]> made, List<int[]> right, double squaredError, double variation) {
    List<Accuracy> accuracies = new ArrayList<>();
    for (int index = 0; index < readout.decisions(); index++) {
      int decision = index;
      List<int[]> classes = classes(readout, right.stream().mapToInt(trial -> trial[decision]).toArray());
      double sum = 0;
      double variance = 0;
      int trials = 0;
      for (int[] members : classes) {
        double share =
            (double) Arrays.stream(members).filter(trial -> made.get(trial)[decision] == right.get(trial)[decision]).count()
                / members.length;
        sum += share;
        variance += members.length < 2 ? Double.NaN : share * (1 - share) / (members.length - 1);
        trials += members.length;
      }
      accuracies.add(
          trials == 0
              ? new Accuracy(Double.NaN, Double.NaN, 0)
              : new Accuracy(sum / classes.size(), Math.sqrt(variance) / classes.size(), trials));
    }
    return new ReadoutScore(accuracies, variation > 0 ? 1 - squaredError / variation : Double.NaN);
  }

  /** The sets of trials that count equally in an accuracy. {@code right}: the right choice of each trial. */
  public static List<int[]> classes(Readout readout, int[] right) {
    Stream<int[]> sets = readout.isOfTask()
        ? Stream.of(Indices.where(right.length, trial -> right[trial] != Readout.NO_CHOICE))
        : IntStream.range(0, readout.labels().size()).mapToObj(label -> Indices.where(right.length, trial -> right[trial] == label));
    return sets.filter(members -> members.length > 0).toList();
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
