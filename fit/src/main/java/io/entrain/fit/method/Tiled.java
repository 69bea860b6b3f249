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
import io.entrain.fit.network.EventInputs;
import io.entrain.fit.network.NetworkRequest;
import io.entrain.fit.network.RecurrentParameters;
import io.entrain.fit.rates.RatesToLearn;
import io.entrain.training.TrialBatch;
import io.entrain.training.metrics.RecordedUnits;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The default method. Input neurons fire in sequence throughout the trial, and a ridge regression lets them carry the mean responses. The
 * recurrent weights are then free to keep the couplings of single trials.
 *
 * @param signalsCondition false if the inputs come from a file or a plugin, of which nothing is known
 */
record Tiled(boolean signalsCondition) implements FitMethod {
  /** Whether the weights from tiled inputs begin with a ridge regression. */
  private static final DesignSetting REGRESSION = DesignSetting.on("regression");
  /**
   * The number of training loops of each task after a regression, which leaves little to learn. These are the fewest whose trials form
   * complete antithetic pairs.
   */
  private static final DesignSetting LOOPS_AFTER_REGRESSION = DesignSetting.count("loops_after_regression", 2 * TrialBatch.PAIR_DISTANCE);
  /** The same if the initial weights reproduce a stimulation. */
  private static final DesignSetting LOOPS_WITH_STIMULATIONS = DesignSetting.count("loops_with_stimulations", 20);
  /**
   * The ridge penalty for {@link CommonSettings#LOOPS} loops if the weights begin with couplings, and tiled inputs can carry the mean
   * responses. With the usual one, training would weaken the couplings along these responses, where they amplify perturbations most.
   */
  private static final DesignSetting COUPLED_PENALTY = DesignSetting.number("coupled_penalty", 1000);
  /**
   * The factor of {@code penlamFF} after a regression in a network with couplings. These make the currents of single trials so noisy that
   * training would spoil the time course of the regression, and the mean rates that the pilot runs have calibrated.
   */
  private static final DesignSetting COUPLED_INPUT_PENALTY = DesignSetting.number("coupled_input_penalty", 500_000);
  /** S of {@code CouplingStart} if tiled inputs carry the responses. Training then removes at most 2 % of the couplings. */
  private static final DesignSetting TILED_FLUCTUATION_PENALTY = DesignSetting.number("tiled_fluctuation_penalty", 50);

  /** The normal equations of the regression are dense, and solved in one process. With this number of inputs, they take 256 MB. */
  private static final int MAX_REGRESSION_INPUTS = 4000;
  /** Slower synapses could not pass on a stimulation in time, however slow the other responses are. */
  private static final double MAX_STIMULATED_DECAY_MS = 40;

  @Override
  public String name() {
    return "tiled";
  }

  @Override
  public boolean recognises(ExperimentConfig config) {
    return EventInputs.respondWith(config, name());
  }

  @Override
  public List<DesignSetting> settings() {
    return List
        .of(REGRESSION, LOOPS_AFTER_REGRESSION, LOOPS_WITH_STIMULATIONS, COUPLED_PENALTY, COUPLED_INPUT_PENALTY, TILED_FLUCTUATION_PENALTY);
  }

  @Override
  public String parameters(NetworkRequest request) {
    RatesToLearn control = request.rates().undisturbed();
    double decayMs = RecurrentParameters.usualDecayMs(request);
    if (request.couplings().isEmpty()) {
      boolean stimulated = request.rates().tasks() > control.tasks();
      decayMs = requiredDecayMs(control).orElse(stimulated ? Math.min(decayMs, MAX_STIMULATED_DECAY_MS) : decayMs);
    }
    return EventInputs.addTiled(RecurrentParameters.text(request, design(request), decayMs), request, decayMs);
  }

  @Override
  public String chooseParameters(NetworkRequest request, CouplingSearch search) {
    return search.parameters(this, request, requiredDecayMs(request.rates().undisturbed())).orElseGet(() -> parameters(request));
  }

  /**
   * The decay time that the inputs need to build brief responses; empty if the couplings may choose it. Inputs and couplings share one
   * current, and slow synapses could make a brief peak only with large weights that cancel, and whose single spikes would be noise.
   */
  private static OptionalDouble requiredDecayMs(RatesToLearn control) {
    boolean brief = control.timescaleMs() < RecurrentParameters.MIN_TIMESCALE_MS;
    return brief ? OptionalDouble.of(RecurrentParameters.MIN_TIMESCALE_MS) : OptionalDouble.empty();
  }

  @Override
  public Optional<FitMethod> withSignals() {
    return Optional.of(new TiledSignals(this));
  }

  @Override
  public FitDesign.Choices choices(NetworkTraits network, DesignOverrides settings) {
    boolean regression = settings.isOn(REGRESSION) && signalsCondition && !network.balanced() && !network.bounded()
        && network.feedForward() <= MAX_REGRESSION_INPUTS;
    FitDesign.Penalties penalties = new FitDesign.Penalties(
        network.coupled() ? coupledPenalty(settings) : settings.number(CommonSettings.RECURRENT_PENALTY),
        regression && network.coupled() ? settings.number(COUPLED_INPUT_PENALTY) : 1,
        settings.number(signalsCondition ? TILED_FLUCTUATION_PENALTY : CommonSettings.FLUCTUATION_PENALTY));
    int loops = settings.count(regression ? loopsAfterRegression(network) : CommonSettings.LOOPS);
    return new FitDesign.Choices(signalsCondition, regression, penalties, loops, network.coupled() && signalsCondition);
  }

  private static DesignSetting loopsAfterRegression(NetworkTraits network) {
    if (network.trainsStimulations()) {
      return CommonSettings.LOOPS; // the regression knows nothing of stimulations, so training has to learn them from the beginning
    }
    return network.learnsStimulations() ? LOOPS_WITH_STIMULATIONS : LOOPS_AFTER_REGRESSION;
  }

  /**
   * The penalty suits {@link #LOOPS_WITH_STIMULATIONS}, also if there are fewer loops. It is chosen before the other parameters, so it
   * assumes a regression even if they turn out to prevent one.
   */
  private static double coupledPenalty(DesignOverrides settings) {
    double loops = settings.count(settings.isOn(REGRESSION) ? LOOPS_WITH_STIMULATIONS : CommonSettings.LOOPS);
    return loops / settings.count(CommonSettings.LOOPS) * settings.number(COUPLED_PENALTY);
  }

  @Override
  public Calibration calibration(SharedSteps steps, AttributeTable neurons, DesignOverrides settings) {
    List<Step> order = List.of(
        steps.recurrentWeights(), steps.tonicWeights(), steps.correctedTargets(), steps.trialCurrentsAndTonicWeights(),
        steps.inputRegression());
    return new Calibration(steps, order, steps.design().start().regression());
  }

  @Override
  public Description describe(FitDesign design, RecordedUnits units, UnaryOperator<String> parameter, boolean denoised) {
    String inputs = signalsCondition
        ? "input neurons that fired in sequence throughout the trial signalled the time and the condition"
        : "the network had custom input neurons, which its parameter file describes";
    String targets = Description.psthTargets("neuron", design, parameter, denoised);
    if (!design.start().regression()) {
      return Description.of(inputs, targets);
    }
    return new Description(
        inputs, "", targets, "input weights were initialised by ridge regression of the target currents",
        "the regression gives most of such a fit, which predicts mean responses about as well as the PSTH that it learns, not better");
  }

  /** The baseline knows no more of a trial than these inputs tell a network. */
  @Override
  public Optional<String> adviceBelowBaseline() {
    return Optional.empty();
  }

  @Override
  public boolean buildsBriefPeaks() {
    return true;
  }

  @Override
  public boolean hasTrialCurrents(@Nullable Boolean requested) {
    return !Boolean.FALSE.equals(requested);
  }
}
