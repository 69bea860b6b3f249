package io.entrain.recordings.signal;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.Quantiles;
import io.entrain.engine.linalg.Vectors;
import io.entrain.recordings.SignalLayout;
import java.util.Arrays;
import java.util.List;

/** The rows of a signal on one clock, whatever its kind is. Trials on one clock share their track. Arrays are not copied. */
final class Track {
  private final double[] timesS;
  private final List<double[]> channels;
  private final double intervalS;
  private final boolean sampled;
  private final double leadS;

  private Track(double[] timesS, List<double[]> channels, double intervalS, boolean sampled, double leadS) {
    this.timesS = timesS;
    this.channels = channels;
    this.intervalS = intervalS;
    this.sampled = sampled;
    this.leadS = leadS;
  }

  /** Rows at times that do not descend. */
  static Track of(double[] timesS, List<double[]> channels) {
    return new Track(timesS, channels, timesS.length < 2 ? 0 : Quantiles.of(changes(timesS)).median(), false, 0);
  }

  /** Some rows in the order of their times. */
  static Track sorted(int[] rows, double[] timesS, List<double[]> channels) {
    int[] order = Indices.sortedBy(rows, row -> timesS[row]);
    return of(Vectors.select(timesS, order), channels.stream().map(values -> Vectors.select(values, order)).toList());
  }

  /** Samples at a stated rate. */
  static Track atRate(double firstS, double rateHz, List<double[]> channels) {
    return new Track(Vectors.of(channels.getFirst().length, row -> firstS + row / rateHz), channels, 1 / rateHz, true, 0);
  }

  /** Bins that follow each other from time 0 on. The time of a row is the centre of its bin. */
  static Track ofBins(double binS, List<double[]> channels) {
    return new Track(Vectors.of(channels.getFirst().length, row -> (row + 0.5) * binS), channels, binS, true, binS / 2);
  }

  static double[] changes(double[] values) {
    return Vectors.of(Math.max(0, values.length - 1), i -> values[i + 1] - values[i]);
  }

  static boolean isKnown(double value) {
    return Float.isFinite((float) value);
  }

  /** The index of the first of some ascending numbers that is not below a limit. */
  static int firstFrom(double[] ascending, double limit) {
    int at = Arrays.binarySearch(ascending, limit);
    while (at > 0 && ascending[at - 1] == limit) {
      at--;
    }
    return at < 0 ? -at - 1 : at;
  }

  static String seconds(double timeS) {
    return AttributeTable.cell(Math.rint(1e4 * timeS) / 1e4) + " s";
  }

  double[] timesS() {
    return timesS;
  }

  /** The values of each channel; NaN where a sample is lost. */
  List<double[]> channels() {
    return channels;
  }

  int rows() {
    return timesS.length;
  }

  /** The usual time between two rows; 0 if that is not known. */
  double intervalS() {
    return intervalS;
  }

  /** Whether the source says that the rows are samples at a fixed rate. */
  boolean isSampled() {
    return sampled;
  }

  /** When a row begins: at its time, or with its bin. */
  double beginningS(int row) {
    return timesS[row] - leadS;
  }

  /** The time from the first row to the last one. */
  double spanS() {
    return rows() == 0 ? 0 : timesS[rows() - 1] - timesS[0];
  }

  /** The sum of the values in each step of a window that begins at a time. */
  double[] sums(int channel, double fromS, int steps) {
    double[] sums = new double[steps];
    for (int row = firstFrom(timesS, fromS + SignalLayout.timeS(-1)); row < rows(); row++) {
      int step = SignalLayout.step(timesS[row] - fromS);
      if (step >= steps) {
        break;
      } else if (step >= 0) {
        sums[step] += channels.get(channel)[row];
      }
    }
    return sums;
  }
}
