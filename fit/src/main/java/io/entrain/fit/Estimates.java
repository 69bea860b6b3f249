package io.entrain.fit;

import io.entrain.comparison.SessionTrials;
import io.entrain.comparison.SpikeTrains;
import io.entrain.conversion.RecordingFile;
import io.entrain.coupling.CouplingEstimate;
import io.entrain.coupling.CouplingEstimator;
import io.entrain.fit.rates.EstimatedRates;
import io.entrain.fit.variability.RecordedVariability;
import io.entrain.parallel.Lazy;
import io.entrain.recording.Stimulation;
import java.nio.IntBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Estimates from the trials of a converted recording outside of one fold. They do not depend on the seed, so each is computed once for all
 * networks and stages that ask for it. Thread-safe.
 */
public final class Estimates {
  private final RecordingFile recording;
  private final int heldOutFold;
  private final Lazy<EstimatedRates> rates;
  private final Lazy<Optional<RecordedVariability>> variability = new Lazy<>(this::measureVariability);
  private final Map<List<Object>, Lazy<CouplingEstimate>> couplings = new ConcurrentHashMap<>();

  /** {@code heldOutFold}: from 1; 0: none. */
  public Estimates(RecordingFile recording, int heldOutFold) {
    this.recording = recording;
    this.heldOutFold = heldOutFold;
    rates = new Lazy<>(() -> EstimatedRates.of(recording, heldOutFold));
  }

  public RecordingFile recording() {
    return recording;
  }

  /** How the trials without stimulation vary; empty if there are too few single trials. */
  public Optional<RecordedVariability> variability() {
    return variability.get();
  }

  private Optional<RecordedVariability> measureVariability() {
    int undisturbed = recording.session().undisturbedTasks();
    return recording.hasTrials()
        ? RecordedVariability.of(rates().sessions(), trial -> trial.fold() != heldOutFold - 1 && trial.task() < undisturbed)
        : Optional.empty();
  }

  /** The rates in the rows of the recording. */
  public EstimatedRates rates() {
    return rates.get();
  }

  /**
   * The couplings between the neurons of a session.
   *
   * @param signs the known sign of each of its neurons; 0: none
   * @param predicted the tasks that are left out
   * @param stimulations those of the other tasks
   * @param tauMs the time constant; empty: the best one
   */
  public CouplingEstimate couplings(
      SessionTrials session, int[] signs, Set<Integer> predicted, List<Stimulation> stimulations, OptionalDouble tauMs) {
    return couplings.computeIfAbsent(List.of(session.part().name(), IntBuffer.wrap(signs), predicted, tauMs), _ -> new Lazy<>(() -> {
      SpikeTrains trials = session.read().select(trial -> trial.fold() != heldOutFold - 1 && !predicted.contains(trial.task()));
      return CouplingEstimator.estimate(trials, signs, stimulations, tauMs);
    })).get();
  }
}
