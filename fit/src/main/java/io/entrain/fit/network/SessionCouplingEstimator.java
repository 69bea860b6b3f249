package io.entrain.fit.network;

import io.entrain.fit.coupling.CouplingEstimate;
import io.entrain.fit.coupling.CouplingEstimator;
import io.entrain.fit.data.SessionEstimator;
import io.entrain.fit.data.TrainingSet;
import io.entrain.recordings.SessionPart;
import io.entrain.recordings.Stimulation;
import java.util.Collections;
import java.util.List;
import java.util.OptionalDouble;

/**
 * Estimates the couplings between the neurons of a session.
 *
 * @param signs the known sign of each of its neurons; 0: none
 * @param stimulations the learned ones whose trials are used, besides the control trials
 * @param tauMs the time constant; empty: the best one
 */
public record SessionCouplingEstimator(String session, List<Integer> signs, List<Stimulation> stimulations, OptionalDouble tauMs)
    implements SessionEstimator<CouplingEstimate> {
  /** The estimator for a session of which nothing is known but its control trials. */
  public static SessionCouplingEstimator ofControls(SessionPart session) {
    return new SessionCouplingEstimator(
        session.name(), Collections.nCopies(session.neurons().length, 0), List.of(), OptionalDouble.empty());
  }

  @Override
  public List<String> sessions() {
    return List.of(session);
  }

  @Override
  public Class<CouplingEstimate> resultType() {
    return CouplingEstimate.class;
  }

  @Override
  public CouplingEstimate estimate(TrainingSet training) {
    return CouplingEstimator.estimate(
        training.session(session).readControlsAnd(stimulations), signs.stream().mapToInt(Integer::intValue).toArray(), stimulations, tauMs);
  }
}
