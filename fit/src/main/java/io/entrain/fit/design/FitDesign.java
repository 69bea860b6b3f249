package io.entrain.fit.design;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.entrain.coupling.CouplingWeights;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.recording.Stimulation;
import io.entrain.training.TrainOptions;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * The method by which one network is fitted. The pure function {@link #of} makes all decisions, the plan of the fit stores them, and the
 * steps of the fit only follow them.
 *
 * @param testTrials limits the trials of each condition that are simulated for the score
 * @param weakResponseFactor multiplies their number if the responses are weak; see {@link ScoringTrials}
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record FitDesign(
    Inputs inputs, Start start, Penalties penalties, Pilot pilot, Training training, TrialBudget testTrials, int weakResponseFactor) {
  /** The normal equations of the regression are dense, and solved in one process. With this number of inputs, they take 256 MB. */
  private static final int MAX_REGRESSION_INPUTS = 4000;

  /**
   * The initial weights.
   *
   * @param couplings whether the recurrent weights begin with the couplings of the recording
   * @param maxLoopGain couplings in feedback loops are weakened to this gain
   * @param inputsCarryResponses whether the inputs can provide the mean responses. A network with couplings then needs no other recurrent
   *     synapses, and keeps the mean current from each area
   * @param regression whether the input weights begin with a ridge regression of the target currents
   * @param stimulations whether the weights from stimulated neurons are corrected for the recorded effects
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Start(
      boolean couplings, CouplingWeights.MaxLoopGain maxLoopGain, boolean inputsCarryResponses, boolean regression, boolean stimulations) {}

  /**
   * The penalties of recursive least squares, as factors that {@link DesignSetting} explains.
   *
   * @param recurrent gives {@code penlambda} in a generated parameter file
   * @param input multiplies {@code penlamFF}
   * @param fluctuation opposes changes of the couplings
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Penalties(double recurrent, double input, double fluctuation) {}

  /** How the targets are corrected for the errors of pilot runs. */
  public enum Correction {
    /** The network stays as it is initialised, without tonic weights and trial currents, because it has static synapses. */
    NOT_POSSIBLE,
    /** The network gets its initial weights and trial currents, but no pilot run. */
    SKIPPED,
    /** Pilot runs are repeated while the error is large and falls. */
    ITERATED,
    /** A recording in a balanced network has two pilot runs, of which the second corrects only the mean rates. */
    TWO_ROUNDS
  }

  /**
   * The pilot runs of the calibration.
   *
   * @param loopsPerTask 0 if the weights are frozen
   * @param trials limits the trials after each run, of all tasks together
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Pilot(Correction correction, int loopsPerTask, TrialBudget trials) {}

  /**
   * The training.
   *
   * @param plannedLoopsPerTask the number of loops for which penalties and pilot runs are made
   * @param defaultLoopsPerTask the number of loops if the user sets no limit, as when a short fit is continued
   * @param toLastLoop whether the training must not stop early. Validation would count the fluctuations that couplings cause as errors,
   *     and a network with pulses is calibrated for its last loop
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Training(int plannedLoopsPerTask, int defaultLoopsPerTask, boolean toLastLoop) {}

  /** Decides the design for a network that is trained for the default number of loops. */
  public static FitDesign of(NetworkTraits network, DesignOverrides settings) {
    return of(network, OptionalInt.empty(), settings);
  }

  /** Decides the design for a network. {@code loopsPerTask}: the limit of the user, if there is one. */
  public static FitDesign of(NetworkTraits network, OptionalInt loopsPerTask, DesignOverrides settings) {
    boolean regression = settings.isOn(DesignSetting.REGRESSION) && network.toldTheTask() && !network.balanced() && !network.bounded()
        && network.feedForward() <= MAX_REGRESSION_INPUTS;
    boolean stimulations = settings.isOn(DesignSetting.STIMULATION_WEIGHTS) && (network.coupled() || regression)
        && network.stimulations().stream().anyMatch(Stimulation::learned);
    CouplingWeights.MaxLoopGain maxLoopGain = new CouplingWeights.MaxLoopGain(
        settings.number(DesignSetting.MAX_LOOP_GAIN), settings.number(DesignSetting.MAX_LOOP_GAIN_AT_HIGH_RATES));
    Start start = new Start(network.coupled(), maxLoopGain, network.toldTheTask(), regression, stimulations);
    Penalties penalties = new Penalties(
        recurrentPenalty(network, settings), regression && network.coupled() ? settings.number(DesignSetting.COUPLED_INPUT_PENALTY) : 1,
        settings.number(network.toldTheTask() ? DesignSetting.TILED_FLUCTUATION_PENALTY : DesignSetting.FLUCTUATION_PENALTY));
    int loops = settings.count(defaultLoops(network, regression));
    boolean toLastLoop = network.inputs() == Inputs.PULSES || (network.coupled() && network.toldTheTask());
    Training training = new Training(loopsPerTask.orElse(loops), loops, toLastLoop);
    TrialBudget pilotTrials = new TrialBudget(
        settings.count(DesignSetting.MIN_PILOT_TRIALS), settings.count(DesignSetting.MAX_PILOT_TRIALS),
        network.balanced() ? 0 : settings.number(DesignSetting.PILOT_NEURON_SECONDS));
    Pilot pilot = new Pilot(correction(network, settings), pilotLoops(network, regression, training, settings), pilotTrials);
    TrialBudget testTrials = new TrialBudget(
        settings.count(DesignSetting.MIN_TEST_TRIALS), settings.count(DesignSetting.MAX_TEST_TRIALS),
        settings.number(DesignSetting.TEST_NEURON_SECONDS));
    return new FitDesign(
        network.inputs(), start, penalties, pilot, training, testTrials, settings.count(DesignSetting.WEAK_RESPONSE_FACTOR));
  }

  private static DesignSetting defaultLoops(NetworkTraits network, boolean regression) {
    if (network.inputs() == Inputs.PULSES) {
      return DesignSetting.PULSE_LOOPS;
    }
    // The regression knows nothing of stimulations, so training has to learn them from the beginning.
    return regression && !network.trainsStimulations() ? DesignSetting.LOOPS_AFTER_REGRESSION : DesignSetting.LOOPS;
  }

  /**
   * A shorter training gets a smaller penalty, so that it changes the couplings as much. The penalty is chosen before the other parameters,
   * so it assumes a regression even if they turn out to prevent one.
   */
  private static double recurrentPenalty(NetworkTraits network, DesignOverrides settings) {
    if (network.inputs() == Inputs.TILED && network.coupled()) {
      double loops = settings.count(settings.isOn(DesignSetting.REGRESSION) ? DesignSetting.LOOPS_AFTER_REGRESSION : DesignSetting.LOOPS);
      return loops / settings.count(DesignSetting.LOOPS) * settings.number(DesignSetting.COUPLED_PENALTY);
    }
    if (network.inputs() == Inputs.PULSES) {
      return settings.number(DesignSetting.PULSE_PENALTY);
    }
    boolean bridgesCues = network.inputs() == Inputs.CUES && !network.coupled();
    return settings.number(bridgesCues ? DesignSetting.CUE_PENALTY : DesignSetting.RECURRENT_PENALTY);
  }

  private static Correction correction(NetworkTraits network, DesignOverrides settings) {
    if (network.balanced()) {
      return network.embedded() ? Correction.TWO_ROUNDS : Correction.NOT_POSSIBLE;
    }
    return settings.isOn(DesignSetting.CALIBRATION) ? Correction.ITERATED : Correction.SKIPPED;
  }

  private static int pilotLoops(NetworkTraits network, boolean regression, Training training, DesignOverrides settings) {
    if (regression && network.coupled() && settings.isOn(DesignSetting.FROZEN_PILOTS)) {
      return 0;
    }
    if (training.toLastLoop) {
      return training.plannedLoopsPerTask;
    }
    DesignSetting limit = DesignSetting.PILOT_LOOPS;
    if (network.balanced()) {
      limit = DesignSetting.BALANCED_PILOT_LOOPS;
    } else if (regression && network.stimulations().isEmpty()) {
      limit = DesignSetting.PILOT_LOOPS_AFTER_REGRESSION;
    }
    return Math.min(training.plannedLoopsPerTask, settings.count(limit));
  }

  /** The design for a network that was prepared for another default number of loops, as by an earlier release. */
  public FitDesign withPlannedLoopsAsDefault() {
    int loops = training.plannedLoopsPerTask;
    return new FitDesign(
        inputs, start, penalties, pilot, new Training(loops, loops, training.toLastLoop), testTrials, weakResponseFactor);
  }

  /** Whether the parameters of the network allow pilot runs and trial currents. */
  public boolean allowsCalibration() {
    return pilot.correction != Correction.NOT_POSSIBLE;
  }

  /** The last loop of a pilot run of this number of tasks. */
  public int lastPilotLoop(int tasks) {
    return training.toLastLoop ? new TrainingSchedule(tasks, pilot.loopsPerTask).lastLoop() : pilot.loopsPerTask * tasks;
  }

  /** The options for the training of this number of tasks. {@code maxLoops}: the present limit of the user; null: none. */
  public TrainOptions trainOptions(int tasks, @Nullable Integer maxLoops) {
    return new TrainingSchedule(tasks, training.defaultLoopsPerTask).options(maxLoops, training.toLastLoop);
  }

  /** The fraction of the initial recurrent weights that training is expected to leave. */
  public double retainedFraction() {
    return start.inputsCarryResponses ? 1 : penalties.fluctuation / (penalties.fluctuation + 1);
  }
}
