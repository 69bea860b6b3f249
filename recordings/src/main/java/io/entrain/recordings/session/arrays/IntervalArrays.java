package io.entrain.recordings.session.arrays;

import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.ObservedTimes;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.reading.AxisNames;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.Role;
import io.entrain.recordings.session.storage.Descriptions;
import io.entrain.recordings.session.storage.NamedArray;
import io.entrain.recordings.session.storage.NamedArray.Form;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Arrays that say when units were observed, such as {@code obs_intervals} and {@code invalid_times}: a row for each interval. */
public final class IntervalArrays {
  private IntervalArrays() {}

  static boolean isOne(NamedArray array) {
    return (Meaning.OBSERVED_INTERVAL.fits(name(array)) || Meaning.INVALID_INTERVAL.fits(name(array))) && array.is(Form.NUMBERS)
        && array.shape().length > 0 && array.shape().length <= 2 && array.shape()[array.shape().length - 1] == 2;
  }

  private static String name(NamedArray array) {
    return array.last().replaceFirst("(?i)^units?_?", "");
  }

  /** The recording within these intervals. An array such as {@code units/obs_intervals} has one interval for each unit. */
  static Recording restrict(Recording recording, List<NamedArray> arrays, double secondsPerUnit, ReadingLog log) throws IOException {
    int units = recording.units().rows();
    Recording restricted = recording;
    for (NamedArray array : arrays.stream().filter(IntervalArrays::isOne).toList()) {
      double[][] intervals = intervals(array.numbers(), secondsPerUnit);
      boolean ofEach = Descriptions.isOf(array, AxisNames.UNIT);
      if (!recording.hasOneClock() || ofEach && intervals.length != units) {
        log.leaveOut(array.name(), ofEach ? "it must have one interval for each unit" : "each trial has its own clock");
        continue;
      }
      ObservedTimes times = ofEach
          ? ObservedTimes.of(Arrays.stream(intervals).map(interval -> new double[][] {interval}).toArray(double[][][]::new))
          : ObservedTimes.ofAll(units, intervals);
      restricted = restricted.observedOnly(Meaning.INVALID_INTERVAL.fits(name(array)) ? times.complement() : times);
      log.use(array.name(), Role.OBSERVED_TIMES);
    }
    return restricted;
  }

  /** Pairs of times as intervals, s. */
  public static double[][] intervals(double[] pairs, double secondsPerUnit) {
    return IntStream.range(0, pairs.length / 2)
        .mapToObj(i -> new double[] {pairs[2 * i] * secondsPerUnit, pairs[2 * i + 1] * secondsPerUnit}).toArray(double[][]::new);
  }
}
