package io.entrain.recordings.session.spikes;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.Axes;
import io.entrain.recordings.session.reading.Question;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.storage.NumberGrid;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * Vectors of spike times, one for each unit, or one for each unit and trial.
 *
 * @param vectors {@code [unit * trials + trial]}
 */
public record SpikeLists(int units, int trials, List<double[]> vectors) {
  /** The vectors of an array of lists. If it has two axes, the first is that of the units. */
  public static SpikeLists of(long[] shape, List<double[]> vectors) {
    long[] axes = Arrays.stream(shape).filter(extent -> extent != 1).toArray();
    if (axes.length > 2) {
      throw new ConfigException("spike times have " + axes.length + " axes; there can be two, for units and trials");
    }
    int trials = axes.length == 2 ? Math.toIntExact(axes[1]) : 1;
    return new SpikeLists(trials == 0 ? 0 : vectors.size() / trials, trials, vectors);
  }

  /**
   * The rows or columns of a matrix in which NaN, 0 or -1 follows the last spike of each unit; empty if it is another one.
   *
   * @param axes order of the axes that the user gives, such as {@code time,unit}
   */
  public static Optional<SpikeLists> ofPadded(NumberGrid matrix, Optional<String> axes) {
    if (matrix.shape().length != 2 || Arrays.stream(matrix.values()).allMatch(value -> value > 0)) {
      return Optional.empty();
    }
    Optional<SpikeLists> rows = ofColumns(matrix.transposed());
    Optional<SpikeLists> columns = ofColumns(matrix);
    if (rows.isPresent() && columns.isPresent() && axes.isEmpty()) {
      throw Question.refusal(
          "spike times are a matrix of " + matrix.rows() + " x " + matrix.columns() + "; say with --axes what its rows are", "--axes",
          List.of("unit,time", "time,unit"));
    }
    return axes.map(given -> Axes.of(given).position(Axes.TIME) != 0).orElse(rows.isPresent()) ? rows : columns;
  }

  /** The spikes in each column; empty if one of them has other values. */
  private static Optional<SpikeLists> ofColumns(NumberGrid matrix) {
    List<double[]> trains = IntStream.range(0, matrix.columns()).mapToObj(column -> withoutPadding(matrix.column(column)))
        .takeWhile(Optional::isPresent).map(Optional::orElseThrow).toList();
    return Optional.of(new SpikeLists(trains.size(), 1, trains)).filter(_ -> trains.size() == matrix.columns());
  }

  /** The times before the padding; empty if they do not ascend, or if most are equal, as the counts of a unit are. */
  public static Optional<double[]> withoutPadding(double[] padded) {
    double last = padded.length == 0 ? 1 : padded[padded.length - 1];
    int count = padded.length;
    while (count > 0 && (Double.isNaN(last) || last == 0 || last == -1) && Double.compare(padded[count - 1], last) == 0) {
      count--;
    }
    double[] times = Arrays.copyOf(padded, count);
    boolean ascending = IntStream.range(0, count).allMatch(i -> times[i] >= times[Math.max(0, i - 1)]);
    return ascending && 2 * Arrays.stream(times).distinct().count() >= count ? Optional.of(times) : Optional.empty();
  }

  /** Each vector with spikes as a unit: the two axes are channels, and the units that were sorted on each. */
  public SpikeLists asUnits() {
    List<double[]> filled = vectors.stream().filter(vector -> vector.length > 0).toList();
    return new SpikeLists(filled.size(), 1, filled);
  }

  /** The lists with units and trials exchanged. */
  public SpikeLists transposed() {
    List<double[]> turned = IntStream.range(0, vectors.size()).mapToObj(i -> vectors.get(i % units * trials + i / units)).toList();
    return new SpikeLists(/* units= */ trials, /* trials= */ units, turned);
  }

  /** All times, unit by unit. */
  public double[] times() {
    return vectors.stream().flatMapToDouble(Arrays::stream).toArray();
  }

  public int[] unitOfSpike() {
    return ofSpikes(vector -> vector / trials);
  }

  public int[] trialOfSpike() {
    return ofSpikes(vector -> vector % trials);
  }

  private int[] ofSpikes(IntUnaryOperator ofVector) {
    int[] indices = new int[Math.toIntExact(vectors.stream().mapToLong(vector -> vector.length).sum())];
    int at = 0;
    for (int vector = 0; vector < vectors.size(); vector++) {
      Arrays.fill(indices, at, at + vectors.get(vector).length, ofVector.applyAsInt(vector));
      at += vectors.get(vector).length;
    }
    return indices;
  }

  /** The meaning of vectors that a file describes only by the ids of their units. */
  public SpikeLayout layout(List<String> ids, ReadingOptions options, ReadingLog log) {
    double[] times = times();
    options.toSeconds(times, log);
    return SpikeLayout.ofSession(times, unitOfSpike(), AttributeTable.ofRows(units).with("id", ids.toArray(String[]::new)), Trials.none());
  }
}
