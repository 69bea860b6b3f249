package io.entrain.recordings.session.format;

import io.entrain.recordings.session.ObservedTimes;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.arrays.IntervalArrays;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.Role;
import io.entrain.recordings.session.storage.Hdf5Arrays;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** When the units of an NWB file were observed: {@code obs_intervals}, {@code is_good_trials} and {@code intervals/invalid_times}. */
final class NwbObservation {
  static final String GOOD_TRIALS = "is_good_trials";
  private static final String OBSERVED = "obs_intervals";
  private static final String INVALID = NwbIntervals.INVALID + "/";

  private NwbObservation() {}

  /** The spikes of a table of units within the times that all three leave. */
  static Recording restrict(Recording spikes, NwbTable table, ReadingOptions options, ReadingLog log) {
    int units = spikes.units().rows();
    Recording recording = table.has(OBSERVED) ? spikes.observedOnly(intervals(table, units, options, log)) : spikes;
    if (table.has(GOOD_TRIALS)) {
      recording = recording.observedOnly(goodTrials(table, units, spikes.trials(), log));
    }
    return withoutInvalidTimes(recording, table.arrays(), () -> NwbAreas.groupNames(table, units, log), options, log);
  }

  private static ObservedTimes intervals(NwbTable table, int units, ReadingOptions options, ReadingLog log) {
    double[][] all = IntervalArrays.intervals(table.numbers(OBSERVED), options.secondsPerUnit());
    log.use(table.group() + OBSERVED, Role.OBSERVED_TIMES);
    int[] offsets = table.offsets(OBSERVED, all.length);
    return ObservedTimes
        .of(
            IntStream.range(0, units).mapToObj(unit -> Arrays.copyOfRange(all, offsets[unit], offsets[unit + 1]))
                .toArray(double[][][]::new));
  }

  /** A bad trial counts from the end of the trial before it to the beginning of the next one. */
  private static ObservedTimes goodTrials(NwbTable table, int units, Trials trials, ReadingLog log) {
    String name = table.group() + GOOD_TRIALS;
    double[] good = table.numbers(GOOD_TRIALS);
    double[] starts = trials.event(Trials.START);
    double[] stops = trials.event(Trials.STOP);
    int count = starts.length;
    if (good.length != (long) units * count) {
      log.leaveOut(name, "it has " + good.length + " values for " + units + " units and " + count + " trials");
      return ObservedTimes.ALWAYS;
    }
    log.use(name, Role.OBSERVED_TIMES);
    IntFunction<double[]> around = trial -> new double[] {
      trial == 0 ? Double.NEGATIVE_INFINITY : Math.min(stops[trial - 1], starts[trial]),
      trial == count - 1 ? Double.POSITIVE_INFINITY : Math.max(starts[trial + 1], stops[trial])};
    IntFunction<double[][]> bad =
        unit -> IntStream.range(0, count).filter(trial -> good[unit * count + trial] == 0).mapToObj(around).toArray(double[][]::new);
    return ObservedTimes.of(IntStream.range(0, units).mapToObj(bad).toArray(double[][][]::new)).complement();
  }

  /** Activity of which it is not known on which probes it was recorded, without the invalid times of any. */
  static Recording withoutInvalidTimes(Recording recording, Hdf5Arrays arrays, ReadingOptions options, ReadingLog log) {
    return withoutInvalidTimes(recording, arrays, () -> Collections.nCopies(recording.units().rows(), ""), options, log);
  }

  /** An interval whose tags name probes is invalid only for their units. {@code probes}: the group of electrodes of each unit. */
  private static Recording withoutInvalidTimes(
      Recording recording, Hdf5Arrays arrays, Supplier<List<String>> probes, ReadingOptions options, ReadingLog log) {
    NwbTable invalid = new NwbTable(arrays, INVALID);
    if (!invalid.has(Trials.START) || !invalid.has(Trials.STOP) || !recording.hasOneClock()) {
      return recording;
    }
    double[] starts = invalid.numbers(Trials.START);
    double[] stops = invalid.numbers(Trials.STOP);
    List<String> ofUnits = probes.get();
    Set<String> known = ofUnits.stream().filter(probe -> !probe.isEmpty()).collect(Collectors.toSet());
    List<List<String>> named = tags(invalid, starts.length).stream().map(tags -> tags.stream().filter(known::contains).toList()).toList();
    double unit = options.secondsPerUnit();
    Function<String, double[][]> ofProbe = probe -> IntStream.range(0, starts.length)
        .filter(i -> probe.isEmpty() || named.get(i).isEmpty() || named.get(i).contains(probe))
        .mapToObj(i -> new double[] {starts[i] * unit, stops[i] * unit}).toArray(double[][]::new);
    List.of(Trials.START, Trials.STOP).forEach(column -> log.use(INVALID + column, Role.OBSERVED_TIMES));
    if (starts.length > 0) {
      log.note("invalid-times: the times in " + NwbIntervals.INVALID + " count as not observed");
    }
    return recording.observedOnly(ObservedTimes.of(ofUnits.stream().map(ofProbe).toArray(double[][][]::new)).complement());
  }

  private static List<List<String>> tags(NwbTable table, int rows) {
    if (!table.has("tags") || !table.hasOffsets("tags")) {
      return Collections.nCopies(rows, List.of());
    }
    List<String> tags = table.texts("tags");
    int[] offsets = table.offsets("tags", tags.size());
    return IntStream.range(0, rows).mapToObj(row -> tags.subList(offsets[row], offsets[row + 1])).toList();
  }
}
