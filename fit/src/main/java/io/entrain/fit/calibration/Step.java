package io.entrain.fit.calibration;

import io.entrain.training.experiment.Experiment;
import java.util.List;

/** A step on the way from the draft to the network of a pilot run, or to the calibrated network. */
@FunctionalInterface
public interface Step {
  /**
   * What the pilot runs so far ask of the next network.
   *
   * @param removal the couplings that it lacks
   * @param errors the errors of the runs for which it is corrected
   */
  record Feedback(CouplingFallback.Removal removal, List<PilotErrors> errors) {}

  Experiment apply(Experiment network, Feedback feedback);
}
