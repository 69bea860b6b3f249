package io.entrain.fit.data;

import io.entrain.attributes.Indices;
import io.entrain.comparison.SessionTrials;
import io.entrain.comparison.SpikeTrains;
import io.entrain.comparison.SpikeTrains.Trial;
import io.entrain.engine.linalg.Vectors;
import io.entrain.recordings.SessionPart;
import io.entrain.recordings.Stimulation;
import java.util.List;
import java.util.function.Predicate;

/**
 * The part of a {@link TrainingSet} that one session has contributed. Its trials have the session's numbers of neurons, and the tasks of
 * the whole recording. Those of pooled sessions are read whenever they are needed.
 */
public final class TrainingTrials {
  private final SessionTrials all;
  private final int heldOutFold;
  private final Predicate<Trial> learned;
  private final List<Stimulation> stimulations;

  /** {@code heldOutFold}: from 1; 0: none. */
  public TrainingTrials(SessionTrials all, int heldOutFold, List<Stimulation> stimulations) {
    this.all = all;
    this.stimulations = stimulations;
    this.heldOutFold = heldOutFold;
    learned = trial -> trial.fold() != heldOutFold - 1 && Stimulation.in(stimulations, trial.task()).map(Stimulation::learned).orElse(true);
  }

  public SessionPart part() {
    return all.part();
  }

  /** The trials outside of the held-out fold, without their activity. */
  public SpikeTrains outline() {
    return all.outline().withoutFold(heldOutFold);
  }

  /** The trials that may be learned. */
  public SpikeTrains read() {
    return all.withoutFold(heldOutFold).select(learned);
  }

  /** The training trials without a stimulation, and those with one of these. */
  public SpikeTrains readControlsAnd(List<Stimulation> chosen) {
    return read().select(trial -> Stimulation.in(stimulations, trial.task()).isEmpty() || Stimulation.in(chosen, trial.task()).isPresent());
  }

  /** Selects the values that belong to the trials of {@link #read}, from those of all trials of the session. */
  public double[] select(double[] ofAllTrials) {
    List<Trial> trials = all.read().trials();
    return Vectors.select(ofAllTrials, Indices.where(ofAllTrials.length, i -> learned.test(trials.get(i))));
  }

  /**
   * The training trials, and those of the predicted stimulations outside of the held-out fold. These give only the rates of their own
   * tasks, which are never trained: a test holds the stimulated neurons at these rates, and compares the others with them.
   */
  public SpikeTrains readWithPredicted() {
    return all.withoutFold(heldOutFold);
  }
}
