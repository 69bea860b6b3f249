package io.entrain.fit.network;

import io.entrain.coupling.CouplingEstimate;
import io.entrain.coupling.CouplingEstimator;
import io.entrain.fit.data.TrainingSet;
import io.entrain.fit.data.TrainingTrials;
import io.entrain.fit.rates.EstimatedRates;
import io.entrain.fit.variability.RecordedVariability;
import io.entrain.parallel.Lazy;
import io.entrain.recording.Stimulation;
import java.nio.IntBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The estimates from a training set. They do not depend on the seed, so each is computed once for all networks and stages that ask for it.
 * Thread-safe.
 */
public final class Estimates {
  private final TrainingSet training;
  private final Lazy<EstimatedRates> rates;
  private final Lazy<Optional<RecordedVariability>> variability;
  private final Map<List<Object>, Lazy<CouplingEstimate>> couplings = new ConcurrentHashMap<>();

  public Estimates(TrainingSet training) {
    this.training = training;
    rates = new Lazy<>(() -> EstimatedRates.of(training));
    variability = new Lazy<>(() -> RecordedVariability.of(training.sessions()));
  }

  public TrainingSet training() {
    return training;
  }

  /** How the trials without stimulation vary; empty if there are too few single trials. */
  public Optional<RecordedVariability> variability() {
    return variability.get();
  }

  /** The rates in the rows of the recording. */
  public EstimatedRates rates() {
    return rates.get();
  }

  /**
   * The couplings between the neurons of a session.
   *
   * @param signs the known sign of each of its neurons; 0: none
   * @param stimulations the learned ones whose trials are used, besides the control trials
   * @param tauMs the time constant; empty: the best one
   */
  public CouplingEstimate couplings(TrainingTrials session, int[] signs, List<Stimulation> stimulations, OptionalDouble tauMs) {
    return couplings.computeIfAbsent(
        List.of(session.part().name(), IntBuffer.wrap(signs), stimulations, tauMs),
        _ -> new Lazy<>(() -> CouplingEstimator.estimate(session.readControlsAnd(stimulations), signs, stimulations, tauMs))).get();
  }
}
