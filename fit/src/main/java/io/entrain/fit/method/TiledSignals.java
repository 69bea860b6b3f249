package io.entrain.fit.method;

import io.entrain.fit.glm.SignalModel;
import io.entrain.fit.network.EventInputs;
import io.entrain.fit.network.NetworkRequest;
import io.entrain.fit.network.RecurrentParameters;
import io.entrain.training.experiment.SignalCode;

/** The network gets tiled inputs and all predictors of the GLM, and reads its rates out of them. */
record TiledSignals(Tiled ofAverages) implements Signals {
  /** Synapses delay the signals by about their decay time. */
  private static final double DECAY_MS = 15;
  /** The penalty on the input weights. Training sees only a few trials, and must not undo what the regression has learned from hundreds. */
  private static final double INPUT_PENALTY = 10_000;

  @Override
  public SignalCode code(SignalModel model) {
    return model.copies();
  }

  @Override
  public int loops() {
    return 1;
  }

  @Override
  public String parameters(NetworkRequest request, SignalModel model) {
    return EventInputs.addTiled(RecurrentParameters.unconnected(request, design(request), DECAY_MS), request, DECAY_MS, INPUT_PENALTY);
  }

  @Override
  public String received() {
    return "the time, the condition and shifted copies";
  }
}
