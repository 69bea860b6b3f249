package io.entrain.perturbation;

import io.entrain.config.ConfigException;
import io.entrain.config.expression.Dimension;
import io.entrain.config.expression.Expression;
import io.entrain.config.expression.Term;
import io.entrain.config.expression.ValueException;
import io.entrain.config.expression.ValueText;
import io.entrain.perturbation.PerturbationChoice.Change;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Other events or conditions than those that a network has learned. Its feed-forward neurons tell it of them. */
public sealed interface InputChange extends Change {
  /** An event at another time. What follows it moves with it. */
  record Shift(String event, double laterMs) implements InputChange {
    /** Smaller numbers without a unit are more likely to be seconds than ms. */
    private static final double MIN_BARE_MS = 10;

    public Shift {
      if (!Double.isFinite(laterMs) || laterMs == 0) {
        throw new ConfigException("--shift " + event + ": " + laterMs + " ms: the event must come earlier or later");
      }
    }

    /** Reads {@code EVENT: TIME}; an earlier time is negative. */
    public static Shift parse(String text) {
      Pair pair = Pair.of("--shift", text, "an event and how much later it comes, such as 'go: 300ms' or 'go: -200ms'");
      PerturbationTimes.requireUnit("--shift " + pair.name() + ":", pair.value(), MIN_BARE_MS);
      try {
        Term time = Expression.evaluate(pair.value(), _ -> null);
        if (time.dimension().equals(Dimension.TIME) || time.dimension().equals(Dimension.NUMBER)) {
          return new Shift(pair.name(), time.value());
        }
      } catch (ValueException _) {
        // the message below says more
      }
      throw pair.wrong();
    }

    @Override
    public String option() {
      return "--shift";
    }

    @Override
    public String condition() {
      return event + ": " + ValueText.plain(laterMs) + " ms";
    }
  }

  /** A weaker or stronger event; with the strength 0, it is left out. */
  record Strength(String event, double strength) implements InputChange {
    private static final double HIGHEST = 2;

    public Strength {
      if (!(strength >= 0 && strength <= HIGHEST)) {
        throw new ConfigException(
            "--strength " + event + ": " + percent(strength) + ": must be between 0 and 200 %; 0 leaves the event out");
      }
    }

    /** Reads {@code EVENT: PERCENT}. */
    public static Strength parse(String text) {
      Pair pair = Pair.of("--strength", text, "an event and its strength, such as 'cue: 50%'; 0% leaves it out");
      return new Strength(pair.name(), pair.share());
    }

    @Override
    public String option() {
      return "--strength";
    }

    @Override
    public String condition() {
      return event + ": " + percent(strength);
    }
  }

  /**
   * A condition between those of the tasks.
   *
   * @param shares share of each task; the names are numbers from 1, or parts of the conditions of recorded trials
   */
  record Mix(Map<String, Double> shares) implements InputChange {
    private static final double ROUNDING = 0.001;

    public Mix {
      shares = new LinkedHashMap<>(shares);
      double sum = shares.values().stream().mapToDouble(share -> share).sum();
      if (shares.values().stream().anyMatch(share -> share < 0) || Math.abs(sum - 1) > ROUNDING) {
        throw new ConfigException("--mix " + text(shares) + ": the shares must add up to 100 %");
      }
    }

    /** Reads {@code TASK: PERCENT, TASK: PERCENT}. */
    public static Mix parse(String text) {
      Map<String, Double> shares = new LinkedHashMap<>();
      for (String part : text.split(",")) {
        Pair pair = Pair.of("--mix", part, "conditions and their shares, such as 'left: 75%, right: 25%'");
        if (shares.put(pair.name(), pair.share()) != null) {
          throw new ConfigException("--mix " + text + ": " + pair.name() + " is given twice");
        }
      }
      return new Mix(shares);
    }

    private static String text(Map<String, Double> shares) {
      return shares.entrySet().stream().map(share -> share.getKey() + ": " + percent(share.getValue())).collect(Collectors.joining(", "));
    }

    @Override
    public String option() {
      return "--mix";
    }

    @Override
    public String condition() {
      return text(shares);
    }
  }

  private static String percent(double share) {
    return ValueText.plain(Math.rint(share * 1e6) / 1e4) + "%";
  }

  /** A name and a value, separated by a colon. */
  record Pair(String option, String text, String form, String name, String value) {
    static Pair of(String option, String text, String form) {
      int colon = text.lastIndexOf(':');
      Pair pair = new Pair(option, text.strip(), form, text.substring(0, Math.max(0, colon)).strip(), text.substring(colon + 1).strip());
      if (pair.name.isEmpty() || pair.value.isEmpty()) {
        throw pair.wrong();
      }
      return pair;
    }

    ConfigException wrong() {
      return new ConfigException(option + " " + text + ": must be " + form);
    }

    /** The value, which must be a percentage. */
    double share() {
      String number = value.endsWith("%") ? value.substring(0, value.length() - 1).strip() : "";
      if (!ValueText.isNumber(number)) {
        throw wrong();
      }
      return Double.parseDouble(number) / 100;
    }
  }
}
