package io.entrain.training.readout;

import io.entrain.engine.simulation.SimulatedSpikes;
import io.entrain.training.experiment.Experiment;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

/** Reads out simulated trials as they complete, in any order. Thread-safe. A trial that is added again replaces itself. */
public final class OutputRecorder {
  /** The spikes of so many trials are kept as examples. The tasks take turns. */
  public static final int EXAMPLES = 12;

  private final ReadoutPlan plan;
  private final boolean keepsExamples;
  private final Map<Long, ReadoutTrials.Trial> trials = new ConcurrentSkipListMap<>();
  private final Map<Long, SimulatedSpikes> examples = new ConcurrentHashMap<>();

  /** A recorder for an {@link OutputsFile}. */
  public OutputRecorder(ReadoutPlan plan) {
    this(plan, true);
  }

  public OutputRecorder(ReadoutPlan plan, boolean keepsExamples) {
    this.plan = plan;
    this.keepsExamples = keepsExamples;
  }

  /** {@code trial}: its number among the trials of its task, from 0. */
  public void add(Experiment experiment, int task, int trial, SimulatedSpikes spikes) {
    trials.put(key(task, trial), plan.read(experiment, task, trial, spikes));
    if (keepsExamples && (long) trial * experiment.tasks().size() + task < EXAMPLES) {
      examples.put(key(task, trial), spikes);
    }
  }

  public ReadoutTrials trials() {
    return new ReadoutTrials(plan, List.copyOf(trials.values()));
  }

  /** The spikes of a trial, if it is an example. */
  Optional<SimulatedSpikes> spikes(ReadoutTrials.Trial trial) {
    return Optional.ofNullable(examples.get(key(trial.task(), trial.number())));
  }

  private static long key(int task, int trial) {
    return (long) task << Integer.SIZE | trial;
  }
}
