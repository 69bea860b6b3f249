package io.entrain.recordings.session.bins;

import io.entrain.config.expression.Condition;
import io.entrain.recordings.session.KeyColumns;
import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.reading.Identifiers;
import io.entrain.recordings.session.spikes.SpikeLabels;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The columns that, together with the time, tell the rows of a table of bins apart.
 *
 * @param added the columns that are needed besides the known ones; none if no columns suffice
 */
record RowKey(List<SpikeLabels> added, Occupancy occupancy) {
  /** A column with more fractions is a measurement. */
  private static final int MAX_FRACTIONS = 50;

  /** {@code known}: the columns of the unit and the trial. {@code others}: those that may be needed, too. */
  static RowKey find(double[] timesS, double stepS, List<SpikeLabels> known, List<SpikeLabels> others, Identifiers given) {
    Occupancy plain = Occupancy.of(timesS, timesS.length, SpikeLabels.combine(known, timesS.length), stepS);
    if (plain.isUnique()) {
      return new RowKey(List.of(), plain);
    }
    List<SpikeLabels> candidates = others.stream().filter(column -> !known.contains(column) && mayName(column)).sorted(
        Comparator.comparing((SpikeLabels column) -> !isSession(column, given) && !isOfTrials(column, given))
            .thenComparingInt(column -> column.values().size()))
        .toList();
    int[] sample = IntStream.range(0, Math.min(timesS.length, Occupancy.SAMPLE)).toArray();
    Function<List<SpikeLabels>, Occupancy> ofAll =
        added -> Occupancy.of(timesS, timesS.length, SpikeLabels.combine(joined(added, known), timesS.length), stepS);
    Predicate<List<SpikeLabels>> suffices = added -> {
      List<SpikeLabels> first = joined(added, known).stream().map(column -> column.select(sample)).toList();
      double[] firstS = Arrays.copyOf(timesS, sample.length);
      return !added.isEmpty() && Occupancy.of(firstS, sample.length, SpikeLabels.combine(first, sample.length), stepS).isUnique()
          && ofAll.apply(added).isUnique();
    };
    return KeyColumns.smallest(candidates, suffices).map(added -> new RowKey(added, ofAll.apply(added)))
        .orElseGet(() -> new RowKey(List.of(), plain));
  }

  private static boolean mayName(SpikeLabels column) {
    return column.values().size() > 1 && 2 * column.values().size() <= column.spikes()
        && column.values().stream().filter(value -> Math.abs(Condition.number(value)) % 1 > 0).count() <= MAX_FRACTIONS;
  }

  static boolean isSession(SpikeLabels column, Identifiers given) {
    return given.session().isEmpty() ? column.isCalled(Meaning.SPIKE_SESSION) : given.isSession(column.name());
  }

  /** Whether the user or the name of a column says that it belongs to trials. */
  static boolean isOfTrials(SpikeLabels column, Identifiers given) {
    return given.isCondition(column.name()) || column.isCalled(Meaning.SPIKE_TRIAL);
  }

  static List<SpikeLabels> joined(List<SpikeLabels> first, List<SpikeLabels> second) {
    return Stream.concat(first.stream(), second.stream()).distinct().toList();
  }
}
