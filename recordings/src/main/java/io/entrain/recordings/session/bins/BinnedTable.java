package io.entrain.recordings.session.bins;

import io.entrain.engine.linalg.Vectors;
import io.entrain.recordings.session.reading.Axes;
import io.entrain.recordings.session.reading.PossibleAxes;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.storage.NumberGrid;
import java.util.Arrays;
import java.util.List;

/**
 * An array with binned activity, of two or three axes.
 *
 * @param values in C order; not modified
 */
public record BinnedTable(String name, long[] shape, double[] values) {
  /** Matrices as one table, whose first axis is that of the list. Those with fewer rows are filled with NaN. */
  public static BinnedTable stacked(String name, List<NumberGrid> matrices) {
    int rows = matrices.stream().mapToInt(NumberGrid::rows).max().orElse(0);
    int columns = matrices.getFirst().columns();
    double[] values = new double[Math.multiplyExact(Math.multiplyExact(matrices.size(), rows), columns)];
    Arrays.fill(values, Double.NaN);
    for (int i = 0; i < matrices.size(); i++) {
      System.arraycopy(matrices.get(i).values(), 0, values, i * rows * columns, matrices.get(i).values().length);
    }
    return new BinnedTable(name, new long[] {matrices.size(), rows, columns}, values);
  }

  public int units(ReadingOptions options) {
    return PossibleAxes.ofBins(name, shape).settle(options.axes()).length(Axes.UNIT, shape);
  }

  /** One trial, with the axes time and units. */
  public NumberGrid trial(Axes axes, int trial) {
    int first = trial * axes.stride(Axes.TRIAL, shape);
    int binStride = axes.stride(Axes.TIME, shape);
    int unitStride = axes.stride(Axes.UNIT, shape);
    int bins = axes.length(Axes.TIME, shape);
    int units = axes.length(Axes.UNIT, shape);
    double[] own = Vectors.of(bins * units, i -> values[first + i / units * binStride + i % units * unitStride]);
    return new NumberGrid(new long[] {bins, units}, own);
  }
}
