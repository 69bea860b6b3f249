package io.entrain.recordings.session;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.engine.linalg.Vectors;
import java.nio.Buffer;
import java.nio.DoubleBuffer;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Joins the units of recordings that were made at the same time and on the same clock, such as those of two probes. */
public final class SimultaneousRecordings {
  /** Fewer spikes, or bins with spikes, could be equal by chance. */
  private static final int MIN_SPIKES = 20;

  /** The remedy for sources that were not recorded together. */
  public static final String NOT_SIMULTANEOUS = "If they are different sessions, leave out --simultaneous, or name all columns that tell "
      + "them apart in the table of sessions, as in --session-id animal,session. If they are blocks of the same units, give --blocks";

  private SimultaneousRecordings() {}

  /** Refuses sources of one session that have the same activity. */
  public static void requireNoCopy(List<Recording> parts, List<String> names) {
    Map<Buffer, String> known = new HashMap<>();
    for (int i = 0; i < parts.size(); i++) {
      String original = switch (parts.get(i)) {
        case SpikeRecording own -> own.times().length < MIN_SPIKES ? null : known.put(DoubleBuffer.wrap(own.times()), names.get(i));
        case BinnedRecording own -> IntStream.range(0, own.counts().length).filter(at -> own.counts()[at] > 0).limit(MIN_SPIKES)
            .count() < MIN_SPIKES ? null : known.put(FloatBuffer.wrap(own.counts()), names.get(i));
      };
      if (original != null) {
        throw new ConfigException("%s is a copy of %s: it has the same activity; leave one of them out".formatted(names.get(i), original));
      }
    }
  }

  /**
   * Joins recordings. Those that have trials must have the same ones.
   *
   * @param names a name of each, for messages
   * @param compared the columns of the trials that must agree
   * @throws ConfigException if they cannot have been made together
   */
  public static Recording join(List<Recording> parts, List<String> names, Predicate<String> compared) {
    int leading = IntStream.range(0, parts.size()).boxed()
        .max(Comparator.comparingInt((Integer i) -> parts.get(i).trials().count()).thenComparingDouble(i -> firstTrialS(parts.get(i))))
        .orElseThrow();
    Recording reference = parts.get(leading);
    for (int i = 0; i < parts.size(); i++) {
      Trials own = parts.get(i).trials();
      Trials known = reference.trials();
      Optional<String> difference = difference(reference, parts.get(i)).or(
          () -> TrialAgreement.difference(known, own, compared).map(text -> text + ". If one of them is right, name it with --trials"));
      if (difference.isPresent()) {
        throw new ConfigException(
            "%s and %s cannot be one session: %s. %s".formatted(names.get(leading), names.get(i), difference.get(), NOT_SIMULTANEOUS));
      }
      reference = TrialAgreement.withColumns(reference, own, _ -> own.secondsPerUnit() == known.secondsPerUnit());
    }
    AttributeTable units = AttributeTable.concatenate(parts.stream().map(Recording::units).toList());
    return reference instanceof BinnedRecording binned
        ? binned(binned, units, parts.stream().map(BinnedRecording.class::cast).toList())
        : spikes(reference.trials(), units, parts.stream().map(SpikeRecording.class::cast).toList());
  }

  /** The length of the first trial. Where spikes are listed by trial, it may end with the last spike, so the longest one counts. */
  private static double firstTrialS(Recording recording) {
    Trials trials = recording.trials();
    return trials.count() == 0 || !trials.table().has(Trials.STOP) ? 0 : trials.event(Trials.STOP)[0] - trials.event(Trials.START)[0];
  }

  /** Says why two recordings cannot be simultaneous. An imaging session may end before all planes have their last frame. */
  static Optional<String> difference(Recording one, Recording other) {
    if (one.getClass() != other.getClass() || one.hasOneClock() != other.hasOneClock()) {
      return Optional.of("both must have spike times or both bins, and both for the whole session or both by trial");
    } else if (one instanceof BinnedRecording a && other instanceof BinnedRecording b
        && (Math.abs(a.bins() - b.bins()) > (a.hasOneClock() ? 1 : 0) || a.binWidthS() != b.binWidthS()
            || !Arrays.equals(a.segments().startS(), b.segments().startS()))) {
      return Optional.of("their bins differ");
    } else if (other instanceof SpikeRecording spikes && !spikes.hasOneClock()
        && !spikes.isListedByTrial()) {
      return Optional.of("one of them consists of blocks with their own clocks");
    } else if (other.trials().count() > 0 && other.trials().count() != one.trials().count()) {
      return Optional.of("they have " + one.trials().count() + " and " + other.trials().count() + " trials");
    }
    double[] starts = one.trials().event(Trials.START);
    double[] others = other.trials().event(Trials.START);
    return IntStream.range(0, one.hasOneClock() ? others.length : 0)
        .filter(trial -> Math.abs(starts[trial] - others[trial]) > TrialAgreement.SAME_S)
        .mapToObj(trial -> "trial " + (trial + 1) + " begins at " + starts[trial] + " s and at " + others[trial] + " s").findFirst();
  }

  private static BinnedRecording binned(BinnedRecording like, AttributeTable units, List<BinnedRecording> parts) {
    int bins = parts.stream().mapToInt(BinnedRecording::bins).min().orElseThrow();
    int rows = like.zeroS().length * bins;
    float[] counts = new float[Math.multiplyExact(rows, units.rows())];
    int first = 0;
    for (BinnedRecording part : parts) {
      int own = part.units().rows();
      for (int row = 0; row < rows; row++) {
        System.arraycopy(part.counts(), row * own, counts, row * units.rows() + first, own);
      }
      first += own;
    }
    return new BinnedRecording(units, like.trials(), like.zeroS(), like.segments(), like.binWidthS(), bins, counts);
  }

  private static SpikeRecording spikes(Trials trials, AttributeTable units, List<SpikeRecording> parts) {
    int[] offsets = IntStream
        .concat(IntStream.of(0), parts.stream().flatMapToInt(part -> IntStream.range(0, part.units().rows()).map(part::spikes))).toArray();
    Vectors.accumulate(offsets);
    if (!parts.getFirst().hasOneClock()) {
      return byTrial(trials, units, parts, offsets);
    }
    double[] always = {Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY};
    double[][] bounds = parts.stream().flatMap(
        part -> part.observed().isAlways()
            ? Collections.nCopies(part.units().rows(), always).stream()
            : Stream.of(part.observed().bounds()))
        .toArray(double[][]::new);
    return new SpikeRecording(
        units, trials, parts.stream().flatMapToDouble(part -> Arrays.stream(part.times())).toArray(), offsets,
        parts.stream().allMatch(part -> part.observed().isAlways()) ? ObservedTimes.ALWAYS : new ObservedTimes(bounds));
  }

  /** Joins spikes that are stored by trial. The sources use different trial offsets, so all times are shifted to a common time axis. */
  private static SpikeRecording byTrial(Trials trials, AttributeTable units, List<SpikeRecording> parts, int[] offsets) {
    double periodS =
        1 + 2 * Math.ceil(parts.stream().map(part -> part.observed().bounds()[0]).mapToDouble(own -> own[1] - own[0]).max().orElseThrow());
    DoubleStream.Builder times = DoubleStream.builder();
    List<double[]> observed = new ArrayList<>();
    for (SpikeRecording part : parts) {
      double[] shiftsS = shiftsS(part.trials(), periodS);
      double[] bounds = part.observed().bounds()[0];
      double[] middlesS = IntStream.range(1, shiftsS.length).mapToDouble(i -> (bounds[2 * i - 1] + bounds[2 * i]) / 2).toArray();
      Arrays.stream(part.times()).forEach(time -> times.add(time + shiftsS[Math.abs(Arrays.binarySearch(middlesS, time) + 1)]));
      IntStream.range(0, shiftsS.length)
          .forEach(i -> observed.add(new double[] {bounds[2 * i] + shiftsS[i], bounds[2 * i + 1] + shiftsS[i]}));
    }
    double[] clocksS = shiftsS(trials, periodS);
    Vectors.addScaled(clocksS, trials.clockS(), 1);
    return new SpikeRecording(
        units, new Trials(trials.table(), trials.secondsPerUnit(), clocksS), times.build().toArray(), offsets,
        ObservedTimes.ofAll(units.rows(), observed.toArray(double[][]::new)));
  }

  private static double[] shiftsS(Trials trials, double periodS) {
    double[] startsS = trials.event(Trials.START);
    return Vectors.of(startsS.length, trial -> (trial + 1) * periodS - startsS[trial]);
  }
}
