package io.entrain.fit.method;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ExperimentConfig;
import io.entrain.fit.calibration.Calibration;
import io.entrain.fit.calibration.SharedSteps;
import io.entrain.fit.calibration.Step;
import io.entrain.fit.design.CommonSettings;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.design.DesignSetting;
import io.entrain.fit.design.FitDesign;
import io.entrain.fit.design.NetworkTraits;
import io.entrain.fit.network.CouplingStart;
import io.entrain.fit.network.EventInputs;
import io.entrain.fit.network.NetworkRequest;
import io.entrain.fit.network.RecurrentParameters;
import io.entrain.fit.network.SessionCouplings;
import io.entrain.training.metrics.RecordedUnits;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Input neurons begin to fire at each event, and their rates decay. The network must bridge the time between such cues. */
record Cues() implements FitMethod {
  /** The ridge penalty of a network that bridges cues without couplings. It is smaller, because its recurrent weights must do more. */
  private static final DesignSetting CUE_PENALTY = DesignSetting.number("cue_penalty", 0.7);

  /** The decay times with which a network without couplings may bridge cues. The first one suits most recordings. */
  private static final List<Double> DECAYS_MS = List.of(500.0, 250.0);

  @Override
  public String name() {
    return "cues";
  }

  @Override
  public boolean recognises(ExperimentConfig config) {
    return EventInputs.respondWith(config, name());
  }

  @Override
  public List<DesignSetting> settings() {
    return List.of(CUE_PENALTY);
  }

  @Override
  public String parameters(NetworkRequest request) {
    return parameters(request, request.couplings().map(SessionCouplings::tauMs).orElse(DECAYS_MS.getFirst()));
  }

  private String parameters(NetworkRequest request, double decayMs) {
    return EventInputs.addCues(RecurrentParameters.text(request, design(request), decayMs), request, decayMs);
  }

  /** Most networks cannot bridge cues with the fast synapses of their couplings, so slow ones without couplings come first. */
  @Override
  public List<String> candidates(NetworkRequest request, CouplingSearch search) {
    Optional<String> coupled = search.parameters(this, request, OptionalDouble.empty());
    return Stream.concat(DECAYS_MS.stream().map(decayMs -> parameters(request, decayMs)), coupled.stream()).toList();
  }

  @Override
  public OptionalDouble couplingTauMs(ExperimentConfig config, int simultaneous) {
    return CouplingStart.tauMs(config, simultaneous).stream().filter(tauMs -> tauMs < Collections.min(DECAYS_MS)).findFirst();
  }

  @Override
  public FitDesign.Choices choices(NetworkTraits network, DesignOverrides settings) {
    return FitDesign.Choices.ofTraining(network.coupled() ? CommonSettings.RECURRENT_PENALTY : CUE_PENALTY, settings);
  }

  @Override
  public Calibration calibration(SharedSteps steps, AttributeTable neurons, DesignOverrides settings) {
    List<Step> order =
        List.of(steps.recurrentWeights(), steps.tonicWeights(), steps.correctedTargets(), steps.trialCurrentsAndTonicWeights());
    return new Calibration(steps, order, false);
  }

  @Override
  public Description describe(FitDesign design, RecordedUnits units, UnaryOperator<String> parameter, boolean denoised) {
    return Description.of(
        "input neurons began to fire at each event of a trial, at rates that decayed with time constants of 50 to 300 ms, and "
            + "synaptic currents decayed with " + parameter.apply("tau_plas"),
        Description.psthTargets("neuron", design, parameter, denoised));
  }

  @Override
  public Optional<String> adviceBelowBaseline() {
    return Optional.of(
        "With `inputs` cues, the time and the condition are what the network has to remember. If that is not your question, fit it with "
            + "`inputs` tiled in a new directory.");
  }
}
