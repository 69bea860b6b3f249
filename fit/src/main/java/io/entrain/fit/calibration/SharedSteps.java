package io.entrain.fit.calibration;

import io.entrain.engine.parallel.Lazy;
import io.entrain.fit.design.FitDesign;
import io.entrain.fit.variability.RecordedVariability;
import io.entrain.fit.variability.VariabilityFit;
import io.entrain.network.SynapseTable;
import io.entrain.training.experiment.Experiment;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;

/**
 * The {@link Step}s that several methods of a fit have in common, for one draft. A step that the design does not ask for changes nothing.
 * What all networks of a calibration need is computed once. Not thread-safe.
 */
public final class SharedSteps {
  private final Draft draft;
  private final FitDesign design;
  private final Optional<RecordedVariability> variability;
  private final Lazy<RegressionStart> regression;
  private final Optional<StimulationWeights> stimulationWeights;
  private final IdentityHashMap<PilotErrors, TargetCorrection> corrections = new IdentityHashMap<>();

  /**
   * @param variability what trial currents are to reproduce; empty if the network gets none
   * @param stimulationWeights empty unless the design begins with them
   */
  public SharedSteps(
      Draft draft, FitDesign design, Optional<RecordedVariability> variability, Optional<StimulationWeights> stimulationWeights) {
    this.draft = draft;
    this.design = design;
    this.variability = variability;
    regression = new Lazy<>(() -> new RegressionStart(draft.network(), draft.controlRates(), draft.afterMs()));
    this.stimulationWeights = stimulationWeights;
  }

  public Draft draft() {
    return draft;
  }

  public FitDesign design() {
    return design;
  }

  Optional<RecordedVariability> variability() {
    return variability;
  }

  /** Sets the recurrent weights to the couplings that are kept, with the {@link StimulationWeights}. */
  public Step recurrentWeights() {
    return (network, feedback) -> stimulationWeights.map(weights -> weights.keepSigns(network)).orElse(network)
        .withPlasticSynapses(recurrentSynapses(feedback));
  }

  private SynapseTable recurrentSynapses(Step.Feedback feedback) {
    SynapseTable couplings = feedback.removal().applyTo(draft.network().model().plasticSynapses());
    List<PilotErrors> ofFrozenRuns = hasFrozenPilots() ? feedback.errors() : List.of();
    return stimulationWeights.map(weights -> weights.addTo(couplings, ofFrozenRuns)).orElse(couplings);
  }

  private boolean hasFrozenPilots() {
    return design.pilot().loopsPerTask() == 0;
  }

  /** Adds {@link TonicWeights}. A network with trial currents gets them after these. */
  public Step tonicWeights() {
    return (network, _) -> variability.isEmpty() ? TonicWeights.addTo(network, draft.controlRates()) : network;
  }

  /** Applies the {@link TargetCorrection} of each pilot run so far. Only the first one corrects the effects of trained stimulations. */
  public Step correctedTargets() {
    return correctedTargets(1);
  }

  /** The same if this number of pilot runs correct these effects. */
  public Step correctedTargets(int effectRuns) {
    return (network, feedback) -> {
      Experiment corrected = network;
      for (int run = 0; run < feedback.errors().size(); run++) {
        Step.Feedback before = new Step.Feedback(feedback.removal(), feedback.errors().subList(0, run));
        boolean ofEffects = run < effectRuns;
        corrected =
            corrections.computeIfAbsent(feedback.errors().get(run), errors -> correction(errors, before, ofEffects)).applyTo(corrected);
      }
      return corrected;
    };
  }

  private TargetCorrection correction(PilotErrors errors, Step.Feedback before, boolean ofEffects) {
    return hasFrozenPilots()
        ? TargetCorrection.ofFrozen(draft, errors, recurrentSynapses(before))
        : TargetCorrection.of(draft, errors, ofEffects);
  }

  /** Adds the currents of a {@link VariabilityFit}, which lowers the targets. */
  public Step trialCurrents() {
    return (network, feedback) -> {
      if (variability.isEmpty()) {
        return network;
      }
      SynapseTable plastic = network.model().plasticSynapses();
      VariabilityFit fit = new VariabilityFit(variability.get(), draft.cells(), plastic, design.retainedFraction());
      feedback.errors().forEach(errors -> errors.variability().ifPresent(fit::correct));
      return fit.addTo(network);
    };
  }

  /** Adds the {@link #trialCurrents}, and then the tonic weights for the lowered targets. */
  public Step trialCurrentsAndTonicWeights() {
    return (network, feedback) -> variability.isEmpty()
        ? network
        : TonicWeights.addTo(trialCurrents().apply(network, feedback), draft.controlRates());
  }

  /** Sets the input weights by a {@link RegressionStart}. */
  public Step inputRegression() {
    return (network, _) -> design.start().regression() ? regression.get().addTo(network, design.penalties().input()) : network;
  }
}
