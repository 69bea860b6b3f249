package io.entrain.session;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.expression.Condition;
import io.entrain.files.SafeText;
import io.entrain.linalg.Quantiles;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Looks for mistakes in a recording that programs do not notice, such as times in milliseconds. Each check has a name. */
public final class PlausibilityChecks {
  /** Median interval between spikes above which times are probably not in seconds. */
  private static final double LONG_INTERVAL_S = 10;

  /** Median interval above which whole numbers are probably samples, not milliseconds. */
  private static final double SAMPLES_INTERVAL = 3000;

  private static final double HOUR_S = 3600;

  /** Times that differ by less are the same, s. */
  private static final double ROUNDING_S = 1e-6;

  /** No neuron fires faster than this for long, Hz. */
  private static final double HIGHEST_HZ = 500;

  /** With fewer spikes, a rate means little. */
  private static final int MANY_SPIKES = 100;

  private final List<Finding> findings = new ArrayList<>();

  /**
   * Something that is probably a mistake.
   *
   * @param text what was found, and what to do
   */
  public record Finding(String check, String text) {
    @Override
    public String toString() {
      return check + ": " + text;
    }
  }

  private PlausibilityChecks() {}

  public static List<Finding> of(Recording recording) {
    PlausibilityChecks checks = new PlausibilityChecks();
    if (recording instanceof SpikeRecording spikes) {
      checks.spikes(spikes);
    }
    checks.trials(recording);
    checks.labels(recording.units());
    checks.labels(recording.trials().table());
    return checks.findings;
  }

  /** The finding that the times are probably not in seconds; empty if they may be. */
  public static Optional<Finding> timeUnit(Recording recording) {
    double interval = recording instanceof SpikeRecording spikes ? medianInterval(spikes) : 0;
    if (!(interval > LONG_INTERVAL_S)) {
      return Optional.empty();
    }
    SpikeRecording spikes = (SpikeRecording) recording;
    boolean whole = Arrays.stream(spikes.times()).limit(1000).allMatch(time -> time == Math.rint(time));
    boolean samples = whole && interval > SAMPLES_INTERVAL;
    String text =
        String.format(
            Locale.ROOT,
            "the median interval between spikes of a unit is %.4g s, and the recording lasts %.4g hours; these look like %s; "
                + "say which unit it is with %s, or with --time-unit s if the times are correct",
            interval, (spikes.lastS() - spikes.firstS()) / HOUR_S, samples ? "samples" : "milliseconds",
            samples ? "--sampling-rate" : "--time-unit ms");
    return Optional.of(new Finding("time-unit", text));
  }

  /** The finding that no neuron can fire at the rates that were read; empty if they are possible. */
  public static Optional<Finding> highRate(Recording recording) {
    double hz = switch (recording) {
      case SpikeRecording spikes -> meanHz(spikes);
      case BinnedRecording binned -> meanHz(binned);
    };
    if (!(hz > HIGHEST_HZ)) {
      return Optional.empty();
    }
    String otherwise = recording instanceof BinnedRecording binned
        ? "the activity is read as numbers of spikes in bins of " + AttributeTable.cell(1000 * binned.binWidthS())
            + " ms; say what it is with --values, or how long the bins are with --source-bin"
        : "the times are read as seconds; say which unit it is with --time-unit or --sampling-rate";
    return Optional
        .of(new Finding("high-rates", String.format(Locale.ROOT, "the mean rate of a unit would be %.0f Hz, because %s", hz, otherwise)));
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

  private static double meanHz(BinnedRecording binned) {
    double sum = 0;
    long values = 0;
    for (float count : binned.counts()) {
      sum += Float.isNaN(count) ? 0 : count;
      values += Float.isNaN(count) ? 0 : 1;
    }
    return sum / values / binned.binWidthS();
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

  private void spikes(SpikeRecording recording) {
    double[] times = recording.times();
    int negative = 0;
    int duplicates = 0;
    int silent = 0;
    for (int unit = 0; unit < recording.units().rows(); unit++) {
      silent += recording.spikes(unit) == 0 ? 1 : 0;
      for (int i = recording.offsets()[unit]; i < recording.offsets()[unit + 1]; i++) {
        negative += times[i] < 0 ? 1 : 0;
        duplicates += i > recording.offsets()[unit] && times[i] == times[i - 1] ? 1 : 0;
      }
    }
    add(negative, "negative-times", "%d spikes have a negative time; do spikes and trials use the same clock?");
    add(duplicates, "duplicate-times", "%d spikes have the same unit and time as another one; each is counted");
    add(silent, "silent-units", "%d units have no spikes");
  }

  private void trials(Recording recording) {
    if (recording instanceof BinnedRecording binned && binned.startS().length > 1) {
      return; // each trial has its own bins
    }
    double[] starts = recording.trials().event(Trials.START);
    double[] stops = recording.trials().event(Trials.STOP);
    int overlapping = 0;
    int reversed = 0;
    int outside = 0;
    for (int trial = 0; trial < starts.length; trial++) {
      overlapping += trial > 0 && starts[trial] < stops[trial - 1] - ROUNDING_S && starts[trial] >= starts[trial - 1] ? 1 : 0;
      reversed += stops[trial] <= starts[trial] ? 1 : 0;
      outside += recording instanceof SpikeRecording && !Double.isNaN(starts[trial] + stops[trial])
          && !recording.covers(trial, starts[trial], stops[trial]) ? 1 : 0;
    }
    if (starts.length > 1 && Arrays.stream(starts).distinct().count() == 1 && !Double.isNaN(starts[0])) {
      add(starts.length, "equal-trials", "all %d trials begin at the same time; do they use the clock of the spikes?");
      overlapping = 0;
    }
    add(
        overlapping, "overlapping-trials",
        "%d trials begin before the previous one ends; check stop_time, unless they are meant to share spikes");
    add(reversed, "reversed-trials", "%d trials end before they begin");
    add(outside, "trials-without-spikes", "%d trials are before the first or after the last spike; do both use the same clock?");
  }

  /** Finds labels such as {@code left} and {@code Left} in one column. */
  private void labels(AttributeTable table) {
    for (String column : table.columns()) {
      Map<String, String> known = new HashMap<>();
      for (int row = 0; row < table.rows(); row++) {
        String label = table.text(column, row);
        String other = known.putIfAbsent(label.toLowerCase(Locale.ROOT).replaceAll("\\W+$", ""), label);
        if (other != null && !other.equals(label) && Double.isNaN(Condition.number(label))) {
          String pair = SafeText.quoted(other) + " and " + SafeText.quoted(label);
          findings.add(new Finding("similar-labels", column + " has " + pair + ", which count as different"));
          break;
        }
      }
    }
  }

  private void add(int count, String check, String text) {
    if (count > 0) {
      findings.add(new Finding(check, String.format(Locale.ROOT, text, count)));
    }
  }
}
