package io.entrain.fit.method;

import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.LearningRule;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.fit.calibration.Draft;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.design.DesignSetting;
import io.entrain.fit.design.FitDesign;
import io.entrain.fit.glm.SignalModel;
import io.entrain.fit.network.NetworkRequest;
import io.entrain.fit.pulses.PulseParameters;
import io.entrain.fit.signals.SignalTeacher;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.SignalCode;
import io.entrain.training.metrics.RecordedUnits;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** The network gets pulses and the present value of each signal. Its hidden neurons, which are the units of a teacher, keep the past. */
record PulsedSignals(Pulses ofAverages) implements Signals {
  /** The number of batches in each of the two trainings of the teacher. */
  static final DesignSetting TEACHER_BATCHES = DesignSetting.count("teacher_batches", 1000);

  /** Slower synapses predict signals no better, and would themselves keep much of the history that recurrence is to hold. */
  private static final double DECAY_MS = 70;
  /** The synapses delay a signal by about so much. */
  private static final double DELAY_S = 0.05;
  private static final String LEARNING =
      "learning = teacher # the weights are copied from a rate network, so 'entrain train' does not change them";
  private static final double LEAD_IN_MS = 60;

  /** With signals, tiled inputs would refuse most of these parameters, too. */
  @Override
  public void requireSupported(ExperimentConfig config) {
    Pulses.unsupported(config).ifPresent(problem -> {
      throw new ConfigException(problem);
    });
  }

  @Override
  public LearningRule learningRule() {
    return LearningRule.TEACHER;
  }

  @Override
  public SignalCode code(SignalModel model) {
    return model.presentValues(DELAY_S);
  }

  @Override
  public Experiment complete(Draft draft, SignalModel model, DesignOverrides settings, ProgressListener progress) {
    return SignalTeacher.complete(draft, model, code(model), batches(settings), progress);
  }

  static int batches(DesignOverrides settings) {
    return settings.count(TEACHER_BATCHES);
  }

  @Override
  public String parameters(NetworkRequest request, SignalModel model) {
    int hidden = Objects.requireNonNullElse(request.hidden(), PulseParameters.USUAL_HIDDEN);
    return PulseParameters.text(request, new PulseParameters.Choices(hidden, 0, DECAY_MS, LEAD_IN_MS, "0", LEARNING, ""));
  }

  @Override
  public Description describe(FitDesign design, RecordedUnits units, UnaryOperator<String> parameter, boolean denoised) {
    String hidden = units.hiddenCount() + " of the neurons were hidden neurons, which were not scored";
    String targets = "the network received pulses and the value of each signal at one time, and the recorded neurons had no outgoing "
        + "synapses";
    String weights = "all weights were copied from a rate network with the same transfer function, synapses and noise, each of whose "
        + "units stood for a group of hidden neurons. It was trained by backpropagation through time on the Poisson likelihood of "
        + "the recorded counts, and then of a mixture of its predictions and those of a GLM, in proportions that were validated within "
        + "the training trials";
    return new Description("", units.hiddenCount() > 0 ? hidden : "", targets, weights, "");
  }
}
