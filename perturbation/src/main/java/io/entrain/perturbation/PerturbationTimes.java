package io.entrain.perturbation;

import io.entrain.config.ConfigException;
import io.entrain.config.expression.ValueText;
import io.entrain.recordings.RecordedTrials;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The times of a perturbation count from the event that recorded trials are aligned to, or without such trials from the stimulus. */
public final class PerturbationTimes {
  /** A number at the end of a time, alone or added to something. */
  private static final Pattern WITHOUT_UNIT = Pattern.compile("(?:^|[+-])\\s*(\\d+\\.?\\d*|\\.\\d+)$");

  private PerturbationTimes() {}

  /**
   * Returns the same time as {@link PerturbationChoice#of} reads it.
   *
   * @param option where the time comes from, for messages
   * @throws ConfigException if it is not 0, and has no unit
   */
  public static @Nullable String translate(String option, @Nullable String time, Optional<RecordedTrials> trials) {
    if (time == null) {
      return null;
    }
    String text = time.strip();
    requireUnit(option, text, Double.POSITIVE_INFINITY);
    if (trials.isEmpty() || PerturbationChoice.namesEvent(text, trials.get())) {
      return text;
    }
    String event = trials.get().names().getFirst();
    return ValueText.isNumber(text) ? event : event + (text.startsWith("-") || text.startsWith("+") ? "" : "+") + text;
  }

  /** Converts a time after the end of the stimulus to seconds after the event that the recorded trials are aligned to. */
  public static double seconds(double afterStimulusMs, Optional<RecordedTrials> trials) {
    return Math.rint(trials.map(RecordedTrials::startMs).orElse(0.0) + afterStimulusMs) / 1000;
  }

  /** A period in such seconds, such as {@code 0.1 to 0.4}. */
  public static String period(double fromMs, double toMs, Optional<RecordedTrials> trials) {
    return ValueText.plain(seconds(fromMs, trials)) + " to " + ValueText.plain(seconds(toMs, trials));
  }

  /** Tells perturbations apart that differ only in their {@link #period}, such as {@code silence 50%, 0.1 to 0.4 s}. */
  public static String title(String change, String period) {
    return change + ", " + period + " s";
  }

  /** Refuses a number without a unit that may be meant as seconds. From {@code minBareMs} on, such a number counts as ms. */
  static void requireUnit(String option, String time, double minBareMs) {
    Matcher number = WITHOUT_UNIT.matcher(time);
    double bare = number.find() ? Double.parseDouble(number.group(1)) : 0;
    if (bare != 0 && bare < minBareMs) {
      throw new ConfigException("%1$s %2$s: needs a unit, such as %2$sms or %2$ss".formatted(option, time));
    }
  }
}
