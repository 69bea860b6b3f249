package io.entrain.fit.method;

import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.fit.glm.SignalModel;
import io.entrain.fit.network.NetworkRequest;
import io.entrain.fit.pulses.PulseParameters;
import io.entrain.training.experiment.SignalCode;
import java.util.Objects;

/** The network gets pulses and the present value of each signal. Its hidden neurons must keep what the GLM reads from the past. */
record PulsedSignals(Pulses ofAverages) implements Signals {
  /** Each loop is another recorded trial, and the hidden neurons need hundreds to learn what to keep of them. */
  private static final int LOOPS = 600;
  /** Slower synapses predict signals no better, and would themselves keep much of the history that recurrence is to hold. */
  private static final double DECAY_MS = 70;
  /** The ridge penalty, which does not depend on the number of conditions. */
  private static final double PENALTY = 0.015;
  private static final double LEAD_IN_MS = 60;

  /** With signals, tiled inputs would refuse most of these parameters, too. */
  @Override
  public void requireSupported(ExperimentConfig config) {
    Pulses.unsupported(config).ifPresent(problem -> {
      throw new ConfigException(problem);
    });
  }

  @Override
  public SignalCode code(SignalModel model) {
    return model.presentValues();
  }

  @Override
  public int loops() {
    return LOOPS;
  }

  @Override
  public String parameters(NetworkRequest request, SignalModel model) {
    int hidden = Objects.requireNonNullElse(request.hidden(), PulseParameters.USUAL_HIDDEN);
    return PulseParameters.text(request, new PulseParameters.Choices(hidden, 0, DECAY_MS, LEAD_IN_MS, "0", PENALTY, ""));
  }

  @Override
  public String received() {
    return "pulses and the present values";
  }
}
