package io.entrain.recordings.session.reading;

import io.entrain.attributes.AttributeTable;
import io.entrain.engine.linalg.Quantiles;
import io.entrain.engine.linalg.Vectors;
import io.entrain.recordings.session.BinnedRecording;
import io.entrain.recordings.session.PlausibilityChecks.Finding;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.SpikeRecording;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.Question.Answer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds results that no recording could have, and names the likely cause with the option that settles it. */
public final class Misreading {
  /** The answers to the question what the values of bins are. */
  public static final List<Answer> KINDS_OF_VALUES =
      Stream.of("counts", "rates", "deconvolved").map(kind -> Answer.of("--values", kind)).toList();

  /** Median interval between spikes above which times are probably not in seconds. */
  private static final double LONG_INTERVAL_S = 10;
  private static final double MAX_TRIAL_LENGTH_S = 60;
  private static final int MANY_TRIALS = 5;
  /** No neuron fires faster than this for long, Hz. */
  private static final double HIGHEST_HZ = 500;
  /** Values that are only assumed to be counts, and would mean more than this are probably rates, Hz. */
  private static final double HIGHEST_COUNTED_HZ = 100;
  /** Rates whose mean and peak are both lower are probably numbers of spikes, Hz. */
  private static final double LOWEST_MEAN_HZ = 2;
  private static final double LOWEST_PEAK_HZ = 10;
  /** With fewer spikes, a rate means little. */
  private static final int MANY_SPIKES = 100;
  private static final double LONGEST_BIN_S = 1;
  private static final double SHORTEST_TRIAL_S = 0.02;

  private Misreading() {}

  /** What the values of bins were taken for, if only a name or a convention says it. */
  public enum Assumed {
    NOTHING, COUNTS, RATES,

    /** Counts, only because the numbers are whole. */
    WHOLE_NUMBERS
  }

  /**
   * The first sign that a recording was misread; empty if there is none.
   *
   * @param unitGiven whether the user said in which unit the times of the activity are
   */
  public static Optional<Finding> of(Recording recording, boolean unitGiven, Assumed values) {
    Optional<Finding> ofActivity = switch (recording) {
      case SpikeRecording spikes -> unitGiven ? Optional.empty() : timeUnit(spikes).or(() -> highRate(spikes));
      case BinnedRecording binned -> unitGiven ? values(binned, values) : timeUnit(binned).or(() -> values(binned, values));
    };
    return ofActivity.or(() -> shortTrials(recording.trials()));
  }

  /** The options that may settle a finding. */
  public static List<Answer> answers(Finding finding, Recording recording) {
    if (finding.check().equals("event-time-unit")) {
      return List.of(Answer.of("--event-time-unit", "s"));
    } else if (recording instanceof BinnedRecording && !finding.check().equals("time-unit")) {
      return KINDS_OF_VALUES;
    }
    List<Answer> answers = new ArrayList<>(List.of(Answer.of("--time-unit", "s")));
    for (String unit : List.of("ms", "us")) {
      Answer answer = Answer.of("--time-unit", unit);
      answers.add(hasTrialsInSeconds(recording) ? answer.and(Answer.of("--event-time-unit", "s")) : answer);
    }
    if (recording instanceof SpikeRecording spikes && hasWholeTimes(spikes)) {
      answers.add(Answer.open("--sampling-rate", "HZ", Question.sizes(spikes.units().rows(), Math.max(1, spikes.trials().count()))));
    }
    return answers;
  }

  /** The finding that the times are probably not in seconds; empty if they may be. */
  private static Optional<Finding> timeUnit(Recording recording) {
    if (!(recording instanceof SpikeRecording spikes)) {
      double binWidthS = ((BinnedRecording) recording).binWidthS();
      return finding(
          binWidthS >= LONGEST_BIN_S, "time-unit",
          "the bins would be %.4g s long; if their times are milliseconds, say so with --time-unit ms, or else with --time-unit s",
          binWidthS);
    }
    double interval = medianInterval(spikes);
    return finding(
        interval > LONG_INTERVAL_S && !fitsTrialsInSeconds(spikes),
        "time-unit",
        "read as seconds, the median interval between the spikes of a unit is %.4g s; say which unit the times have with --time-unit%s",
        interval, hasWholeTimes(spikes) ? ", or give the rate of their samples with --sampling-rate" : "");
  }

  /** Whether the trials would be too short if their times were milliseconds. */
  private static boolean hasTrialsInSeconds(Recording recording) {
    return medianLengthS(recording.trials()) < 1000 * SHORTEST_TRIAL_S;
  }

  /** Whether the spike times are whole numbers, as samples are. */
  private static boolean hasWholeTimes(SpikeRecording spikes) {
    return Arrays.stream(spikes.times()).limit(1000).allMatch(time -> time == Math.rint(time));
  }

  /** Whether trials and spikes span about the same time, and the trials would be too short if this time were in milliseconds. */
  private static boolean fitsTrialsInSeconds(SpikeRecording spikes) {
    DoubleSummaryStatistics starts = Arrays.stream(spikes.trials().event(Trials.START)).filter(Double::isFinite).summaryStatistics();
    double ratio = (starts.getMax() - starts.getMin()) / (spikes.lastS() - spikes.firstS());
    return spikes.hasOneClock() && starts.getCount() >= MANY_TRIALS && ratio > 0.5 && ratio < 2
        && medianLengthS(spikes.trials()) < MAX_TRIAL_LENGTH_S;
  }

  private static Optional<Finding> highRate(SpikeRecording spikes) {
    double hz = meanHz(spikes);
    return finding(
        hz > HIGHEST_HZ, "high-rates",
        "the mean rate of a unit would be %.0f Hz, because the times are read as seconds; say which unit it is with --time-unit or "
            + "--sampling-rate",
        hz);
  }

  private static Optional<Finding> values(BinnedRecording binned, Assumed assumed) {
    if (assumed == Assumed.NOTHING) {
      return Optional.empty();
    }
    DoubleSummaryStatistics all = statistics(binned.counts());
    double hz = all.getAverage() / binned.binWidthS();
    String binMs = AttributeTable.cell(1000 * binned.binWidthS());
    if (assumed == Assumed.RATES && hz <= HIGHEST_HZ) {
      return finding(
          hz > 0 && hz < LOWEST_MEAN_HZ && all.getMax() / binned.binWidthS() < LOWEST_PEAK_HZ, "low-rates",
          "read as rates in Hz, the mean rate of a unit would be %.2g Hz; as numbers of spikes in bins of %s ms, it is %.3g Hz; say which "
              + "they are with --values counts, rates or deconvolved",
          hz, binMs, hz / binned.binWidthS());
    }
    if (assumed == Assumed.WHOLE_NUMBERS && hz <= HIGHEST_COUNTED_HZ) {
      return finding(
          binned.binWidthS() != 1 && mayBeRates(binned, all), "whole-numbers",
          "the values may be numbers of spikes in bins of %s ms, which gives a mean rate of %.3g Hz, or rates in whole Hz with a mean of "
              + "%.3g Hz; say which they are with --values",
          binMs, hz, all.getAverage());
    }
    return finding(
        hz > (assumed == Assumed.RATES ? HIGHEST_HZ : HIGHEST_COUNTED_HZ), "high-rates",
        "the mean rate of a unit would be %.0f Hz, because the activity is read as %s in bins of %s ms; say what it is with --values, or "
            + "how long the bins are with --source-bin",
        hz, assumed == Assumed.RATES ? "rates in Hz" : "numbers of spikes", binMs);
  }

  /** The statistics of the bins with data. Most bins are 0, and are only counted. */
  private static DoubleSummaryStatistics statistics(float[] counts) {
    DoubleSummaryStatistics all = new DoubleSummaryStatistics();
    long zeros = 0;
    for (float count : counts) {
      if (count == 0) {
        zeros++;
      } else if (!Float.isNaN(count)) {
        all.accept(count);
      }
    }
    all.combine(new DoubleSummaryStatistics(zeros, 0, 0, 0));
    return all;
  }

  /** Whether whole numbers are as large or as variable as rates in Hz, or change less from bin to bin than numbers of spikes do. */
  private static boolean mayBeRates(BinnedRecording binned, DoubleSummaryStatistics all) {
    float[] counts = binned.counts();
    int units = binned.units().rows();
    double variance = IntStream.range(units, counts.length).mapToDouble(i -> counts[i] - counts[i - units]).filter(Double::isFinite)
        .map(change -> change * change / 2).average().orElse(0);
    return all.getSum() >= MANY_SPIKES && (Math.max(all.getAverage(), variance) >= LOWEST_MEAN_HZ || variance < all.getAverage() / 2);
  }

  private static Optional<Finding> shortTrials(Trials trials) {
    double lengthS = medianLengthS(trials);
    return finding(
        trials.secondsPerUnit() < 1 && lengthS > 0 && lengthS < SHORTEST_TRIAL_S, "event-time-unit",
        "the trials would last %.2g ms; if their times are in seconds, say so with --event-time-unit s", 1000 * lengthS);
  }

  private static double medianLengthS(Trials trials) {
    double[] starts = trials.event(Trials.START);
    double[] stops = trials.event(Trials.STOP);
    return Quantiles.of(Vectors.of(starts.length, trial -> stops[trial] - starts[trial])).median();
  }

  @SuppressWarnings("AnnotateFormatMethod") // the annotations of Error Prone are no dependency
  private static Optional<Finding> finding(boolean found, String check, String format, Object... values) {
    return found ? Optional.of(new Finding(check, String.format(Locale.ROOT, format, values))) : Optional.empty();
  }

  /** The median over units of their mean rate, Hz; NaN if there are few spikes. */
  private static double meanHz(SpikeRecording spikes) {
    double[] rates = IntStream.range(0, spikes.units().rows()).filter(unit -> spikes.spikes(unit) >= MANY_SPIKES).mapToDouble(unit -> {
      double first = spikes.times()[spikes.offsets()[unit]];
      double last = spikes.times()[spikes.offsets()[unit + 1] - 1];
      return spikes.spikes(unit) / (last - first);
    }).toArray();
    return Quantiles.of(rates).median();
  }

  /** The median over units of the median interval between spikes, s; NaN if no unit has two spikes. */
  private static double medianInterval(SpikeRecording spikes) {
    double[] medians = IntStream.range(0, spikes.units().rows())
        .filter(unit -> spikes.spikes(unit) > 1)
        .mapToDouble(unit -> {
          int first = spikes.offsets()[unit];
          int count = Math.min(spikes.spikes(unit), 1000);
          double[] times = spikes.times();
          double[] intervals = IntStream.range(first + 1, first + count)
              .filter(i -> spikes.observed().contains(unit, times[i - 1], times[i])).mapToDouble(i -> times[i] - times[i - 1]).toArray();
          return Quantiles.of(intervals).median();
        })
        .filter(Double::isFinite)
        .toArray();
    return Quantiles.of(medians).median();
  }
}
