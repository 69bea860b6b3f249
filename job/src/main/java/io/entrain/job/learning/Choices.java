package io.entrain.job.learning;

import io.entrain.config.ConfigException;
import io.entrain.recordings.TrialArray;
import io.entrain.training.readout.ChoiceRule;
import io.entrain.training.readout.Readout;
import java.util.BitSet;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Tells whether the wanted outputs of a task are choices. */
final class Choices {
  /** Wanted outputs that are choices have a value for the chosen alternative, one for the others, and perhaps one for waiting. */
  private static final int MAX_LEVELS = 3;

  private Choices() {}

  /** {@code given}: the value of the option; null: the rule that the wanted outputs suggest. */
  static ChoiceRule rule(@Nullable String given, TrialArray wanted) {
    if (given == null) {
      return suggested(wanted);
    }
    ChoiceRule rule = ChoiceRule.valueOf(given.toUpperCase(Locale.ROOT));
    if (rule != ChoiceRule.NONE && (rule == ChoiceRule.SIGN) != (wanted.channels() == 1)) {
      throw new ConfigException(
          "`choice` %s: needs %s, but `outputs` has %s"
              .formatted(given, rule == ChoiceRule.SIGN ? "one channel" : "several channels", wanted.shape()));
    }
    if (rule != ChoiceRule.NONE && rightChoices(rule, wanted) < 2) {
      throw new ConfigException(
          "`choice` %s: all trials of `outputs` would have the same right choice; %s".formatted(
              given,
              rule == ChoiceRule.SIGN ? "ask for -1 in the trials of one alternative, and for 1 in the others" : "give each its channel"));
    }
    return rule;
  }

  /** The number of alternatives that are right in any trial. */
  private static long rightChoices(ChoiceRule rule, TrialArray wanted) {
    return IntStream.range(0, wanted.trials().size()).mapToObj(wanted::rows).mapToInt(rows -> rule.choices(rows, rows)[0])
        .filter(choice -> choice != Readout.NO_CHOICE).distinct().count();
  }

  /** Each trial must ask for at most one alternative: one sign of the only channel, or the highest value in one of the channels. */
  private static ChoiceRule suggested(TrialArray wanted) {
    SortedSet<Float> levels = levels(wanted);
    boolean bySign = wanted.channels() == 1;
    if (levels.size() < 2 || levels.size() > MAX_LEVELS) {
      return ChoiceRule.NONE;
    }
    float highest = levels.last();
    if (bySign && !levels.stream().allMatch(level -> level == 0 || Math.abs(level) == highest)) {
      return ChoiceRule.NONE;
    }
    BitSet all = new BitSet();
    for (float[] trial : wanted.trials()) {
      BitSet asked = new BitSet();
      for (int at = 0; at < trial.length; at++) {
        if (trial[at] == highest) {
          asked.set(at % wanted.channels());
        } else if (bySign && trial[at] < 0) {
          asked.set(1);
        }
      }
      if (asked.cardinality() > 1) {
        return ChoiceRule.NONE;
      }
      all.or(asked);
    }
    return all.cardinality() < 2 ? ChoiceRule.NONE : bySign ? ChoiceRule.SIGN : ChoiceRule.LARGEST;
  }

  /** The different values that are asked, until there are too many. */
  private static SortedSet<Float> levels(TrialArray wanted) {
    SortedSet<Float> levels = new TreeSet<>();
    for (int trial = 0; trial < wanted.trials().size() && levels.size() <= MAX_LEVELS; trial++) {
      for (float value : wanted.trials().get(trial)) {
        if (!Float.isNaN(value)) {
          levels.add(value == 0 ? 0 : value); // the set would tell -0 from 0
        }
      }
    }
    return levels;
  }
}
