package io.entrain.engine.simulation;

import io.entrain.config.RollingWindow;
import io.entrain.engine.linalg.Vectors;
import java.util.Arrays;

/**
 * Averages a current of a range of neurons over the rolling window of each row of the target, in double precision. A row is passed on as
 * soon as it is complete, so memory is needed only for the rows whose windows overlap. Samples that belong to the same rows are summed
 * first, as a group, and a row is the sum of its groups in their order. Not thread-safe.
 */
public final class RollingAverage {
  /** So many groups are added to a row in one pass. */
  private static final int TERMS = 5;

  private final RollingWindow window;
  private final RowListener listener;

  /** The groups that belong to open rows, in a ring. */
  private final Group[] groups;
  private final double[] zeros;
  private final double[] averages;
  private final double[][] terms = new double[TERMS][];
  private int newest;
  private int nextRow;

  /** The sum of the samples that belong to the rows from {@code first} to {@code last}. */
  private static final class Group {
    private final double[] sums;
    private int first;
    private int last = -1;
    private int samples;

    Group(int neurons) {
      sums = new double[neurons];
    }
  }

  /** Takes the rows, in ascending order. */
  @FunctionalInterface
  public interface RowListener {
    /**
     * @param row number of the row, from 0
     * @param samples number of samples in its window
     * @param averages average of each neuron, NaN without samples; valid during the call
     */
    void complete(int row, int samples, double[] averages);
  }

  public RollingAverage(RollingWindow window, int neurons, RowListener listener) {
    this.window = window;
    this.listener = listener;
    groups = new Group[window.overlappingRows()];
    Arrays.setAll(groups, _ -> new Group(neurons));
    zeros = new double[neurons];
    averages = new double[neurons];
  }

  /**
   * Adds the sample of a step. Call it only for steps in which the window samples. {@code current} has one value per neuron and is not
   * modified.
   */
  public void add(int step, double[] current) {
    addSum(step, 1, current);
  }

  /**
   * Adds the sum of some samples, of which the first is that of {@code step}. The result has the same bits as with single samples if they
   * are all those that belong to the same rows, summed in order.
   */
  public void addSum(int step, int samples, double[] current) {
    Vectors.addScaled(sumsFor(step, samples), current, 1);
  }

  /** As {@link #addSum}, but returns the sums to which the caller must add the samples. */
  double[] sumsFor(int step, int samples) {
    int first = Math.min(window.firstRow(step), window.rows());
    int last = window.lastRow(step);
    if (first != groups[newest].first || last != groups[newest].last) {
      completeRowsBefore(first);
      newest = (newest + 1) % groups.length;
      Arrays.fill(groups[newest].sums, 0);
      groups[newest].first = first;
      groups[newest].last = last;
      groups[newest].samples = 0;
    }
    groups[newest].samples += samples;
    return groups[newest].sums;
  }

  private void completeRowsBefore(int row) {
    for (; nextRow < row; nextRow++) {
      int samples = sumGroups(nextRow);
      divide(averages, samples);
      listener.complete(nextRow, samples, averages);
    }
  }

  /** Writes the sums of a row to {@link #averages}, and returns the number of its samples. */
  private int sumGroups(int row) {
    Arrays.fill(averages, 0);
    int samples = 0;
    int count = 0;
    for (int age = 1; age <= groups.length; age++) {
      Group group = groups[(newest + age) % groups.length];
      if (group.first <= row && row <= group.last) {
        samples += group.samples;
        terms[count++] = group.sums;
      }
      if (count == TERMS || count > 0 && age == groups.length) {
        Arrays.fill(terms, count, TERMS, zeros);
        addTerms(averages, terms[0], terms[1], terms[2], terms[3], terms[4]);
        count = 0;
      }
    }
    return samples;
  }

  private static void addTerms(double[] sums, double[] a, double[] b, double[] c, double[] d, double[] e) {
    for (int i = 0; i < sums.length; i++) {
      sums[i] = sums[i] + a[i] + b[i] + c[i] + d[i] + e[i];
    }
  }

  private static void divide(double[] sums, double count) {
    for (int i = 0; i < sums.length; i++) {
      sums[i] /= count;
    }
  }

  /** Passes on the remaining rows. No samples may be added afterwards. */
  public void end() {
    completeRowsBefore(window.rows());
  }
}
