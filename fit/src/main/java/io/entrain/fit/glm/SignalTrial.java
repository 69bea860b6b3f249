package io.entrain.fit.glm;

import io.entrain.attributes.Indices;
import io.entrain.comparison.SpikeTrains;
import io.entrain.engine.linalg.Vectors;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.ConvertedRecording.Timing;
import io.entrain.recordings.SessionPart;
import io.entrain.recordings.SignalLayout;
import io.entrain.recordings.TrialOverlap;
import io.entrain.recordings.TrialSignals;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The signals and the spikes of a recorded trial.
 *
 * @param row its place in the table of trials
 */
public record SignalTrial(int row, TrialSignals.Trial signals, SpikeTrains.Trial spikes) {

  /**
   * Gives the trials of a session their signals, and puts them in the order of their table.
   *
   * @param spikes all trials of the session in the folds that are chosen, as they are stored
   * @param folds chooses among the folds, which count from 1
   */
  public static List<SignalTrial> of(Session recording, SessionPart session, TrialSignals signals, SpikeTrains spikes, IntPredicate folds) {
    boolean hasFolds = recording.trials().has(ConvertedRecording.FOLD);
    int[] rows = Indices.where(session.storedRows(recording), row -> !hasFolds || folds.test((int) recording.trials().number("fold", row)));
    return IntStream.range(0, rows.length)
        .mapToObj(
            i -> new SignalTrial(rows[i], signals.of(rows[i]), spikes.trials().get(i)))
        .sorted(Comparator.comparingInt(SignalTrial::row)).toList();
  }

  /** Which of some trials of one session share activity. */
  public static TrialOverlap overlap(List<SignalTrial> trials, Timing timing) {
    return TrialOverlap.of(trials.stream().map(trial -> trial.spikes.startsS()).toList(), timing.lengthS());
  }

  public int task() {
    return spikes.task();
  }

  /** The values of one channel of the signals in all steps. */
  double[] course(SignalLayout layout, int column) {
    int width = layout.width();
    return Vectors.of(layout.steps(), step -> signals.values()[step * width + column]);
  }

  /** The number of spikes of some units of the session, {@code [bin * width + unit - first]}; NaN where a unit was not observed. */
  public double[] counts(Timing timing, int first, int width, int units) {
    double binMs = 1000 * timing.binWidthS();
    double[] counts = new double[timing.rows() * width];
    Arrays.fill(counts, Double.NaN);
    for (int unit = first; unit < Math.min(units, first + width); unit++) {
      for (int bin = spikes.firstBin(unit, binMs); bin < spikes.endBin(unit, binMs, timing.rows()); bin++) {
        counts[bin * width + unit - first] = 0;
      }
    }
    for (int spike = 0; spike < spikes.neurons().length; spike++) {
      int column = spikes.neurons()[spike] - first;
      if (column >= 0 && column < width) {
        counts[Math.min(timing.rows() - 1, (int) (spikes.timesMs()[spike] / binMs)) * width + column] += spikes.count(spike);
      }
    }
    return counts;
  }
}
