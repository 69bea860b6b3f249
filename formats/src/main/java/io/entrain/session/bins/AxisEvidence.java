package io.entrain.session.bins;

import io.entrain.hdf5.Shapes;
import io.entrain.linalg.Quantiles;
import io.entrain.linalg.Vectors;
import io.entrain.session.reading.Doubt;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the sizes and the values of binned activity say against the usual order of its axes: trials, time, units. */
final class AxisEvidence {
  /** So many units with so few bins are hardly a recording. */
  private static final int UNITS_PER_BIN = 10;
  /** Units differ in their rates, and successive trials or bins much less. */
  private static final double MIN_CONTRAST = 10;
  private static final double MIN_RELATIVE_CONTRAST = 2;
  private static final int MIN_UNITS = 5;
  /** Neighbours whose roughness is below this differ only by Poisson noise. */
  private static final double MAX_NOISE = 3;
  /** Units that differ even less were scaled to the same mean. */
  private static final double MAX_NORMALISED = 0.01;
  /** Along an axis of time, neighbours are usually correlated more than the first value. Those of units or trials may be so, too. */
  private static final double MIN_SMOOTH = 0.5;
  private static final double MAX_UNRELATED = 0.15;
  private static final int MIN_SMOOTH_LENGTH = 10;
  private static final double MIN_SORTED = 0.9;
  private static final List<List<String>> ORDERS =
      Stream.of("unit,trial,time", "unit,time,trial", "trial,unit,time", "time,trial,unit", "time,unit,trial", "trial,time,unit")
          .map(order -> List.of(order.split(","))).toList();
  private static final List<List<String>> MATRIX_ORDERS = List.of(List.of("unit", "time"), List.of("time", "unit"));

  private final long[] shape;
  private final double[] values;
  private final String what;
  private final List<String> usual;
  /** The orders that agree with the known sizes. */
  private final List<List<String>> possible;
  /** The value of one spike. */
  private final double quantum;

  /** {@code sizes}: the lengths of those axes that are known. A length that no axis has is left to other checks. */
  AxisEvidence(BinnedTable table, Map<String, Integer> sizes) {
    shape = table.shape();
    values = table.values();
    what = table.name() + " has " + Shapes.describe(shape) + " values";
    List<List<String>> orders = shape.length == 2 ? MATRIX_ORDERS : ORDERS;
    usual = orders.getLast();
    for (String axis : usual) {
      int size = sizes.getOrDefault(axis, 0);
      List<List<String>> fitting = orders.stream().filter(order -> size > 1 && shape[order.indexOf(axis)] == size).toList();
      orders = fitting.isEmpty() ? orders : fitting;
    }
    possible = orders;
    quantum = Arrays.stream(values).filter(value -> value > 0).min().orElse(1);
  }

  /** The doubt about the usual order; empty if there is none. */
  Optional<Doubt> doubt() {
    if (!possible.contains(usual)) {
      return doubt("which fit the known numbers of trials, bins or units only in another order", _ -> true, true);
    } else if (possible.size() == 1) {
      return Optional.empty();
    }
    return padding().or(this::units).or(this::shortTime).or(this::roughTime);
  }

  /** If the user must choose, the usual order is offered, too, unless it is impossible. */
  private Optional<Doubt> doubt(String reason, Predicate<List<String>> likely, boolean needsChoice) {
    List<List<String>> others = possible.stream().filter(order -> order != usual && likely.test(order)).toList();
    Stream<List<String>> offered = Stream.concat(others.stream(), possible.stream().filter(order -> order == usual && needsChoice));
    List<Doubt.Reading> readings = offered.map(order -> Doubt.Reading.ofAxes(String.join(",", order))).toList();
    return Optional.of(new Doubt(what + ", " + reason, readings, needsChoice)).filter(_ -> !others.isEmpty());
  }

  private Optional<Doubt> padding() {
    if (shape.length == 2 || Arrays.stream(values).noneMatch(Double::isNaN) || isPadded(1, 2) || isMissingThroughout(1)) {
      return Optional.empty();
    }
    List<Doubt.Reading> padded = possible.stream().filter(order -> isPadded(order.indexOf("time"), order.indexOf("unit")))
        .map(order -> Doubt.Reading.ofAxes(String.join(",", order))).toList();
    return Optional.of(new Doubt(what + ", whose NaN fill up short trials along another axis than the second", padded, true))
        .filter(_ -> !padded.isEmpty());
  }

  /** A few units may be alike by chance, sorted ones are, and a smooth axis may be a steep time course. Then there is only a doubt. */
  private Optional<Doubt> units() {
    int last = shape.length - 1;
    double[][] sums = IntStream.range(0, shape.length).mapToObj(this::sums).toArray(double[][]::new);
    if (shape[last] >= MIN_UNITS && roughness(sums[last]) < MAX_NORMALISED) {
      return Optional.empty();
    }
    double least = MIN_CONTRAST * Math.max(1, roughness(sums[last]));
    boolean lastIsSmooth = isSmooth(sums[last]) && shape[last] >= MIN_SMOOTH_LENGTH;
    IntPredicate differs = axis -> roughness(sums[axis]) > (lastIsSmooth && !isSmooth(sums[axis]) ? least / MAX_NOISE : least);
    double leastChange = MIN_RELATIVE_CONTRAST * relativeChange(sums[last]);
    boolean contradicted = shape[last] >= MIN_UNITS && !isSorted(sums[last]) && possible.stream().map(order -> sums[order.indexOf("unit")])
        .anyMatch(own -> roughness(own) > least && relativeChange(own) > leastChange && !isSmooth(own));
    return doubt(
        "which differ like those of units along another axis than the last",
        order -> order.indexOf("unit") != last && differs.test(order.indexOf("unit")), contradicted);
  }

  /** Mean responses of many units can have few bins, but these units differ. */
  private Optional<Doubt> shortTime() {
    return shape.length == 2 && shape[1] > UNITS_PER_BIN * shape[0] && shape[0] > 1
        ? doubt("which would be far more units than bins", _ -> true, roughness(sums(1)) < MAX_NOISE && !isSorted(sums(1)))
        : Optional.empty();
  }

  private Optional<Doubt> roughTime() {
    boolean swapped =
        shape.length == 3 && Math.min(shape[0], shape[1]) >= MIN_SMOOTH_LENGTH && possible.contains(List.of("time", "trial", "unit"));
    if (!swapped) {
      return Optional.empty();
    }
    double first = persistence(0);
    double second = persistence(1);
    return first > MIN_SMOOTH && second < first - MAX_UNRELATED
        ? doubt(
            "which change more smoothly along the first axis than along the second", order -> order.getLast().equals("unit"),
            second < MAX_UNRELATED)
        : Optional.empty();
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

  /** The number of spikes at each position of an axis. */
  private double[] sums(int axis) {
    return sums(axis, 1)[0];
  }

  /** The same for each of the units, which are the last axis. With 1 for their number, they are added up. */
  private double[][] sums(int axis, int units) {
    double[][] sums = new double[units][(int) shape[axis]];
    int stride = stride(axis);
    for (int i = 0; i < values.length; i++) {
      sums[i % units][i / stride % (int) shape[axis]] += values[i] > 0 ? values[i] / quantum : 0;
    }
    return sums;
  }

  /** The median squared difference between neighbours, relative to Poisson noise. */
  private static double roughness(double[] sums) {
    double[] squares = new double[sums.length - 1];
    for (int i = 0; i < squares.length; i++) {
      double difference = sums[i + 1] - sums[i];
      squares[i] = difference * difference / (sums[i + 1] + sums[i]);
    }
    return sums.length < MIN_UNITS ? 0 : Quantiles.of(squares).median();
  }

  /** The median difference between neighbours, relative to their sum. */
  private static double relativeChange(double[] sums) {
    return Quantiles
        .of(IntStream.range(1, sums.length).mapToDouble(i -> Math.abs(sums[i] - sums[i - 1]) / (sums[i] + sums[i - 1])).toArray())
        .median();
  }

  /** Whether the values rise or fall from one end to the other, apart from noise. */
  private static boolean isSorted(double[] sums) {
    int lag = Math.max(1, sums.length / MIN_SMOOTH_LENGTH);
    return Math.abs(IntStream.range(lag, sums.length).mapToDouble(i -> Math.signum(sums[i] - sums[i - lag])).average().orElse(0))
        > MIN_SORTED;
  }

  private static boolean isSmooth(double[] sums) {
    return autocovariance(sums, 1) > MIN_SMOOTH * autocovariance(sums, 0);
  }

  /** The correlation of neighbours along an axis, over all units and without Poisson noise; NaN if noise is all that there is. */
  private double persistence(int axis) {
    double covariance = 0;
    double variance = 0;
    double noise = 0;
    for (double[] sums : sums(axis, (int) shape[2])) {
      double mean = Vectors.mean(sums);
      if (mean > 0) {
        covariance += autocovariance(sums, 1) / mean;
        variance += autocovariance(sums, 0) / mean;
        noise++;
      }
    }
    return variance > 1.5 * noise ? covariance / (variance - noise) : Double.NaN;
  }

  private static double autocovariance(double[] values, int lag) {
    double mean = Vectors.mean(values);
    double sum = 0;
    for (int i = lag; i < values.length; i++) {
      sum += (values[i] - mean) * (values[i - lag] - mean);
    }
    return sum / values.length;
  }
}
