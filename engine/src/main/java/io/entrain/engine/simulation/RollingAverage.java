package io.entrain.engine.simulation;

import io.entrain.config.RollingWindow;
import java.util.Arrays;

/**
 * Averages a current of a range of neurons over the rolling window of each row of the target, in double precision. A row is passed on as
 * soon as it is complete, so memory is needed only for the rows whose windows overlap. Samples that belong to the same rows are summed
 * first, and this sum is then added to each row. Not thread-safe.
 */
public final class RollingAverage {
  private final RollingWindow window;
  private final int neurons;
  private final RowListener listener;
  private final double[] partial;

  /** Sums of the open rows; row r is in {@code sums[r % sums.length]}. */
  private final double[][] sums;

  private final int[] counts;
  private int firstRow;
  private int lastRow = -1;
  private int partialCount;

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
    this.neurons = neurons;
    this.listener = listener;
    partial = new double[neurons];
    sums = new double[window.overlappingRows()][neurons];
    counts = new int[sums.length];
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
    int first = Math.min(window.firstRow(step), window.rows());
    int last = window.lastRow(step);
    if (first != firstRow || last != lastRow) {
      flush();
      complete(first);
      lastRow = last;
    }
    for (int i = 0; i < neurons; i++) {
      partial[i] += current[i];
    }
    partialCount += samples;
  }

  private void flush() {
    for (int row = firstRow; row <= lastRow; row++) {
      double[] sum = sums[row % sums.length];
      for (int i = 0; i < neurons; i++) {
        sum[i] += partial[i];
      }
      counts[row % sums.length] += partialCount;
    }
    Arrays.fill(partial, 0);
    partialCount = 0;
  }

  /** Passes on all rows before {@code row} and starts their sums anew. */
  private void complete(int row) {
    for (; firstRow < row; firstRow++) {
      int index = firstRow % sums.length;
      double[] sum = sums[index];
      for (int i = 0; i < neurons; i++) {
        sum[i] /= counts[index];
      }
      listener.complete(firstRow, counts[index], sum);
      Arrays.fill(sum, 0);
      counts[index] = 0;
    }
  }

  /** Passes on the remaining rows. No samples may be added afterwards. */
  public void end() {
    flush();
    complete(window.rows());
    lastRow = -1;
  }
}
