package io.entrain.perturbation;

import io.entrain.config.ConfigException;
import io.entrain.config.expression.ValueText;
import io.entrain.recording.RecordedTrials;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What the times of a perturbation count from if they name no event. */
public enum TimeOrigin {
  /** The end of the stimulus, where the targets begin. Numbers without a unit are ms, and must not look like seconds. */
  STIMULUS_END,
  /** The event that recorded trials are aligned to; without such trials, the end of the stimulus. Times other than 0 need a unit. */
  ALIGNMENT_EVENT;

  /** A number at the end of a time, alone or added to something. */
  private static final Pattern WITHOUT_UNIT = Pattern.compile("(?:^|[+-])\\s*(\\d+\\.?\\d*|\\.\\d+)$");
  private static final double MIN_BARE_MS = 10;

  /**
   * Returns the same time as {@link PerturbationChoice#of} reads it.
   *
   * @param option where the time comes from, for messages
   * @throws ConfigException if it lacks a unit that it needs
   */
  public @Nullable String translate(String option, @Nullable String time, Optional<RecordedTrials> trials) {
    if (time == null) {
      return null;
    }
    String text = time.strip();
    requireUnit(option, text);
    if (this == STIMULUS_END || trials.isEmpty() || PerturbationChoice.namesEvent(text, trials.get())) {
      return text;
    }
    String event = trials.get().names().getFirst();
    return ValueText.isNumber(text) ? event : event + (text.startsWith("-") || text.startsWith("+") ? "" : "+") + text;
  }

  /** Refuses a number without a unit that may be meant as seconds. */
  void requireUnit(String option, String time) {
    Matcher number = WITHOUT_UNIT.matcher(time);
    double bare = number.find() ? Double.parseDouble(number.group(1)) : 0;
    if (bare != 0 && (this == ALIGNMENT_EVENT || bare < MIN_BARE_MS)) {
      throw new ConfigException("%1$s %2$s: needs a unit, such as %2$sms or %2$ss".formatted(option, time));
    }
  }
}
