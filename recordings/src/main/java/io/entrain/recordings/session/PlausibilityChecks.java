package io.entrain.recordings.session;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.expression.Condition;
import io.entrain.files.SafeText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Looks for possible mistakes in a recording that programs do not notice, such as overlapping trials. Each check has a name. */
public final class PlausibilityChecks {
  /** Times that differ by less are the same, s. */
  private static final double ROUNDING_S = 1e-6;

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
    List<String> ids = recording.units().texts("id").stream().filter(id -> !id.isEmpty()).toList();
    checks.add(
        recording.units().has("session") ? 0 : ids.size() - Set.copyOf(ids).size(), "duplicate-ids",
        "%d units have the id of an earlier one; they stay separate, but their ids cannot tell them apart");
    checks.trials(recording);
    checks.labels(recording.units());
    checks.labels(recording.trials().table());
    return checks.findings;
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
    if (recording instanceof BinnedRecording binned && !binned.hasOneClock()) {
      return; // each trial has its own bins
    }
    double[] starts = recording.trials().event(Trials.START);
    double[] stops = recording.trials().event(Trials.STOP);
    int overlapping = 0;
    int reversed = 0;
    int outside = 0;
    double firstS = recording.firstS();
    double lastS = recording.lastS();
    for (int trial = 0; trial < starts.length; trial++) {
      overlapping += trial > 0 && starts[trial] < stops[trial - 1] - ROUNDING_S && starts[trial] >= starts[trial - 1] ? 1 : 0;
      reversed += stops[trial] <= starts[trial] ? 1 : 0;
      outside +=
          recording instanceof SpikeRecording && recording.hasOneClock() && (stops[trial] <= firstS || starts[trial] >= lastS) ? 1 : 0;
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
        String other = known.putIfAbsent(label.toLowerCase(Locale.ROOT).replaceAll("(?U)\\W+$", ""), label);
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
