package io.entrain.recordings.session.format;

import io.entrain.attributes.AttributeTable;
import io.entrain.recordings.session.SpikeRecording;
import io.entrain.recordings.session.Trials;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * A session with units in any order, some without spikes, and with pauses between the trials.
 *
 * @param ids name of each unit
 * @param samples spikes of each unit, ascending, at {@value #HZ} samples per second
 * @param starts beginning of each trial, s
 * @param stops end of each trial, s
 */
record RandomSession(int[] ids, String[] areas, long[][] samples, double[] starts, double[] stops, String[] sides) {
  static final double HZ = 20_000;

  private static final int LENGTH = 400_000;

  static RandomSession of(long seed) {
    Random random = new Random(seed);
    List<Integer> all = new ArrayList<>(IntStream.range(0, 100).boxed().toList());
    Collections.shuffle(all, random);
    int units = 1 + random.nextInt(9);
    long[][] samples = new long[units][];
    for (int unit = 0; unit < units; unit++) {
      int spikes = unit > 0 && random.nextInt(4) == 0 ? 0 : 1 + random.nextInt(30);
      samples[unit] = random.longs(0, LENGTH).distinct().limit(spikes).sorted().toArray();
    }
    int trials = 1 + random.nextInt(6);
    double[] ends =
        random.doubles(0, LENGTH / HZ).map(time -> Math.rint(time * 1000) / 1000).distinct().limit(2L * trials).sorted().toArray();
    return new RandomSession(
        all.stream().limit(units).mapToInt(Integer::intValue).toArray(), labels(random, units, "ALM", "M1", "Caf\u00E9"), samples,
        IntStream.range(0, trials).mapToDouble(trial -> ends[2 * trial]).toArray(),
        IntStream.range(0, trials).mapToDouble(trial -> ends[2 * trial + 1]).toArray(), labels(random, trials, "left", "right"));
  }

  private static String[] labels(Random random, int count, String... labels) {
    return IntStream.range(0, count).mapToObj(_ -> labels[random.nextInt(labels.length)]).toArray(String[]::new);
  }

  RandomSession withoutAreas() {
    return new RandomSession(ids, labels(new Random(0), ids.length, ""), samples, starts, stops, sides);
  }

  double[] times(int unit) {
    return Arrays.stream(samples[unit]).mapToDouble(sample -> sample / HZ).toArray();
  }

  /** The spikes of all units in order of time, each as sample and unit. */
  List<long[]> spikes() {
    List<long[]> spikes = new ArrayList<>();
    for (int unit = 0; unit < ids.length; unit++) {
      for (long sample : samples[unit]) {
        spikes.add(new long[] {sample, unit});
      }
    }
    spikes.sort((left, right) -> Long.compare(left[0], right[0]));
    return spikes;
  }

  double[] unitNumbers() {
    return Arrays.stream(ids).asDoubleStream().toArray();
  }

  AttributeTable trials() {
    return AttributeTable.ofRows(starts.length).with(Trials.START, starts).with(Trials.STOP, stops).with("side", sides);
  }

  /**
   * The session in words.
   *
   * @param silent whether it contains the units without spikes
   */
  String text(boolean silent) {
    TreeMap<Integer, String> units = new TreeMap<>();
    for (int unit = 0; unit < ids.length; unit++) {
      if (silent || samples[unit].length > 0) {
        units.put(ids[unit], areas[unit] + " " + Arrays.toString(times(unit)));
      }
    }
    return units + " " + trials(starts, stops, trials());
  }

  /** As {@link #text}, for a recording that was read. */
  static String text(SpikeRecording recording, boolean silent) {
    TreeMap<Integer, String> units = new TreeMap<>();
    for (int unit = 0; unit < recording.units().rows(); unit++) {
      if (silent || recording.spikes(unit) > 0) {
        double[] times = Arrays.copyOfRange(recording.times(), recording.offsets()[unit], recording.offsets()[unit + 1]);
        units.put((int) recording.units().number("id", unit), recording.units().textOr("area", unit, "") + " " + Arrays.toString(times));
      }
    }
    Trials trials = recording.trials();
    return units + " " + trials(trials.event(Trials.START), trials.event(Trials.STOP), trials.table());
  }

  private static String trials(double[] starts, double[] stops, AttributeTable table) {
    return Arrays.toString(starts) + Arrays.toString(stops)
        + IntStream.range(0, starts.length).mapToObj(trial -> table.text("side", trial)).toList();
  }
}
