package io.entrain.fit.method;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.fit.calibration.Calibration;
import io.entrain.fit.calibration.SharedSteps;
import io.entrain.fit.calibration.Step;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.design.FitDesign;
import io.entrain.fit.design.NetworkTraits;
import io.entrain.fit.network.CouplingStart;
import io.entrain.fit.network.EventInputs;
import io.entrain.fit.network.NetworkRequest;
import io.entrain.training.metrics.RecordedUnits;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.UnaryOperator;

/**
 * Input neurons begin to fire at each event, and their rates decay. No new network gets such cues: this method serves stored networks, and
 * parameter files that ask for them.
 */
record Cues() implements FitMethod {
  /** Synapses at least as slow as this bridge the time between cues, and carry no couplings. */
  private static final double MIN_BRIDGING_DECAY_MS = 250;

  @Override
  public String name() {
    return "cues";
  }

  @Override
  public boolean recognises(ExperimentConfig config) {
    return EventInputs.respondWith(config, name());
  }

  @Override
  public void requireForNewNetworks() {
    throw notForNewNetworks();
  }

  @Override
  public String parameters(NetworkRequest request) {
    throw notForNewNetworks();
  }

  private static ConfigException notForNewNetworks() {
    return new ConfigException(
        "`inputs` cues: new networks no longer get these inputs; use `inputs` pulses if the network is to keep the time and the condition "
            + "by itself, and otherwise `inputs` tiled");
  }

  @Override
  public OptionalDouble couplingTauMs(ExperimentConfig config, int simultaneous) {
    return CouplingStart.tauMs(config, simultaneous).stream().filter(tauMs -> tauMs < MIN_BRIDGING_DECAY_MS).findFirst();
  }

  @Override
  public FitDesign.Choices choices(NetworkTraits network, DesignOverrides settings) {
    return FitDesign.Choices.ofTraining(settings);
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
