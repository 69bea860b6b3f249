package io.entrain.recordings;

import io.entrain.files.DataFileException;
import io.entrain.recordings.TargetSource.Rows;
import io.entrain.recordings.TargetSource.TimeAxis;
import io.entrain.recordings.session.bins.Smoothness;
import io.entrain.recordings.session.format.StoredTables;
import io.entrain.recordings.session.format.StoredTables.Table;
import java.util.Optional;

/**
 * The size of recorded tables for which no network exists yet.
 *
 * @param rows number of rows that are used
 * @param columns number of recorded cells
 */
public record TableSize(TimeAxis timeAxis, int rows, int columns) {
  /** How much less values must change along one axis than along the other. */
  private static final double CLEAR = 0.8;

  /**
   * Finds the size in the first file. If neither the file nor the user names the time axis, it is the one along which the values change
   * less: activity is continuous in time, but different cells have different rates.
   *
   * @throws DataFileException if the last axis would be that of time, but it could as well be the other one, because the cells are sorted
   */
  public static TableSize of(TargetSource source) {
    try (StoredTables file = StoredTables.open(source.files().getFirst())) {
      TableDataset dataset = TableDataset.of(file, source.dataset(), true, _ -> false);
      dataset.values().requirePlausible(dataset.first() * dataset.last());
      int first = Math.toIntExact(dataset.first());
      int last = Math.toIntExact(dataset.last());
      TimeAxis axis = dataset.timeAxis(source.timeAxis()).or(() -> continuousAxis(dataset.values(), first, last))
          .orElseThrow(dataset::openTimeAxis);
      boolean timeFirst = axis == TimeAxis.FIRST;
      return new TableSize(axis, source.rows().map(Rows::count).orElse(timeFirst ? first : last), timeFirst ? last : first);
    }
  }

  /** The time axis. Programs store time first, so that the last axis needs clear signs; without them, the result is empty. */
  private static Optional<TimeAxis> continuousAxis(Table dataset, int first, int last) {
    double[] table = new double[Math.multiplyExact(first, last)];
    dataset.read(0, table, 0, table.length);
    double alongFirst = change(table, last, first, last);
    double alongLast = change(table, 1, first, last);
    if (alongFirst <= alongLast) {
      return Optional.of(TimeAxis.FIRST);
    }
    boolean smooth = Smoothness.isSmooth(table, first, last, true) || Smoothness.isSmooth(table, first, last, false);
    boolean clear = smooth ? Smoothness.isOnlyAlongRows(table, first, last) : alongLast < CLEAR * alongFirst;
    return clear ? Optional.of(TimeAxis.LAST) : Optional.empty();
  }

  /** Mean squared difference between neighbours along an axis; missing values do not count. Infinite if there are no neighbours. */
  private static double change(double[] table, int stride, int first, int last) {
    double sum = 0;
    int count = 0;
    for (int i = 0; i < table.length; i++) {
      boolean hasNeighbour = stride == 1 ? i % last < last - 1 : i / last < first - 1;
      double difference = hasNeighbour ? table[i + stride] - table[i] : Double.NaN;
      if (!Double.isNaN(difference)) {
        sum += difference * difference;
        count++;
      }
    }
    return count == 0 ? Double.POSITIVE_INFINITY : sum / count;
  }
}
