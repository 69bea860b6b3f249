package io.entrain.conversion;

import io.entrain.config.ConfigException;
import io.entrain.files.DataFileException;
import io.entrain.session.BinnedRecording;
import io.entrain.session.Note;
import io.entrain.session.Recording;
import io.entrain.session.SpikeRecording;
import io.entrain.session.Trials;
import io.entrain.session.reading.Doubt;
import io.entrain.session.reading.MissingOption;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Settles a {@link Doubt} about how to read a recording. It tries each reading, and lists what it would give. If the usual reading cannot
 * stand and only one other is plausible, that one is taken. Otherwise the user chooses.
 */
public final class Readings {
  private static final int MAX_READINGS = 8;
  private static final double MIN_DURATION_S = 0.05;
  private static final double MAX_RATE_HZ = 500;
  /** The rate in trials without an end is that in this time after their beginning, s. */
  private static final double ASSUMED_TRIAL_S = 1;
  /** Above 1000, because trials whose times are in milliseconds have a message of their own. */
  private static final double MAX_SPAN_RATIO = 2000;

  private Readings() {}

  /** What a reading gives. {@code durationS}: of all activity, or of a trial if each has its own clock. */
  record Summary(int units, int trials, double durationS, double rateHz, boolean spansTrials) {
    static Summary of(Recording recording) {
      int units = recording.units().rows();
      int trials = recording.trials().count();
      return switch (recording) {
        case BinnedRecording binned -> {
          float[] counts = binned.counts();
          double mean = IntStream.range(0, counts.length).mapToDouble(i -> counts[i]).filter(count -> count >= 0).average().orElse(0);
          yield new Summary(units, trials, binned.bins() * binned.binWidthS(), mean / binned.binWidthS(), spansTrials(recording));
        }
        case SpikeRecording spikes -> {
          double[] starts = spikes.trials().event(Trials.START);
          double[] stops = spikes.trials().event(Trials.STOP);
          Arrays.setAll(stops, trial -> Double.isNaN(stops[trial]) ? starts[trial] + ASSUMED_TRIAL_S : stops[trial]);
          double totalS = spikes.hasOneClock()
              ? spikes.lastS() - spikes.firstS()
              : IntStream.range(0, trials).mapToDouble(trial -> stops[trial] - starts[trial]).sum();
          double count = spikes.hasOneClock()
              ? spikes.times().length
              : IntStream.range(0, trials).mapToDouble(trial -> spikesIn(spikes, trial, starts[trial], stops[trial])).sum();
          yield new Summary(units, trials, spikes.hasOneClock() ? totalS : totalS / trials, count / totalS / units, spansTrials(recording));
        }
      };
    }

    /** With wrong axes or a wrong unit of time, the activity is far shorter than the time over which the trials begin. */
    private static boolean spansTrials(Recording recording) {
      DoubleSummaryStatistics starts = Arrays.stream(recording.trials().event(Trials.START)).filter(Double::isFinite).summaryStatistics();
      return !recording.hasOneClock() || !(starts.getMax() - starts.getMin() > MAX_SPAN_RATIO * (recording.lastS() - recording.firstS()));
    }

    /** With a wrong unit of time, most spikes of a trial lie beyond its end. */
    private static double spikesIn(SpikeRecording spikes, int trial, double fromS, double toS) {
      return IntStream.range(0, spikes.units().rows()).mapToDouble(unit -> {
        double[] bin = new double[1];
        spikes.count(trial, unit, fromS, toS - fromS, bin);
        return bin[0];
      }).filter(Double::isFinite).sum();
    }

    boolean isPlausible() {
      return spansTrials && durationS >= MIN_DURATION_S && rateHz > 0 && rateHz <= MAX_RATE_HZ;
    }

    String text() {
      return String.format(
          Locale.ROOT, "%d units, %s, %s s, %s Hz", units, trials < 2 ? "1 trial" : trials + " trials", rounded(durationS),
          rounded(rateHz));
    }

    private static String rounded(double value) {
      return Double.isFinite(value) ? new BigDecimal(value).round(new MathContext(3)).stripTrailingZeros().toPlainString() : "-";
    }
  }

  /** The decision: the reading that is taken in place of the usual one, if any, and a note for the user. */
  record Decision(Optional<Doubt.Reading> taken, Note note) {}

  /**
   * Decides among the readings.
   *
   * @param usual what the options of the user give; empty if they give nothing
   * @param read reads the files in one way
   * @return empty if no other reading is plausible, so that there is nothing to say
   * @throws ConfigException if the user must choose
   */
  static Optional<Decision> decide(Doubt doubt, Optional<Recording> usual, Function<Doubt.Reading, Recording> read) {
    Attempts attempts = attempt(doubt, read);
    Map<Doubt.Reading, Summary> plausible = attempts.plausible();
    if (plausible.isEmpty() && (usual.isPresent() || attempts.incomplete().isEmpty())) {
      return Optional.empty();
    }
    Optional<Summary> standing = usual.map(Summary::of).filter(summary -> summary.isPlausible() && !doubt.needsChoice());
    if (standing.isPresent()) {
      return Optional.of(
          new Decision(Optional.empty(), Note.doubt(doubt.reason() + ". It is read as " + standing.get().text() + "; " + list(plausible))));
    }
    if (plausible.size() > 1 || !attempts.incomplete().isEmpty() || doubt.readings().size() > MAX_READINGS) {
      String choices = Stream.concat(attempts.incomplete().stream(), described(plausible)).collect(Collectors.joining("; "));
      throw new ConfigException(doubt.reason() + "; choose how to read it: " + choices + others(doubt));
    }
    Doubt.Reading only = plausible.keySet().iterator().next();
    return Optional
        .of(new Decision(Optional.of(only), Note.finding(doubt.reason() + "; it is read in the only plausible way: " + list(plausible))));
  }

  /** Lists the plausible readings, and takes none of them. */
  static String describe(Doubt doubt, Function<Doubt.Reading, Recording> read) {
    Map<Doubt.Reading, Summary> plausible = attempt(doubt, read).plausible();
    return doubt.reason() + (plausible.isEmpty() ? "" : ". " + list(plausible));
  }

  private static String others(Doubt doubt) {
    return doubt.readings().stream().skip(MAX_READINGS).limit(MAX_READINGS).map(reading -> "; " + reading.option())
        .collect(Collectors.joining());
  }

  /** {@code incomplete}: the options of readings that need a further one, so that it is not known whether they are plausible. */
  private record Attempts(Map<Doubt.Reading, Summary> plausible, List<String> incomplete) {}

  private static Attempts attempt(Doubt doubt, Function<Doubt.Reading, Recording> read) {
    Map<Doubt.Reading, Summary> summaries = new LinkedHashMap<>();
    List<String> incomplete = new ArrayList<>();
    for (Doubt.Reading reading : doubt.readings().stream().limit(MAX_READINGS).toList()) {
      try {
        summaries.put(reading, Summary.of(read.apply(reading)));
      } catch (ConfigException | DataFileException e) {
        MissingOption.of(e).ifPresent(option -> incomplete.add(reading.option() + " needs " + option));
      }
    }
    summaries.values().removeIf(summary -> !summary.isPlausible());
    return new Attempts(summaries, incomplete);
  }

  private static Stream<String> described(Map<Doubt.Reading, Summary> readings) {
    return readings.entrySet().stream().map(each -> each.getKey().option() + " gives " + each.getValue().text());
  }

  private static String list(Map<Doubt.Reading, Summary> readings) {
    return described(readings).collect(Collectors.joining("; "));
  }
}
