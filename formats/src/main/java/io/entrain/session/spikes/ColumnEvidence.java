package io.entrain.session.spikes;

import io.entrain.config.expression.Condition;
import io.entrain.linalg.Vectors;
import io.entrain.session.Meaning;
import java.util.Arrays;
import java.util.BitSet;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Judges by the spikes alone whether a column that varies within units tells different neurons apart. */
final class ColumnEvidence {
  /** Slightly less than a millisecond, because times may be rounded to that. */
  private static final double REFRACTORY_S = 0.00099;
  /** A refractory period shows if independent neurons would violate it this often, and at most this fraction of that is found. */
  private static final double MIN_EXPECTED = 15;
  private static final double MAX_VIOLATIONS = 0.2;
  /** Different neurons violate it at least this many times as often as the spikes with one value do. */
  private static final double MIN_CONTRAST = 3;
  /** A unit may have this fraction of its spikes with one value, or the second one if its refractory period is violated. */
  private static final double MIN_WITH_MAIN_VALUE = 0.75;
  private static final double NEARLY_ALL = 0.92;
  /** Values alternate if at least this fraction of their runs consists of a single spike. */
  private static final double MIN_SINGLE_RUNS = 0.2;
  /** A measurement has many values, and either this fraction of them is rare, or each occurs less often than a neuron usually fires. */
  private static final int MANY_VALUES = 16;
  private static final int RARE_SPIKES = 3;
  private static final double MIN_RARE = 0.1;
  private static final double MIN_RATE_HZ = 0.5;
  /** Periods are compared if units have this many spikes in each. Poisson noise gives the square root of a count a variance of 0.25. */
  private static final int MIN_SPIKES_IN_PERIOD = 50;
  private static final double MIN_VARIANCE_OF_ROOTS = 2;
  private static final double MIN_CORRELATION = 0.5;
  /** A pause of this length is a sign of another recording, s. */
  private static final double LONG_PAUSE_S = 3600;
  /** A value changes rarely if it does so at most this fraction of the time, or of the time that chance would give. */
  private static final double MAX_RARE_CHANGES = 0.2;
  /** The shares of the values differ between units if chi-square is this large, for each degree of freedom and for each spike. */
  private static final double MIN_CHI_SQUARE_PER_DEGREE = 10;
  private static final double MIN_CHI_SQUARE_PER_SPIKE = 0.05;

  /** What a column means for the units. Only {@code MAY_DIVIDE} contradicts the reading in which they stay as they are. */
  enum Finding {
    HARMLESS, PROBABLY_HARMLESS, UNCLEAR, MAY_DIVIDE
  }

  private final double[] timesS;
  private final SpikeLabels clocks;
  private final double durationS;
  /** The spikes in order of their clock and their time. */
  private final int[] order;

  /** {@code clocks}: the session or trial of each spike. Only times on the same clock are compared. */
  ColumnEvidence(double[] timesS, SpikeLabels clocks) {
    this.timesS = timesS;
    this.clocks = clocks;
    List<DoubleSummaryStatistics> spans = Stream.generate(DoubleSummaryStatistics::new).limit(clocks.values().size()).toList();
    timed().forEach(spike -> spans.get(clocks.code(spike)).accept(timesS[spike]));
    double[] shiftsS = new double[spans.size()];
    double endS = 0;
    for (int clock = 0; clock < shiftsS.length; clock++) {
      shiftsS[clock] = endS - spans.get(clock).getMin();
      endS += Math.max(0, spans.get(clock).getMax() - spans.get(clock).getMin()) + REFRACTORY_S;
    }
    durationS = endS;
    // The time and the index of a spike share one long, so that no objects are sorted.
    int bits = Integer.SIZE - Integer.numberOfLeadingZeros(timesS.length);
    double ticksPerSecond = (1L << Long.SIZE - 2 - bits) / durationS;
    long[] keys = new long[(int) timed().count()];
    PrimitiveIterator.OfInt spikes = timed().iterator();
    for (int i = 0; i < keys.length; i++) {
      int spike = spikes.nextInt();
      keys[i] = (long) ((timesS[spike] + shiftsS[clocks.code(spike)]) * ticksPerSecond) << bits | spike;
    }
    Arrays.sort(keys);
    order = Arrays.stream(keys).mapToInt(key -> (int) (key & (1L << bits) - 1)).toArray();
  }

  private IntStream timed() {
    return IntStream.range(0, timesS.length).filter(spike -> Double.isFinite(timesS[spike]));
  }

  /** Whether a column has too few spikes for each value to name anything. */
  static boolean isTooFine(SpikeLabels column) {
    return column.spikes() < (long) RARE_SPIKES * column.values().size();
  }

  Finding examine(SpikeLabels column, SpikeLabels units) {
    if (!alternates(column)) {
      return examinePeriods(column, units);
    }
    Violations across = violations(column, units, false);
    if (across.showRefractoryPeriod()) {
      return Finding.HARMLESS;
    }
    boolean violated = across.found >= RARE_SPIKES && across.found > MAX_VIOLATIONS * across.expected;
    Violations within = violations(column, units, true);
    if (violated && within.showRefractoryPeriod() && across.found / across.expected > MIN_CONTRAST * within.found / within.expected) {
      return Finding.MAY_DIVIDE;
    }
    if (isLocal(column, units) || isMeasurement(column, units)) {
      return Finding.HARMLESS;
    }
    boolean isFlag = column.values().stream().allMatch(value -> Condition.isTruthValue(value) && Double.isNaN(Condition.number(value)));
    SpikeLabels divided = column.and(units);
    if (isFlag || hasMainValue(divided, units, violated ? NEARLY_ALL : MIN_WITH_MAIN_VALUE)) {
      return Finding.PROBABLY_HARMLESS;
    }
    boolean divides = namesOrigin(column) || listsSeparateTrains(column, units)
        || differsBetweenUnits(column, units, divided) && !dependsOnTime(column);
    return divides ? Finding.MAY_DIVIDE : Finding.UNCLEAR;
  }

  /** Whether the name of a column says where or in which recording a spike was found. */
  private static boolean namesOrigin(SpikeLabels column) {
    return Stream.of(Meaning.AREA, Meaning.SPIKE_CHANNEL, Meaning.SPIKE_SESSION, Meaning.RECORDING).anyMatch(column::isCalled);
  }

  /** Whether the file lists a spike train for each value: the times of a unit jump back where the value changes, which is rare. */
  private boolean listsSeparateTrains(SpikeLabels column, SpikeLabels units) {
    int[] previous = new int[units.values().size()];
    Arrays.fill(previous, -1);
    int jumps = 0;
    int changesAtJumps = 0;
    int otherChanges = 0;
    for (int spike = 0; spike < timesS.length; spike++) {
      int last = previous[units.code(spike)];
      if (last >= 0 && clocks.code(last) == clocks.code(spike)) {
        boolean jumpsBack = timesS[spike] < timesS[last];
        boolean changes = column.code(spike) != column.code(last);
        jumps += jumpsBack ? 1 : 0;
        changesAtJumps += jumpsBack && changes ? 1 : 0;
        otherChanges += !jumpsBack && changes ? 1 : 0;
      }
      previous[units.code(spike)] = spike;
    }
    return changesAtJumps > jumps / 2 && otherChanges <= MAX_RARE_CHANGES * (timesS.length - jumps);
  }

  /** A chi-square test of independence. Different neurons have different rates, so each unit would have its own shares of the values. */
  private static boolean differsBetweenUnits(SpikeLabels column, SpikeLabels units, SpikeLabels divided) {
    int[] ofValues = column.counts();
    int[] ofUnits = units.counts();
    int[] ofPairs = divided.counts();
    double chiSquare = -column.spikes();
    for (int spike = 0; spike < column.spikes(); spike++) {
      double expected = (double) ofValues[column.code(spike)] * ofUnits[units.code(spike)] / column.spikes();
      chiSquare += ofPairs[divided.code(spike)] / expected;
    }
    double degreesOfFreedom = (ofValues.length - 1.0) * (ofUnits.length - 1);
    return chiSquare > Math.max(MIN_CHI_SQUARE_PER_DEGREE * degreesOfFreedom, MIN_CHI_SQUARE_PER_SPIKE * column.spikes());
  }

  /** Whether nearly simultaneous spikes have the same value, as they do for a position or the phase of an oscillation. */
  private boolean dependsOnTime(SpikeLabels column) {
    double chanceOfChange = 1;
    for (int count : column.counts()) {
      double share = (double) count / column.spikes();
      chanceOfChange -= share * share;
    }
    int pairs = 0;
    int changes = 0;
    for (int i = 1; i < order.length; i++) {
      if (clocks.code(order[i]) == clocks.code(order[i - 1]) && timesS[order[i]] - timesS[order[i - 1]] < REFRACTORY_S) {
        pairs++;
        changes += column.code(order[i]) == column.code(order[i - 1]) ? 0 : 1;
      }
    }
    return changes <= MAX_RARE_CHANGES * chanceOfChange * pairs;
  }

  /**
   * If each value labels one long period, the units may have been sorted anew in each. Their rates are then unrelated, but a drug can have
   * the same effect. So a second sign is needed: a long pause, or the name of the column.
   */
  private Finding examinePeriods(SpikeLabels column, SpikeLabels units) {
    int periods = column.values().size();
    boolean isLong = order.length >= (long) MIN_SPIKES_IN_PERIOD * periods * units.values().size();
    if (runs(column)[0] > periods || periods > MANY_VALUES && !isLong) {
      return Finding.HARMLESS;
    }
    double[][] counts = new double[periods][units.values().size()];
    Arrays.stream(order).forEach(spike -> counts[column.code(spike)][units.code(spike)]++);
    boolean paused = IntStream.range(1, order.length).anyMatch(i -> timesS[order[i]] - timesS[order[i - 1]] > LONG_PAUSE_S);
    double[] correlations = IntStream.range(1, periods).mapToDouble(period -> correlation(counts[period - 1], counts[period])).toArray();
    long unrelated = Arrays.stream(correlations).filter(r -> r < MIN_CORRELATION).count();
    long unknown = paused ? Arrays.stream(correlations).filter(Double::isNaN).count() : 0;
    if (!isLong || 2 * (unrelated + unknown) < periods - 1) {
      return Finding.PROBABLY_HARMLESS;
    }
    return namesOrigin(column) || paused && unrelated > unknown ? Finding.MAY_DIVIDE : Finding.UNCLEAR;
  }

  /** The correlation of the spike counts of the units in two periods; NaN unless they differ far beyond Poisson noise. */
  private static double correlation(double[] one, double[] other) {
    double[] first = centredRoots(one);
    double[] second = centredRoots(other);
    double squares = Math.sqrt(Vectors.dot(first, first) * Vectors.dot(second, second));
    return one.length > 2 && squares > MIN_VARIANCE_OF_ROOTS * one.length ? Vectors.dot(first, second) / squares : Double.NaN;
  }

  private static double[] centredRoots(double[] counts) {
    double mean = Arrays.stream(counts).map(Math::sqrt).average().orElse(0);
    return Arrays.stream(counts).map(count -> Math.sqrt(count) - mean).toArray();
  }

  /** Whether different values occur in the same period, so that they alternate from spike to spike. */
  boolean alternates(SpikeLabels column) {
    int[] runs = runs(column);
    return !clocks.determines(column) && runs[0] > column.values().size() && runs[1] >= MIN_SINGLE_RUNS * runs[0];
  }

  /** Returns the number of runs of spikes with the same value, and how many of them have a single spike. */
  private int[] runs(SpikeLabels column) {
    int[] runs = new int[2];
    int first = 0;
    for (int i = 1; i <= order.length; i++) {
      if (i == order.length || column.code(order[i]) != column.code(order[first])) {
        runs[0]++;
        runs[1] += i == first + 1 ? 1 : 0;
        first = i;
      }
    }
    return runs;
  }

  /** The number of intervals below the refractory period, and that of a Poisson process. */
  private record Violations(int found, double expected) {
    boolean showRefractoryPeriod() {
      return expected >= MIN_EXPECTED && found <= MAX_VIOLATIONS * expected;
    }
  }

  /** Counts among the successive spikes of a unit that have the same value, or among those that have different ones. */
  private Violations violations(SpikeLabels column, SpikeLabels units, boolean sameValue) {
    double[] chance = Arrays.stream(units.counts()).mapToDouble(count -> -StrictMath.expm1(-REFRACTORY_S * count / durationS)).toArray();
    int[] previous = new int[chance.length];
    Arrays.fill(previous, -1);
    int found = 0;
    double expected = 0;
    for (int spike : order) {
      int unit = units.code(spike);
      int last = previous[unit];
      if (last >= 0 && clocks.code(last) == clocks.code(spike) && (column.code(last) == column.code(spike)) == sameValue) {
        expected += chance[unit];
        found += Math.abs(timesS[spike] - timesS[last]) < REFRACTORY_S ? 1 : 0;
      }
      previous[unit] = spike;
    }
    return new Violations(found, expected);
  }

  /** Whether the values are numbers, and those of each unit span less than half of their range, as peak channels and depths do. */
  private boolean isLocal(SpikeLabels column, SpikeLabels units) {
    double[] numbers = column.values().stream().mapToDouble(Condition::number).toArray();
    List<DoubleSummaryStatistics> ranges = Stream.generate(DoubleSummaryStatistics::new).limit(units.values().size()).toList();
    Arrays.stream(order).filter(spike -> !column.value(spike).isEmpty())
        .forEach(spike -> ranges.get(units.code(spike)).accept(numbers[column.code(spike)]));
    DoubleSummaryStatistics all = new DoubleSummaryStatistics();
    ranges.forEach(all::combine);
    return ranges.stream().allMatch(own -> 2 * (own.getMax() - own.getMin()) < all.getMax() - all.getMin());
  }

  private boolean isMeasurement(SpikeLabels column, SpikeLabels units) {
    int values = column.values().size();
    long rare = Arrays.stream(column.counts()).filter(count -> count <= RARE_SPIKES).count();
    return values > MANY_VALUES && (rare >= MIN_RARE * values || order.length < MIN_RATE_HZ * durationS * pairs(column, units));
  }

  /** The number of units that there would be if each value divided them. */
  private long pairs(SpikeLabels column, SpikeLabels units) {
    List<BitSet> values = Stream.generate(BitSet::new).limit(units.values().size()).toList();
    Arrays.stream(order).forEach(spike -> values.get(units.code(spike)).set(column.code(spike)));
    return values.stream().mapToLong(BitSet::cardinality).sum();
  }

  /** Whether every unit has a fraction of its spikes with one value. */
  private boolean hasMainValue(SpikeLabels divided, SpikeLabels units, double fraction) {
    int[] counts = divided.counts();
    int[] totals = units.counts();
    BitSet found = new BitSet();
    Arrays.stream(order).filter(spike -> counts[divided.code(spike)] >= fraction * totals[units.code(spike)]).map(units::code)
        .forEach(found::set);
    return found.cardinality() == totals.length;
  }
}
