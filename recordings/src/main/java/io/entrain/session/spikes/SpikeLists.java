package io.entrain.session.spikes;

import io.entrain.config.ConfigException;
import io.entrain.session.reading.Axes;
import io.entrain.session.reading.Question;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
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
  public static Optional<SpikeLists> ofPadded(long[] shape, double[] values, Optional<String> axes) {
    if (shape.length != 2 || Arrays.stream(values).allMatch(value -> value > 0)) {
      return Optional.empty();
    }
    Optional<List<double[]>> rows = trains((int) shape[0], (int) shape[1], (int) shape[1], 1, values);
    Optional<List<double[]>> columns = trains((int) shape[1], (int) shape[0], 1, (int) shape[1], values);
    if (rows.isPresent() && columns.isPresent() && axes.isEmpty()) {
      throw Question.refusal(
          "spike times are a matrix of " + shape[0] + " x " + shape[1] + "; say with --axes what its rows are", "--axes",
          List.of("unit,time", "time,unit"));
    }
    boolean units = axes.map(given -> Axes.of(given).position(Axes.TIME) != 0).orElse(rows.isPresent());
    return (units ? rows : columns).map(vectors -> new SpikeLists(vectors.size(), 1, vectors));
  }

  /** The spikes of each unit; empty if one of them has other values. */
  private static Optional<List<double[]>> trains(int units, int length, int unitStride, int stride, double[] values) {
    List<double[]> trains = new ArrayList<>();
    for (int unit = 0; unit < units; unit++) {
      double[] train = new double[length];
      for (int i = 0; i < length; i++) {
        train[i] = values[unit * unitStride + i * stride];
      }
      Optional<double[]> times = withoutPadding(train);
      if (times.isEmpty()) {
        return Optional.empty();
      }
      trains.add(times.get());
    }
    return Optional.of(trains);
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
    double[] times = new double[offsets()[units]];
    int at = 0;
    for (double[] vector : vectors) {
      System.arraycopy(vector, 0, times, at, vector.length);
      at += vector.length;
    }
    return times;
  }

  /** Where the spikes of each unit begin in {@link #times}; one more than units. */
  public int[] offsets() {
    int[] offsets = new int[units + 1];
    for (int unit = 0; unit < units; unit++) {
      int spikes = vectors.subList(unit * trials, (unit + 1) * trials).stream().mapToInt(vector -> vector.length).sum();
      offsets[unit + 1] = Math.addExact(offsets[unit], spikes);
    }
    return offsets;
  }

  public int[] unitOfSpike() {
    return ofSpikes(true);
  }

  public int[] trialOfSpike() {
    return ofSpikes(false);
  }

  private int[] ofSpikes(boolean unit) {
    int[] indices = new int[offsets()[units]];
    int at = 0;
    for (int i = 0; i < vectors.size(); i++) {
      Arrays.fill(indices, at, at + vectors.get(i).length, unit ? i / trials : i % trials);
      at += vectors.get(i).length;
    }
    return indices;
  }
}
