package io.entrain.recordings.conversion;

import io.entrain.attributes.Indices;
import io.entrain.config.ConfigException;
import io.entrain.config.UnknownColumnException;
import io.entrain.config.expression.Dimension;
import io.entrain.config.expression.Expression;
import io.entrain.config.expression.Term;
import io.entrain.config.expression.ValueException;
import io.entrain.engine.linalg.Vectors;
import io.entrain.recordings.Stimulation;
import io.entrain.recordings.session.Trials;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Finds the trials of each stimulation, and when neurons were stimulated in them. */
final class StimulatedGroups {
  /** Rounding errors of times, ms. */
  private static final double SAME_MS = 1e-3;

  private final TrialTimes times;
  private final Trials trials;
  private final List<StimulatedTrials> stimulations;
  private final int[] ofTrial;

  /** The beginning and the end of the stimulation in each trial, ms after its time 0; NaN if the event did not happen. */
  private final double[] fromMs;
  private final double[] toMs;

  /** @throws ConfigException if a trial belongs to two stimulations */
  StimulatedGroups(TrialTimes times, List<StimulatedTrials> stimulations) {
    this.times = times;
    this.stimulations = stimulations;
    trials = times.recording().trials();
    fromMs = new double[trials.count()];
    toMs = new double[trials.count()];
    ofTrial = new int[trials.count()];
    Arrays.fill(ofTrial, -1);
    for (int index = 0; index < stimulations.size(); index++) {
      StimulatedTrials own = stimulations.get(index);
      for (int trial : own.among(trials.table())) {
        if (ofTrial[trial] >= 0) {
          throw new ConfigException(
              "--stimulations: trial %d is one of %s and of %s; each trial can have one stimulation"
                  .formatted(trial + 1, stimulations.get(ofTrial[trial]).name(), own.name()));
        }
        ofTrial[trial] = index;
      }
    }
  }

  /** The index of the stimulation of each trial; -1: none. */
  int[] ofTrials() {
    return ofTrial;
  }

  /**
   * Drops trials in which it is not known when neurons were stimulated.
   *
   * @throws ConfigException if a stimulation has no trials
   */
  void dropUnknown() {
    Choice choice = times.choice();
    choice.dropIf(
        trial -> ofTrial[trial] < 0 && !trials.table().textOr(Trials.RECORDED_STIMULATION, trial, "").isEmpty(),
        "neurons were stimulated (--stimulations describes such trials)");
    for (StimulatedTrials each : stimulations) {
      int[] own = Indices.where(each.among(trials.table()), choice::isKept);
      if (own.length == 0) {
        throw each.refusal("there are no trials with " + each.trials());
      }
      for (int trial : own) {
        fromMs[trial] = timeMs(trial, each.option() + ": from ", each.from());
        toMs[trial] = timeMs(trial, each.option() + ": to ", each.to());
        if (fromMs[trial] >= toMs[trial]) {
          throw each.refusal(each.period() + ": must end later than it begins; in trial " + (trial + 1) + ", it does not");
        } else if (Double.isNaN(toMs[trial] - fromMs[trial])) {
          choice.drop(trial, "no time of stimulation " + each.name());
        }
      }
    }
  }

  /**
   * The stimulation of each task that has one. It lasts from the earliest beginning to the latest end in any of the trials, in whole ms.
   *
   * @throws ConfigException if this is not in the window
   */
  List<Stimulation> ofTasks(TaskGroups groups) {
    List<TaskKey> keys = groups.keys();
    List<Stimulation> all = new ArrayList<>();
    double startMs = 1000 * times.window().fromS();
    double lengthMs = 1000 * times.window().lengthS();
    for (TaskKey key : keys.stream().filter(TaskKey::isStimulated).toList()) {
      StimulatedTrials own = stimulations.get(key.stimulation());
      double beginMs = Arrays.stream(Vectors.select(fromMs, groups.trials(key))).min().orElseThrow() - startMs;
      double endMs = Arrays.stream(Vectors.select(toMs, groups.trials(key))).max().orElseThrow() - startMs;
      if (endMs <= 0 || beginMs >= lengthMs) {
        throw own.refusal(own.period() + ": is outside of the window, which --window sets");
      }
      all.add(own.ofTask(key, keys, Math.max(0, Math.floor(beginMs + SAME_MS)), Math.min(lengthMs, Math.ceil(endMs - SAME_MS))));
    }
    return all;
  }

  private double timeMs(int trial, String place, String text) {
    try {
      Term time = Expression.evaluate(
          text,
          name -> trials.table().has(name)
              ? Term.constant(1000 * (trials.event(name)[trial] - times.zeroS()[trial]), Dimension.TIME)
              : null);
      if (time.dimension().equals(Dimension.TIME)) {
        return time.value();
      }
    } catch (ValueException _) {
      // the message below says more
    }
    throw new ConfigException(
        place + text + ": must be a time after the event that trials are aligned to, such as 500ms, or after one in a column of the "
            + "trials, such as cue+500ms; the columns are " + String.join(", ", trials.table().columns()),
        new UnknownColumnException(text));
  }
}
