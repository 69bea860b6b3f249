package io.entrain.conversion;

import io.entrain.config.ConfigException;
import io.entrain.config.UnknownColumnException;
import io.entrain.config.expression.Expression;
import io.entrain.config.expression.Quantity;
import io.entrain.config.expression.ValueException;
import io.entrain.conversion.ConversionSettings.Window;
import io.entrain.session.Trials;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the trials of each stimulation, and when neurons were stimulated in them. */
final class StimulatedGroups {
  /** Rounding errors of times, ms. */
  private static final double SAME_MS = 1e-3;

  private final Trials trials;
  private final double[] zeroS;
  private final List<StimulatedTrials> stimulations;

  /** For each trial, the index of its stimulation; -1: none. */
  private final int[] ofTrial;

  /**
   * @param zeroS time 0 of each trial, s
   * @throws ConfigException if a trial belongs to two stimulations
   */
  StimulatedGroups(Trials trials, double[] zeroS, List<StimulatedTrials> stimulations) {
    this.trials = trials;
    this.zeroS = zeroS;
    this.stimulations = stimulations;
    ofTrial = new int[trials.count()];
    Arrays.fill(ofTrial, -1);
    for (int stimulation = 0; stimulation < stimulations.size(); stimulation++) {
      StimulatedTrials own = stimulations.get(stimulation);
      boolean[] matching = trials.table().matching(own.option(), own.trials());
      for (int trial = 0; trial < matching.length; trial++) {
        if (matching[trial] && ofTrial[trial] >= 0) {
          throw new ConfigException(
              "--stimulations: trial %d is one of %s and of %s; each trial can have one stimulation".formatted(
                  trial + 1, stimulations.get(ofTrial[trial]).name(), own.name()));
        }
        ofTrial[trial] = matching[trial] ? stimulation : ofTrial[trial];
      }
    }
  }

  /** The stimulation of a trial; -1: none. */
  int of(int trial) {
    return ofTrial[trial];
  }

  /**
   * Drops trials in which it is not known when neurons were stimulated.
   *
   * @throws ConfigException if a stimulation has no trials
   */
  void dropUnknown(Choice choice) {
    for (int trial : choice.kept()) {
      if (ofTrial[trial] < 0 && !trials.table().textOr(Trials.RECORDED_STIMULATION, trial, "").isEmpty()) {
        choice.drop(trial, "neurons were stimulated (--stimulations describes such trials)");
      }
    }
    for (int stimulation = 0; stimulation < stimulations.size(); stimulation++) {
      boolean any = false;
      for (int trial : choice.kept()) {
        if (ofTrial[trial] == stimulation) {
          any = true;
          if (Arrays.stream(timesMs(trial, stimulations.get(stimulation))).anyMatch(Double::isNaN)) {
            choice.drop(trial, "no time of stimulation " + stimulations.get(stimulation).name());
          }
        }
      }
      if (!any) {
        throw new ConfigException(
            stimulations.get(stimulation).option() + ": there are no trials with " + stimulations.get(stimulation).trials());
      }
    }
  }

  /**
   * A task with a stimulation. It lasts from the earliest beginning to the latest end in any of the trials, in whole ms.
   *
   * @throws ConfigException if this is not in the window
   */
  StimulatedTask task(int stimulation, int task, int undisturbed, List<Integer> ofTask, Window window) {
    StimulatedTrials own = stimulations.get(stimulation);
    double[][] times = ofTask.stream().map(trial -> timesMs(trial, own)).toArray(double[][]::new);
    double begin = Arrays.stream(times).mapToDouble(each -> each[0]).min().orElseThrow() - 1000 * window.fromS();
    double end = Arrays.stream(times).mapToDouble(each -> each[1]).max().orElseThrow() - 1000 * window.fromS();
    double length = 1000 * (window.toS() - window.fromS());
    if (end <= 0 || begin >= length) {
      throw new ConfigException(
          "%s: from %s to %s: is outside of the window, which --window sets".formatted(own.option(), own.from(), own.to()));
    }
    return new StimulatedTask(
        own, task, undisturbed, Math.max(0, Math.floor(begin + SAME_MS)), Math.min(length, Math.ceil(end - SAME_MS)));
  }

  /** Beginning and end in a trial, ms after its time 0; NaN if the event did not happen. */
  private double[] timesMs(int trial, StimulatedTrials stimulation) {
    double from = timeMs(trial, stimulation.option() + ": from ", stimulation.from());
    double to = timeMs(trial, stimulation.option() + ": to ", stimulation.to());
    if (from >= to) {
      throw new ConfigException(
          "%s: from %s to %s: must end later than it begins; in trial %d, it does not".formatted(
              stimulation.option(), stimulation.from(), stimulation.to(), trial + 1));
    }
    return new double[] {from, to};
  }

  private double timeMs(int trial, String place, String text) {
    try {
      Quantity time = Expression.evaluate(text, name -> event(trial, name));
      if (time.halfPowers() == Quantity.TIME) {
        return time.value();
      }
    } catch (ValueException _) {
      // the message below says more
    }
    throw new ConfigException(
        place + text
            + ": must be a time after the event that trials are aligned to, such as 500ms, or after one in a column of the trials, "
            + "such as cue+500ms; the columns are " + String.join(", ", trials.table().columns()),
        new UnknownColumnException(text));
  }

  private @Nullable Quantity event(int trial, String name) {
    return trials.table().has(name) ? new Quantity(1000 * (trials.event(name)[trial] - zeroS[trial]), Quantity.TIME) : null;
  }
}
