package io.entrain.fit.method;

import io.entrain.fit.glm.SignalModel;
import io.entrain.fit.network.EventInputs;
import io.entrain.fit.network.NetworkRequest;
import io.entrain.fit.network.RecurrentParameters;
import io.entrain.recordings.SignalLayout;
import io.entrain.training.experiment.SignalCode;

/** The network gets tiled inputs and all predictors of the GLM, and reads its rates out of them. */
record TiledSignals(Tiled ofAverages) implements Signals {
  /** Synapses delay the signals by about their decay time. */
  private static final double MAX_DECAY_MS = 15;
  /** The decay time is at most so many times the spacing of the inputs of a filter. With less, single spikes would add more noise. */
  private static final double DECAY_IN_SPACINGS = 1.5;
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
    double decayMs = code(model).features().stream().flatMap(each -> each.filter().stream())
        .mapToDouble(lags -> DECAY_IN_SPACINGS * lags.spacing() * (1000 * SignalLayout.STEP_S)).reduce(MAX_DECAY_MS, Math::min);
    return EventInputs.addTiled(RecurrentParameters.unconnected(request, design(request), decayMs), request, decayMs, INPUT_PENALTY);
  }

  @Override
  public String received() {
    return "the time, the condition and shifted copies";
  }
}
