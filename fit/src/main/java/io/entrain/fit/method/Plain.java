package io.entrain.fit.method;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ExperimentConfig;
import io.entrain.fit.calibration.Calibration;
import io.entrain.fit.calibration.SharedSteps;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.design.FitDesign;
import io.entrain.fit.design.NetworkTraits;
import io.entrain.fit.network.NetworkRequest;
import io.entrain.fit.network.RecurrentParameters;
import io.entrain.training.metrics.RecordedUnits;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The network has no input neurons. A random stimulus before each trial starts its activity, as in Arthur et al. (2023). */
record Plain() implements FitMethod {
  @Override
  public String name() {
    return "none";
  }

  @Override
  public boolean recognises(ExperimentConfig config) {
    return config.population().feedForward() == 0;
  }

  @Override
  public String parameters(NetworkRequest request) {
    return RecurrentParameters.text(request, design(request), RecurrentParameters.usualDecayMs(request));
  }

  @Override
  public FitDesign.Choices choices(NetworkTraits network, DesignOverrides settings) {
    return FitDesign.Choices.ofTraining(settings);
  }

  @Override
  public Calibration calibration(SharedSteps steps, AttributeTable neurons, DesignOverrides settings) {
    return new Calibration(steps, List.of(steps.recurrentWeights(), steps.correctedTargets(), steps.trialCurrentsAndTonicWeights()), false);
  }

  @Override
  public Description describe(FitDesign design, RecordedUnits units, UnaryOperator<String> parameter, boolean denoised) {
    return Description
        .of("no input neurons were locked to the events of a trial", Description.psthTargets("neuron", design, parameter, denoised));
  }

  @Override
  public Optional<String> adviceBelowBaseline() {
    return Optional.of("The network is told neither the time nor the condition: fit it with `inputs` tiled in a new directory.");
  }
}
