package io.entrain.session.bins;

import io.entrain.config.ConfigException;
import io.entrain.session.reading.AxisNames;
import io.entrain.session.reading.ReadingLog;
import io.entrain.session.reading.ReadingOptions;
import io.entrain.session.reading.ReadingOptions.Values;
import io.entrain.session.reading.SourceOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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
   * The options with the order of the axes.
   *
   * @param sizes the number of the trials, bins and units, as far as the file describes them
   */
  public static ReadingOptions of(BinnedTable table, Map<String, Integer> sizes, ReadingOptions options, ReadingLog log) {
    if (options.axes().isPresent()) {
      return options;
    }
    long[] shape = table.shape();
    int units = sizes.getOrDefault("unit", 0);
    int bins = sizes.getOrDefault("time", 0);
    if (shape.length == 2 && bins > 0) {
      return options.withAxes(bins == shape[0] ? "time,unit" : "unit,time");
    }
    boolean described = shape.length == 2 && units > 1 && shape[0] == units && shape[1] != units;
    boolean smooth = shape.length == 2 && !(units > 1 && shape[1] == units) && options.values().orElse(Values.RATES) != Values.DECONVOLVED
        && Smoothness.isOnlyAlongRows(table.values(), (int) shape[0], (int) shape[1]);
    if (!described && !smooth) {
      Map<String, Integer> known = new HashMap<>(sizes);
      options.trials().separate().filter(_ -> shape[0] > 1).ifPresent(trials -> known.put("trial", trials.count()));
      new AxisEvidence(table, known).doubt().ifPresent(log::doubt);
      return options;
    }
    log.note(
        table.name() + " has " + shape[0] + " x " + shape[1] + " values, which are taken as units and times, because "
            + (described ? "as many units are described" : "they change smoothly only along the second axis")
            + "; --axes time,unit says otherwise");
    return options.withAxes("unit,time");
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
