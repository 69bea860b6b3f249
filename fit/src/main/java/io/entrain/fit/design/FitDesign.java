package io.entrain.fit.design;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.entrain.fit.coupling.CouplingWeights;
import io.entrain.training.TrainOptions;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * The decisions for one fit. Its method makes its own {@link Choices}, the pure function {@link #of} derives the others, the plan of the
 * fit stores them, and the steps only follow them.
 *
 * @param inputs the name of the method
 * @param testTrials limits the trials of each condition that are simulated for the score
 * @param weakResponseFactor multiplies their number if the responses are weak; see {@code ScoringTrials}
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record FitDesign(
    String inputs, Start start, Penalties penalties, Pilot pilot, Training training, TrialBudget testTrials, int weakResponseFactor) {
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
   * The penalties of recursive least squares, as factors that their settings explain.
   *
   * @param recurrent gives {@code penlambda} in a generated parameter file
   * @param input multiplies {@code penlamFF}
   * @param fluctuation opposes changes of the couplings
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Penalties(double recurrent, double input, double fluctuation) {
    /** The usual penalties, with this one on the recurrent weights. */
    public static Penalties of(DesignSetting recurrent, DesignOverrides settings) {
      return new Penalties(settings.number(recurrent), 1, settings.number(CommonSettings.FLUCTUATION_PENALTY));
    }
  }

  /** How the targets are corrected for the errors of pilot runs. */
  public enum Correction {
    /** The network stays as it is initialised, without tonic weights and trial currents, because it has static synapses. */
    NOT_POSSIBLE,
    /** The network gets its initial weights and trial currents, but no pilot run. */
    SKIPPED,
    /** Pilot runs are repeated while the error is large and falls. */
    ITERATED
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

  /** What a method decides for a network. The components are those of {@link Start} and {@link Training}. */
  public record Choices(boolean inputsCarryResponses, boolean regression, Penalties penalties, int loopsPerTask, boolean toLastLoop) {
    /** The choices for a network whose recurrent weights learn the responses by training alone. */
    public static Choices ofTraining(DesignOverrides settings) {
      Penalties penalties = Penalties.of(CommonSettings.RECURRENT_PENALTY, settings);
      return new Choices(false, false, penalties, settings.count(CommonSettings.LOOPS), false);
    }
  }

  /** Completes the choices of a method. {@code loopsPerTask}: the limit of the user, if there is one. */
  public static FitDesign of(String inputs, Choices choices, NetworkTraits network, OptionalInt loopsPerTask, DesignOverrides settings) {
    boolean regression = choices.regression;
    boolean stimulations =
        settings.isOn(CommonSettings.STIMULATION_WEIGHTS) && (network.coupled() || regression) && network.learnsStimulations();
    CouplingWeights.MaxLoopGain maxLoopGain = new CouplingWeights.MaxLoopGain(
        settings.number(CommonSettings.MAX_LOOP_GAIN), settings.number(CommonSettings.MAX_LOOP_GAIN_AT_HIGH_RATES));
    Start start = new Start(network.coupled(), maxLoopGain, choices.inputsCarryResponses, regression, stimulations);
    Training training = new Training(loopsPerTask.orElse(choices.loopsPerTask), choices.loopsPerTask, choices.toLastLoop);
    TrialBudget pilotTrials = new TrialBudget(
        settings.count(CommonSettings.MIN_PILOT_TRIALS), settings.count(CommonSettings.MAX_PILOT_TRIALS),
        network.balanced() ? 0 : settings.number(CommonSettings.PILOT_NEURON_SECONDS));
    Pilot pilot = new Pilot(correction(network, settings), pilotLoops(network, regression, training, settings), pilotTrials);
    TrialBudget testTrials = new TrialBudget(
        settings.count(CommonSettings.MIN_TEST_TRIALS), settings.count(CommonSettings.MAX_TEST_TRIALS),
        settings.number(CommonSettings.TEST_NEURON_SECONDS));
    return new FitDesign(
        inputs, start, choices.penalties, pilot, training, testTrials, settings.count(CommonSettings.WEAK_RESPONSE_FACTOR));
  }

  private static Correction correction(NetworkTraits network, DesignOverrides settings) {
    if (network.balanced()) {
      return Correction.NOT_POSSIBLE;
    }
    return settings.isOn(CommonSettings.CALIBRATION) ? Correction.ITERATED : Correction.SKIPPED;
  }

  private static int pilotLoops(NetworkTraits network, boolean regression, Training training, DesignOverrides settings) {
    if (regression && network.coupled() && settings.isOn(CommonSettings.FROZEN_PILOTS)) {
      return 0;
    }
    if (training.toLastLoop) {
      return training.plannedLoopsPerTask;
    }
    int limit = settings.count(CommonSettings.PILOT_LOOPS);
    return Math.min(limit, Math.min(training.plannedLoopsPerTask, training.defaultLoopsPerTask));
  }

  /** The same design with another training. */
  public FitDesign with(Training other) {
    return new FitDesign(inputs, start, penalties, pilot, other, testTrials, weakResponseFactor);
  }

  /** The same design for a network that has no pilot runs, and is trained for this number of loops of each task. */
  public FitDesign withoutPilotRuns(int loopsPerTask) {
    return new FitDesign(
        inputs, start, penalties, new Pilot(Correction.SKIPPED, 0, pilot.trials), new Training(loopsPerTask, loopsPerTask, true),
        testTrials,
        1);
  }

  /** The same design for a network whose couplings are all 0, so that it keeps only the weights from stimulated neurons. */
  public FitDesign withoutCouplings() {
    Start uncoupled = new Start(false, start.maxLoopGain, start.inputsCarryResponses, start.regression, start.stimulations);
    return new FitDesign(inputs, uncoupled, penalties, pilot, training, testTrials, weakResponseFactor);
  }

  /** Whether training keeps the initial weights from stimulated neurons, although there are no couplings. */
  public boolean keepsOnlyStimulationWeights() {
    return !start.couplings && start.stimulations && training.toLastLoop;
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
