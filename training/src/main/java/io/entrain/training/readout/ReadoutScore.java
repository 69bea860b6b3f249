package io.entrain.training.readout;

import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.Vectors;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * How close the outputs of some trials are to the wanted ones.
 *
 * @param accuracies that of each decision
 * @param r2 the share of the variance of the wanted outputs, about the mean of each channel, that the outputs explain where they are asked;
 *     NaN if the wanted outputs do not vary. The channels of a task may have different units, so it is then the mean of their shares
 */
public record ReadoutScore(List<Accuracy> accuracies, double r2) {
  /**
   * The share of right choices among the trials that have a right one; NaN if there are none. For a decoder it is balanced: the mean over
   * the classes of their shares.
   *
   * @param error its standard error
   */
  public record Accuracy(double share, double error, int trials) {}

  /** {@code unexplained}: one minus R². */
  static ReadoutScore of(Readout readout, List<int[]> made, List<int[]> right, double unexplained) {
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
    return new ReadoutScore(accuracies, 1 - unexplained);
  }

  /** The sets of trials that count equally in an accuracy. {@code right}: the right choice of each trial. */
  public static List<int[]> classes(Readout readout, int[] right) {
    Stream<int[]> sets = readout.isOfTask()
        ? Stream.of(Indices.where(right.length, trial -> right[trial] != Readout.NO_CHOICE))
        : IntStream.range(0, readout.labels().size()).mapToObj(label -> Indices.where(right.length, trial -> right[trial] == label));
    return sets.filter(members -> members.length > 0).toList();
  }

  /** For each channel, the sum of the squared errors of a trial, where outputs are asked. */
  static double[] squaredErrors(float[][] outputs, float[][] wanted) {
    double[] sums = new double[outputs[0].length];
    for (int time = 0; time < outputs.length; time++) {
      for (int channel = 0; channel < sums.length; channel++) {
        double error = (double) outputs[time][channel] - wanted[time][channel];
        sums[channel] += Double.isNaN(error) ? 0 : error * error;
      }
    }
    return sums;
  }

  /** What a squared error in each channel takes from the R² of some trials; all NaN if their wanted outputs do not vary. */
  static double[] errorWeights(Readout readout, List<float[][]> wanted) {
    double[] variations = Vectors.of(readout.channels().size(), channel -> {
      DoubleSummaryStatistics values = asked(wanted, channel).summaryStatistics();
      double mean = values.getAverage();
      return values.getMin() < values.getMax() ? asked(wanted, channel).map(value -> (value - mean) * (value - mean)).sum() : 0;
    });
    long varying = Arrays.stream(variations).filter(variation -> variation > 0).count();
    double all = Vectors.sum(variations);
    return Arrays.stream(variations)
        .map(own -> varying == 0 ? Double.NaN : !readout.isOfTask() ? 1 / all : own > 0 ? 1 / (varying * own) : 0).toArray();
  }

  private static DoubleStream asked(List<float[][]> wanted, int channel) {
    return wanted.stream().flatMap(Arrays::stream).mapToDouble(row -> row[channel]).filter(value -> !Double.isNaN(value));
  }
}
