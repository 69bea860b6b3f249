package io.entrain.session.bins;

import io.entrain.config.ConfigException;
import io.entrain.session.reading.AxisNames;
import io.entrain.session.reading.ReadingLog;
import io.entrain.session.reading.ReadingOptions;
import io.entrain.session.reading.ReadingOptions.Values;
import io.entrain.session.reading.SourceOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Finds the order of the axes of binned activity, if the user does not give it: from what is known of units and trials, and the values. */
public final class TimeAxis {
  private static final List<String> AXES = List.of("trial", "time", "unit");

  private TimeAxis() {}

  /** The options with the order of the axes that a file names, unless the user gives one. One of the names may be unknown. */
  public static ReadingOptions named(List<String> dimensions, ReadingOptions options, ReadingLog log) {
    List<String> order = new ArrayList<>(dimensions.stream().map(AxisNames::kind).toList());
    List<String> missing = AXES.subList(order.size() == 3 ? 0 : 1, 3).stream().filter(axis -> !order.contains(axis)).toList();
    if (missing.size() == 1 && order.contains("")) {
      order.set(order.indexOf(""), missing.getFirst());
    } else if (!missing.isEmpty()) {
      return options;
    }
    if (options.axes().filter(given -> !Stream.of(given.split(",")).map(AxisNames::kind).toList().equals(order)).isPresent()) {
      log.contradict(SourceOption.AXES, "the axes " + String.join(",", order));
    }
    return options.axes().isPresent() ? options : options.withAxes(String.join(",", order));
  }

  /**
   * The options with the order of the axes that the length of a stored time axis shows.
   *
   * @throws ConfigException if time is not the usual one of three axes, so that the others are in doubt
   */
  public static ReadingOptions withTime(BinnedTable table, StoredTimeAxis time, ReadingOptions options) {
    if (table.shape().length == 2) {
      return options.withAxes(time.axis() == 0 ? "time,unit" : "unit,time");
    } else if (time.axis() == 1) {
      return options;
    }
    List<String> order = new ArrayList<>(List.of("trial", "unit"));
    order.add(time.axis(), "time");
    throw new ConfigException(
        "%s is as long as axis %d of %s; name the order of the axes, such as --axes %s"
            .formatted(time.array().name(), time.axis() + 1, table.name(), String.join(",", order)));
  }

  /**
   * The options with the order of the axes.
   *
   * @param trials number of trials that the file describes; 0 if it does not
   * @param units number of units that the file describes; 0 if it does not
   * @throws ConfigException if the sizes do not fit the usual order
   */
  public static ReadingOptions of(BinnedTable table, int trials, int units, ReadingOptions options, ReadingLog log) {
    if (options.axes().isPresent()) {
      return options;
    }
    long[] shape = table.shape();
    if (shape.length == 3) {
      requireUsual(table, trials);
      if (trials != shape[0] && units != shape[2]) {
        AxisEvidence.of(table).ifPresent(log::doubt);
      }
      return options;
    }
    boolean described = units > 1 && shape[0] == units && shape[1] != units;
    boolean smooth = !(units > 1 && shape[1] == units) && options.values().orElse(Values.RATES) != Values.DECONVOLVED
        && Smoothness.isOnlyAlongRows(table.values(), (int) shape[0], (int) shape[1]);
    if (!described && !smooth) {
      AxisEvidence.of(table).filter(_ -> units != shape[1]).ifPresent(log::doubt);
      return options;
    }
    log.note(
        table.name() + " has " + shape[0] + " x " + shape[1] + " values, which are taken as units and times, because "
            + (described ? "as many units are described" : "they change smoothly only along the second axis")
            + "; --axes time,unit says otherwise");
    return options.withAxes("unit,time");
  }

  private static void requireUsual(BinnedTable table, int trials) {
    long[] shape = table.shape();
    if (trials < 2 || shape[0] == trials || LongStream.of(shape).filter(extent -> extent == trials).count() != 1) {
      return;
    }
    int axis = shape[1] == trials ? 1 : 2;
    List<String> others = new ArrayList<>(List.of("unit", "time"));
    others.add(axis, "trial");
    throw new ConfigException(
        table.name() + " has " + LongStream.of(shape).mapToObj(Long::toString).collect(Collectors.joining(" x "))
            + " values, but there are "
            + trials + " trials; name the order of the axes, such as --axes " + String.join(",", others));
  }

  /** The positions of the axes for trials (-1: there is none), time and units. */
  public static int[] positions(BinnedTable table, ReadingOptions options) {
    int count = table.shape().length;
    String text = options.axes().orElse(String.join(",", AXES.subList(3 - Math.clamp(count, 2, 3), 3)));
    List<String> order = Arrays.stream(text.toLowerCase(Locale.ROOT).split(",")).map(axis -> axis.strip().replaceAll("s$", ""))
        .toList();
    int[] axes = AXES.stream().mapToInt(order::indexOf).toArray();
    if (order.size() != count || axes[1] < 0 || axes[2] < 0 || order.size() == 3 && axes[0] < 0) {
      throw new ConfigException(
          "--axes " + text + ": " + table.name() + " has " + count + " axes; name them in order, such as " + String.join(",", AXES)
              + " or unit,time");
    }
    return axes;
  }
}
