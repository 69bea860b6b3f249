package io.entrain.session.bins;

import io.entrain.config.ConfigException;
import io.entrain.session.reading.Doubt;
import io.entrain.session.reading.ReadingLog;
import io.entrain.session.reading.ReadingOptions;
import io.entrain.session.storage.NumberGrid;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The activity of several conditions, each of which has an array with the axes trials, time and units.
 *
 * @param table the trials of all conditions, with the axes in this order
 * @param conditionOfTrial counted from 0. Not copied
 */
public record ConditionArrays(BinnedTable table, int[] conditionOfTrial) {
  /** @throws ConfigException if the arrays have other dimensions or different units, or if their axes are in doubt */
  public static ConditionArrays join(String name, List<NumberGrid> arrays, ReadingOptions options, ReadingLog log) {
    List<NumberGrid> filled = arrays.stream().filter(array -> array.values().length > 0).toList();
    if (filled.stream().anyMatch(array -> array.shape().length > 3)) {
      throw new ConfigException(name + " has arrays with more than three axes; save one with trials, time and units for each condition");
    }
    BinnedTable largest = table(name, filled.stream().max(Comparator.comparingInt(array -> array.values().length)).orElseThrow());
    Optional<Doubt> doubt = options.axes().isEmpty() ? doubt(name, filled, largest) : Optional.empty();
    doubt.ifPresent(log::doubt);
    // The usual order may be impossible. Any other one serves until the user has chosen.
    int[] axes = TimeAxis.positions(
        largest, doubt.filter(Doubt::needsChoice).map(found -> found.readings().getFirst().change().apply(options)).orElse(options));
    List<NumberGrid> trials = new ArrayList<>();
    IntStream.Builder conditions = IntStream.builder();
    for (int condition = 0; condition < arrays.size(); condition++) {
      BinnedTable own = table(name, arrays.get(condition));
      if (own.values().length > 0 && own.shape()[axes[2]] != largest.shape()[axes[2]]) {
        throw new ConfigException(name + " has arrays with different numbers of units; name the order of their axes with --axes");
      }
      for (int trial = 0; own.values().length > 0 && trial < own.shape()[axes[0]]; trial++) {
        trials.add(own.trial(axes, trial));
        conditions.add(condition);
      }
    }
    log.note(name + " has an array for each condition; the column condition of the trials numbers them from 1");
    return new ConditionArrays(BinnedTable.ofTrials(name, trials), conditions.build().toArray());
  }

  /** Conditions usually differ in their numbers of trials, and may differ in length, but have the same units. */
  private static Optional<Doubt> doubt(String name, List<NumberGrid> arrays, BinnedTable largest) {
    int[] differing = IntStream.range(0, 3)
        .filter(axis -> arrays.stream().anyMatch(array -> table(name, array).shape()[axis] != largest.shape()[axis])).toArray();
    if (Arrays.equals(differing, new int[] {1})) {
      List<Doubt.Reading> readings =
          Stream.of("time,trial,unit", "unit,trial,time", "trial,time,unit", "unit,time,trial").map(Doubt.Reading::ofAxes).toList();
      return Optional.of(new Doubt(name + " has arrays whose second axes differ in length, which may be trials or time", readings, true));
    }
    return new AxisEvidence(largest, differing.length == 1 ? Map.of("trial", (int) largest.shape()[differing[0]]) : Map.of()).doubt();
  }

  /** MATLAB leaves out a last axis of length 1. */
  private static BinnedTable table(String name, NumberGrid array) {
    long[] shape = {1, 1, 1};
    System.arraycopy(array.shape(), 0, shape, 0, Math.min(3, array.shape().length));
    return new BinnedTable(name, shape, array.values());
  }
}
