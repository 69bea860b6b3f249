package io.entrain.recordings.session.reading;

import io.entrain.config.ConfigException;
import io.entrain.hdf5.Shapes;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The orders that the axes of an array may have. There is no default: each fact about the file rules out some orders, and if several are
 * left, the user chooses.
 */
public final class PossibleAxes {
  private static final List<String> OF_MATRICES = List.of("time,unit", "unit,time", "trial,time", "time,trial");
  private static final List<String> OF_TRIALS =
      List.of("trial,time,unit", "trial,unit,time", "time,trial,unit", "time,unit,trial", "unit,trial,time", "unit,time,trial");

  private final String name;
  private final long[] shape;
  private final List<Axes> all;
  private List<Axes> left;

  public PossibleAxes(String name, long[] shape, List<String> orders) {
    this.name = name;
    this.shape = shape;
    all = orders.stream().map(Axes::of).toList();
    left = all;
  }

  /** The orders of binned activity with two or three axes. A matrix may also have the trials of a single unit. */
  public static PossibleAxes ofBins(String name, long[] shape) {
    return new PossibleAxes(name, shape, shape.length == 2 ? OF_MATRICES : OF_TRIALS).keep(axes -> axes.length(Axes.TIME, shape) > 1);
  }

  /** Keeps the orders that agree with a fact. If none does, the fact is about something else, or a later check reports the conflict. */
  public PossibleAxes keep(Predicate<Axes> agrees) {
    List<Axes> agreeing = left.stream().filter(agrees).toList();
    left = agreeing.isEmpty() ? left : agreeing;
    return this;
  }

  /** Keeps the orders in which an axis has a length. A length below 2 says nothing. */
  public PossibleAxes keepLength(String kind, int length) {
    return keep(axes -> length < 2 || axes.length(kind, shape) == length);
  }

  /** Keeps the orders that agree with the names that a file gives to the axes, as far as their meaning is known. */
  public PossibleAxes keepNamed(List<String> dimensions, ReadingOptions options, ReadingLog log) {
    List<String> kinds = dimensions.stream().map(AxisNames::kind).toList();
    if (kinds.size() != shape.length || kinds.stream().allMatch(String::isEmpty)) {
      return this;
    }
    keep(axes -> IntStream.range(0, shape.length).allMatch(i -> kinds.get(i).isEmpty() || kinds.get(i).equals(axes.order().get(i))));
    keep(axes -> axes.order().contains(Axes.UNIT));
    if (options.axes().filter(given -> !left.contains(Axes.of(given))).isPresent()) {
      log.contradict(SourceOption.AXES, "the axes " + String.join(",", dimensions));
    }
    return this;
  }

  /**
   * Returns the order that the user gives, or else the only one that is left.
   *
   * @throws ConfigException if there are several
   */
  public Axes settle(Optional<String> given) {
    String what = name + " has the size " + Shapes.describe(shape);
    if (given.isPresent() && !all.contains(Axes.of(given.get()))) {
      throw new ConfigException(
          "--axes %s: %s; name its axes in order, such as %s or %s".formatted(given.get(), what, all.getFirst(), all.get(1)));
    } else if (given.isEmpty() && left.size() > 1) {
      throw Question.refusal(
          what + ", and does not say what its axes are; name them in order with --axes", "--axes",
          left.stream().map(Axes::toString).toList());
    }
    return given.map(Axes::of).orElse(left.getFirst());
  }
}
