package io.entrain.fit.method;

import io.entrain.engine.parallel.ProgressListener;
import io.entrain.fit.calibration.Draft;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.design.FitDesign;
import io.entrain.fit.glm.SignalModel;
import io.entrain.fit.network.EventInputs;
import io.entrain.fit.network.NetworkRequest;
import io.entrain.fit.network.RecurrentParameters;
import io.entrain.fit.signals.SignalStart;
import io.entrain.recordings.SignalLayout;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.SignalCode;
import io.entrain.training.metrics.RecordedUnits;
import java.util.function.UnaryOperator;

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
  public Experiment complete(Draft draft, SignalModel model, DesignOverrides settings, ProgressListener progress) {
    progress.advanced("targets of single trials", 0, 1);
    return SignalStart.complete(draft, model, code(model));
  }

  @Override
  public String parameters(NetworkRequest request, SignalModel model) {
    double decayMs = code(model).features().stream().flatMap(each -> each.filter().stream())
        .mapToDouble(lags -> DECAY_IN_SPACINGS * lags.spacing() * (1000 * SignalLayout.STEP_S)).reduce(MAX_DECAY_MS, Math::min);
    return EventInputs.addTiled(RecurrentParameters.unconnected(request, design(request), decayMs), request, decayMs, INPUT_PENALTY);
  }

  @Override
  public Description describe(FitDesign design, RecordedUnits units, UnaryOperator<String> parameter, boolean denoised) {
    String targets = "the target currents of each training trial were computed from a Poisson GLM of its time, its condition and its "
        + "signals; the network received the time, the condition and shifted copies of the signals, and the recorded neurons had no "
        + "outgoing synapses, so that the network was the GLM in spikes";
    return new Description("", "", targets, ofAverages.describe(design, units, parameter, denoised).initialWeights(), "");
  }
}
