package io.entrain.recordings.session;

import io.entrain.attributes.AttributeTable;
import io.entrain.engine.linalg.Quantiles;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds out whether a table has the trials of several clocks. Trials on one clock follow each other, and those of two clocks collide. */
public final class TrialClocks {
  /** Trials without an end collide if their beginnings are closer than this fraction of the median interval. */
  private static final double MIN_INTERVAL = 0.25;
  private static final int MIN_TRIALS_PER_CLOCK = 3;
  private static final double SIGNIFICANCE = 0.01;
  private static final String RUN = "_run";

  private final AttributeTable table;
  private final double[] startsS;
  private final double[] stopsS;

  /** {@code event}: the column that stands for the beginnings if the trials have none. */
  public TrialClocks(Trials trials, String event) {
    table = trials.table();
    startsS = trials.event(table.has(Trials.START) ? Trials.START : event);
    stopsS = trials.event(Trials.STOP);
    double[] sorted = Arrays.stream(startsS).filter(Double::isFinite).sorted().distinct().toArray();
    double intervalS = Quantiles.of(IntStream.range(1, sorted.length).mapToDouble(i -> sorted[i] - sorted[i - 1]).toArray()).median();
    // A small overlap may come from rounding, or from a margin around each trial.
    Arrays.setAll(stopsS, i -> stopsS[i] > startsS[i] ? (startsS[i] + stopsS[i]) / 2 : startsS[i] + MIN_INTERVAL * intervalS);
  }

  private TrialClocks(AttributeTable table, double[] startsS, double[] stopsS) {
    this.table = table;
    this.startsS = startsS;
    this.stopsS = stopsS;
  }

  /** Returns the candidates that must be added to some columns so that no trials with equal values collide; none if that is impossible. */
  public List<String> separating(List<String> known, List<String> candidates) {
    return collisions(known) == 0 ? List.of() : KeyColumns.smallest(coarse(candidates), added -> {
      List<String> all = Stream.concat(known.stream(), added.stream()).toList();
      return groups(all).size() * MIN_TRIALS_PER_CLOCK <= table.rows() && collisions(all) == 0;
    }).orElse(List.of());
  }

  /** Whether so many trials collide that randomly assigned values would hardly separate them as the added columns do. */
  public boolean isSignificant(List<String> known, List<String> added) {
    double sameValue = groups(added).stream().mapToDouble(rows -> StrictMath.pow((double) rows.size() / table.rows(), 2)).sum();
    return !added.isEmpty() && StrictMath.pow(1 - sameValue, collisions(known)) < SIGNIFICANCE;
  }

  /** Whether time runs backwards in the table, but only where the value of the added column changes. */
  public boolean restartsWith(List<String> known, String added) {
    return !ascends(known) && !coarse(List.of(added)).isEmpty() && ascends(Stream.concat(known.stream(), Stream.of(added)).toList());
  }

  /** Returns the first time to which the table jumps back, s, if such jumps separate the colliding trials although no column does. */
  public OptionalDouble restart(List<String> known) {
    double[] runs = new double[startsS.length];
    Arrays.setAll(runs, row -> row == 0 ? 0 : runs[row - 1] + (startsS[row] < startsS[row - 1] ? 1 : 0));
    TrialClocks byRun = new TrialClocks(table.with(RUN, runs), startsS, stopsS);
    return byRun.isSignificant(known, byRun.separating(known, List.of(RUN)))
        ? IntStream.range(0, runs.length).filter(row -> runs[row] > 0).mapToDouble(row -> startsS[row]).findFirst()
        : OptionalDouble.empty();
  }

  private boolean ascends(List<String> columns) {
    return groups(columns).stream()
        .allMatch(rows -> IntStream.range(1, rows.size()).allMatch(i -> startsS[rows.get(i)] >= startsS[rows.get(i - 1)]));
  }

  /** The columns with several trials for each of several values; those with the fewest values come first. */
  private List<String> coarse(List<String> columns) {
    ToIntFunction<String> values = column -> Set.copyOf(table.texts(column)).size();
    return columns.stream().filter(column -> values.applyAsInt(column) > 1)
        .filter(column -> values.applyAsInt(column) * MIN_TRIALS_PER_CLOCK <= table.rows()).sorted(Comparator.comparingInt(values))
        .toList();
  }

  private Collection<List<Integer>> groups(List<String> columns) {
    return IntStream.range(0, table.rows()).filter(row -> Double.isFinite(startsS[row])).boxed()
        .collect(Collectors.groupingBy(table.keys(columns)::get)).values();
  }

  private int collisions(List<String> columns) {
    int count = 0;
    for (List<Integer> group : groups(columns)) {
      List<Integer> rows = group.stream().sorted(Comparator.comparingDouble(row -> startsS[row])).toList();
      count += (int) IntStream.range(1, rows.size()).filter(i -> startsS[rows.get(i)] < stopsS[rows.get(i - 1)]).count();
    }
    return count;
  }
}
