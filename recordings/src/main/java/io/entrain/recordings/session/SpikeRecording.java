package io.entrain.recordings.session;

import io.entrain.attributes.AttributeTable;
import io.entrain.engine.linalg.Vectors;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Spike times.
 *
 * @param times spike times of all units, s: those of unit i are {@code times[offsets[i]]} to {@code times[offsets[i + 1] - 1]}, ascending.
 *     Not copied
 * @param offsets one more than units
 */
public record SpikeRecording(AttributeTable units, Trials trials, double[] times, int[] offsets, ObservedTimes observed)
    implements Recording {
  /**
   * Times that differ by less are equal, s. A sum such as 5.25 + 3 * 0.02 misses the spike at 5.31 by a rounding error. The samples of a
   * recording are much further apart, so spikes are counted as if all times were whole numbers of samples.
   */
  private static final double ROUNDING_S = 1e-9;

  /** An end that makes a trial more than so many times as long as the spikes of the longest one is on another clock. */
  private static final double MAX_STATED_LENGTH = 2;

  /** Spike times of units that were observed always. */
  public SpikeRecording(AttributeTable units, Trials trials, double[] times, int[] offsets) {
    this(units, trials, times, offsets, ObservedTimes.ALWAYS);
  }

  /**
   * Sorts spikes by unit, and the times of each unit. Returns whether the times were already in order.
   *
   * @param times spike times, s; modified
   * @param offsets where the spikes of each unit begin in {@code times}
   */
  public static boolean sort(double[] times, int[] offsets) {
    boolean sorted = true;
    for (int unit = 0; unit < offsets.length - 1; unit++) {
      for (int i = offsets[unit] + 1; i < offsets[unit + 1]; i++) {
        if (times[i] < times[i - 1]) {
          Arrays.sort(times, offsets[unit], offsets[unit + 1]);
          sorted = false;
          break;
        }
      }
    }
    return sorted;
  }

  @Override
  public SpikeRecording observedOnly(ObservedTimes only) {
    return new SpikeRecording(units, trials, times, offsets, observed.intersection(only));
  }

  @Override
  public SpikeRecording withUnits(AttributeTable described) {
    return new SpikeRecording(described, trials, times, offsets, observed);
  }

  @Override
  public SpikeRecording select(int[] chosenUnits, int[] chosenTrials) {
    int[] starts = IntStream.concat(IntStream.of(0), Arrays.stream(chosenUnits).map(this::spikes)).toArray();
    Vectors.accumulate(starts);
    double[] own = new double[starts[chosenUnits.length]];
    for (int i = 0; i < chosenUnits.length; i++) {
      System.arraycopy(times, offsets[chosenUnits[i]], own, starts[i], spikes(chosenUnits[i]));
    }
    ObservedTimes when = observed.isAlways()
        ? observed
        : new ObservedTimes(Arrays.stream(chosenUnits).mapToObj(unit -> observed.bounds()[unit]).toArray(double[][]::new));
    return new SpikeRecording(units.select(chosenUnits), trials.select(chosenTrials), own, starts, when);
  }

  @Override
  public SpikeRecording shifted(double shiftS) {
    return new SpikeRecording(
        units, trials, Arrays.stream(times).map(time -> time + shiftS).toArray(), offsets, observed.shifted(shiftS));
  }

  @Override
  public boolean hasOneClock() {
    return trials.clockS().length == 0;
  }

  /** Whether each trial has its own clock, as opposed to the session or each of its blocks. */
  public boolean isListedByTrial() {
    return !hasOneClock() && !observed.isAlways() && observed.bounds()[0].length >= 2 * trials.count();
  }

  public int spikes(int unit) {
    return offsets[unit + 1] - offsets[unit];
  }

  /** Position in {@link #times} of the first spike of a unit at or after a time; the end of its spikes if there is none. */
  public int first(int unit, double fromS) {
    double earliest = earliest(fromS);
    int at = Arrays.binarySearch(times, offsets[unit], offsets[unit + 1], earliest);
    at = at < 0 ? -at - 1 : at;
    while (at > offsets[unit] && times[at - 1] >= earliest) {
      at--;
    }
    return at;
  }

  /** The earliest time that is equal to another one, apart from rounding. Times since 1970 have larger errors than others. */
  private static double earliest(double second) {
    return second - Math.max(ROUNDING_S, 4 * Math.ulp(second));
  }

  @Override
  public double firstS() {
    return extreme(0);
  }

  @Override
  public double lastS() {
    return extreme(1);
  }

  private double extreme(int end) {
    double found = Double.NaN;
    for (int unit = 0; unit < offsets.length - 1; unit++) {
      if (spikes(unit) > 0) {
        double time = times[end == 0 ? offsets[unit] : offsets[unit + 1] - 1];
        found = Double.isNaN(found) || (end == 0 ? time < found : time > found) ? time : found;
      }
    }
    return found;
  }

  /**
   * {@inheritDoc}
   *
   * <p>If each trial has its own clock, there must be as many trials. Their clocks begin at their {@code start_time}, if it is known.
   */
  @Override
  public SpikeRecording with(Trials trials) {
    if (hasOneClock()) {
      return new SpikeRecording(units, trials, times, offsets, observed);
    }
    Trials ordered = trials.describing(this.trials.count());
    AttributeTable table = ordered.table();
    double unit = ordered.secondsPerUnit();
    if (!table.has(Trials.START)) {
      double factor = this.trials.secondsPerUnit();
      double[] starts = Arrays.stream(this.trials.table().numbers(Trials.START)).map(time -> time * factor / unit).toArray();
      double[] stops = Arrays.stream(this.trials.table().numbers(Trials.STOP)).map(time -> time * factor / unit).toArray();
      double[] ends = table.has(Trials.STOP) ? stated(table.numbers(Trials.STOP), starts, stops) : stops;
      table = table.with(Trials.START, starts).with(Trials.STOP, ends);
      return new SpikeRecording(units, new Trials(table, unit, this.trials.clockS()), times, offsets, observed);
    }
    double[] clocks = this.trials.event(Trials.START);
    double[] starts = table.numbers(Trials.START);
    Arrays.setAll(clocks, trial -> clocks[trial] - starts[trial] * unit);
    return new SpikeRecording(units, new Trials(table, unit, clocks), times, offsets, observed);
  }

  /** The stated ends of trials, if they are on the clock of the known beginnings and ends. The known ends stand in for all others. */
  private static double[] stated(double[] ends, double[] starts, double[] known) {
    double longest = IntStream.range(0, known.length).mapToDouble(trial -> known[trial] - starts[trial]).max().orElse(0);
    boolean sameClock = IntStream.range(0, ends.length).filter(trial -> !Double.isNaN(ends[trial]))
        .allMatch(trial -> ends[trial] > starts[trial] && ends[trial] - starts[trial] <= MAX_STATED_LENGTH * longest);
    return Vectors.of(known.length, trial -> sameClock && !Double.isNaN(ends[trial]) ? ends[trial] : known[trial]);
  }

  /**
   * {@inheritDoc}
   *
   * <p>On the clock of a session, some unit must also fire before the end of this time, and some unit after its beginning.
   */
  @Override
  public boolean covers(int trial, double fromS, double toS) {
    return (!hasOneClock() || toS > firstS() && fromS < lastS())
        && isObserved(fromS, toS);
  }

  /** Whether some unit was observed during a part of this time, as far as the file says. */
  public boolean isObserved(double fromS, double toS) {
    return IntStream.range(0, units.rows()).anyMatch(unit -> observed.overlaps(unit, fromS, toS));
  }

  /** A spike at the edge of two bins belongs to the second one. */
  @Override
  public void count(int trial, int unit, double fromS, double binWidthS, double[] bins) {
    double earliest = earliest(fromS);
    for (int at = first(unit, fromS); at < offsets[unit + 1]; at++) {
      int bin = (int) ((times[at] - earliest) / binWidthS);
      if (bin >= bins.length) {
        break;
      }
      bins[bin]++;
    }
    for (int bin = 0; bin < bins.length && !observed.isAlways(); bin++) {
      if (!observed.contains(unit, fromS + bin * binWidthS, fromS + (bin + 1) * binWidthS)) {
        bins[bin] = Double.NaN;
      }
    }
  }
}
