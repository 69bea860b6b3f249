package io.entrain.session.bins;

import io.entrain.hdf5.Shapes;
import io.entrain.linalg.Quantiles;
import io.entrain.session.reading.Doubt;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** What the values of binned activity say against the usual order of its axes: trials, time, units. */
final class AxisEvidence {
  /** So many units with so few bins are hardly a recording. */
  private static final int UNITS_PER_BIN = 10;
  /** Units differ in their rates, and successive trials much less. */
  private static final double MIN_CONTRAST = 10;
  private static final int MIN_UNITS = 5;
  private static final List<String> ORDERS =
      List.of("unit,trial,time", "unit,time,trial", "trial,unit,time", "time,trial,unit", "time,unit,trial");

  private final long[] shape;
  private final double[] values;

  private AxisEvidence(BinnedTable table) {
    shape = table.shape();
    values = table.values();
  }

  /** The doubt about the usual order; empty if there is none. */
  static Optional<Doubt> of(BinnedTable table) {
    long[] shape = table.shape();
    String what = table.name() + " has " + Shapes.describe(shape) + " values";
    if (shape.length == 2) {
      return shape[1] > UNITS_PER_BIN * shape[0] && shape[0] > 1
          ? Optional.of(new Doubt(what + ", which would be far more units than bins", List.of(Doubt.Reading.ofAxes("unit,time")), false))
          : Optional.empty();
    }
    return new AxisEvidence(table).ofThreeAxes(what);
  }

  private Optional<Doubt> ofThreeAxes(String what) {
    if (Arrays.stream(values).anyMatch(Double::isNaN) && !isPadded(1, 2)) {
      List<Doubt.Reading> padded = readings(order -> isPadded(order.indexOf("time"), order.indexOf("unit")));
      if (!padded.isEmpty() && !isMissingThroughout(1)) {
        return Optional.of(new Doubt(what + ", whose NaN fill up short trials along another axis than the second", padded, true));
      }
    }
    double[] roughness = IntStream.range(0, shape.length).mapToDouble(this::roughness).toArray();
    List<Doubt.Reading> others = readings(order -> roughness[order.indexOf("unit")] > MIN_CONTRAST * Math.max(1, roughness[2]));
    return others.isEmpty()
        ? Optional.empty()
        : Optional.of(new Doubt(what + ", which differ like those of units along another axis than the last", others, false));
  }

  private static List<Doubt.Reading> readings(Predicate<List<String>> possible) {
    return ORDERS.stream().filter(order -> possible.test(List.of(order.split(",")))).map(Doubt.Reading::ofAxes).toList();
  }

  private int stride(int axis) {
    return (int) Arrays.stream(shape, axis + 1, shape.length).reduce(1, Math::multiplyExact);
  }

  /** Whether each pair of neighbours along an axis passes a test of the first and the second value being NaN. */
  private boolean allNeighbours(int axis, BiPredicate<Boolean, Boolean> test) {
    int stride = stride(axis);
    return IntStream.range(stride, values.length)
        .allMatch(i -> i / stride % shape[axis] == 0 || test.test(Double.isNaN(values[i - stride]), Double.isNaN(values[i])));
  }

  /** Whether NaN lasts until the end of the time axis, and is the same for all units. */
  private boolean isPadded(int time, int unit) {
    return allNeighbours(time, (first, second) -> !first || second) && isMissingThroughout(unit) && !isMissingThroughout(time);
  }

  private boolean isMissingThroughout(int axis) {
    return allNeighbours(axis, Boolean::equals);
  }

  /** The median squared difference between the sums at neighbouring positions of an axis, relative to Poisson noise. */
  private double roughness(int axis) {
    double[] sums = new double[(int) shape[axis]];
    int stride = stride(axis);
    for (int i = 0; i < values.length; i++) {
      sums[i / stride % sums.length] += values[i] > 0 ? values[i] : 0;
    }
    double scale = Arrays.stream(values).filter(value -> value > 0).min().orElse(1);
    return sums.length < MIN_UNITS
        ? 0
        : Quantiles.of(
            IntStream.range(1, sums.length)
                .mapToDouble(i -> (sums[i] - sums[i - 1]) * (sums[i] - sums[i - 1]) / scale / (sums[i] + sums[i - 1])).toArray())
            .median();
  }
}
