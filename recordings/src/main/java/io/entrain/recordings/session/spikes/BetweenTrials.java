package io.entrain.recordings.session.spikes;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.config.expression.Condition;
import io.entrain.files.SafeText;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.ReadingLog;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Separates the spikes that lie between trials. Their trial is empty, a word such as {@code NA}, or -1. */
public record BetweenTrials(LabelledSpikes all, SpikeLabels trial, boolean[] isBetween) {
  /** Empty if the spikes have no column of trials, or if each of them has a trial. */
  public static Optional<BetweenTrials> of(LabelledSpikes spikes) {
    if (spikes.trial().isEmpty()) {
      return Optional.empty();
    }
    List<String> values = spikes.trial().get().values();
    boolean named = values.stream().anyMatch(value -> !AttributeTable.isMissing(value) && Double.isNaN(Condition.number(value)));
    boolean signed = values.stream().anyMatch(value -> Condition.number(value) < -1);
    boolean[] isBetween = new boolean[values.size()];
    boolean found = false;
    for (int code = 0; code < isBetween.length; code++) {
      String value = values.get(code);
      boolean isName = named && !value.matches("|NA|(?i)nan");
      isBetween[code] = AttributeTable.isMissing(value) && !isName || !signed && Condition.number(value) == -1;
      found |= isBetween[code];
    }
    return found ? Optional.of(new BetweenTrials(spikes, spikes.trial().get(), isBetween)) : Optional.empty();
  }

  private IntStream spikes(boolean between) {
    return IntStream.range(0, trial.spikes()).filter(spike -> isBetween[trial.code(spike)] == between);
  }

  /** The spikes that have a trial. */
  public LabelledSpikes inTrials() {
    return all.select(spikes(false).toArray());
  }

  /** Whether the times are on the clock of the session, so that no spike needs its trial. {@code listed}: the table of trials. */
  public boolean areOnSessionClock(Trials listed) {
    LabelledSpikes inTrials = inTrials();
    return inTrials.isOnClockOf(listed) || TrialSpans.of(inTrials.timesS(), inTrials.trial().orElseThrow()).areDisjoint();
  }

  /** All spikes, without the column of their trials. */
  public LabelledSpikes withoutTrials() {
    List<SpikeLabels> columns = all.columns().stream().filter(column -> column != trial).toList();
    return new LabelledSpikes(all.timesS(), columns, all.unit(), Optional.empty(), all.group(), all.areArrays());
  }

  /**
   * Leaves out the spikes between trials, which have no place if each trial has its own clock.
   *
   * @throws ConfigException if their times suggest that they belong to a trial
   */
  public LabelledSpikes leftOut(ReadingLog log) {
    LabelledSpikes inTrials = inTrials();
    DoubleSummaryStatistics range = Arrays.stream(inTrials.timesS()).summaryStatistics();
    int between = trial.spikes() - inTrials.timesS().length;
    long within = spikes(true).filter(spike -> all.timesS()[spike] >= range.getMin() && all.timesS()[spike] <= range.getMax()).count();
    if (2 * within > between) {
      throw refusal();
    }
    log.note(description() + ", which lie between the trials and are left out");
    return inTrials;
  }

  /** Says that each row needs a trial. */
  public ConfigException refusal() {
    return new ConfigException(
        description() + ": must name a trial, because the times count anew in each. If these rows lie between trials, remove them");
  }

  private String description() {
    String value = trial.value(spikes(true).findFirst().orElseThrow());
    return "%s is %s in %d rows".formatted(trial.name(), SafeText.quoted(value), spikes(true).count());
  }
}
