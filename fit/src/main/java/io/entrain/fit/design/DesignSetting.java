package io.entrain.fit.design;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** The constants from which a {@link FitDesign} follows. Tests and ablations replace them by {@link DesignOverrides}. */
public enum DesignSetting {
  /** Whether pilot runs correct the targets and the trial currents, and validate the couplings. */
  CALIBRATION(true),
  /** Whether pilot runs simulate the initial weights without training, if these are couplings and a regression. */
  FROZEN_PILOTS(true),

  /** Whether the weights from tiled inputs begin with a ridge regression. */
  REGRESSION(true),

  /** Whether the weights from stimulated neurons are corrected, so that learned stimulations have their recorded effects. */
  STIMULATION_WEIGHTS(true),

  /** The number of training loops of each task. */
  LOOPS(50),
  /** The number of training loops of each task after a regression. With half as many, strong couplings can run away in some trials. */
  LOOPS_AFTER_REGRESSION(20),
  /** The number of training loops of each task in a network with pulses. */
  PULSE_LOOPS(10),
  /** The number of loops of each task in a pilot run that is shorter than the training. */
  PILOT_LOOPS(20),
  /** Without couplings, the recurrent weights are free to learn what a regression has left, so a pilot run trains them briefly. */
  PILOT_LOOPS_AFTER_REGRESSION(4),

  /** The rates of a balanced network fall as long as it learns, and its inhibition takes back a part of each correction. */
  BALANCED_PILOT_LOOPS(50),

  /** The ridge penalty on recurrent weights, as a multiple of the mean of r'r, where r are the spike traces of a neuron's inputs. */
  RECURRENT_PENALTY(2.0),
  /** The ridge penalty of a network that bridges cues without couplings. It is smaller, because its recurrent weights must do more. */
  CUE_PENALTY(0.7),
  /** The ridge penalty of a network with pulses, for each row of the targets and times {@code tau_plas}, 1/ms. */
  PULSE_PENALTY(0.03),
  /**
   * The ridge penalty for {@link #LOOPS} loops if the weights begin with couplings, and tiled inputs can carry the mean responses. With the
   * usual one, training would weaken the couplings along these responses, where they amplify perturbations most.
   */
  COUPLED_PENALTY(1000.0),
  /**
   * The factor of {@code penlamFF} after a regression in a network with couplings. These make the currents of single trials so noisy that
   * training would spoil the time course of the regression, and the mean rates that the pilot runs have calibrated.
   */
  COUPLED_INPUT_PENALTY(500_000.0),
  /** S of {@link CouplingStart} if the recurrent weights must learn the responses. With 10, strong shared fluctuations overshoot. */
  FLUCTUATION_PENALTY(5.0),

  /** S of {@link CouplingStart} if tiled inputs carry the responses. Training then removes at most 2 % of the couplings. */
  TILED_FLUCTUATION_PENALTY(50.0),
  /** Loops amplify errors by 1 / (1 - gain). Slow fluctuations that recorded neurons share look like a loop with a gain of about 1. */
  MAX_LOOP_GAIN(0.6),

  /** The slope of a cell grows with its rate. A loop whose gain then exceeds 1 runs away in some trials. */
  MAX_LOOP_GAIN_AT_HIGH_RATES(1.0),

  /** The least number of trials after a pilot run, of all tasks together. */
  MIN_PILOT_TRIALS(100),
  /** The largest number of trials after a pilot run, unless there are many tasks. It takes precedence over the minimum. */
  MAX_PILOT_TRIALS(1200),
  /** The budget for the trials after a pilot run; see {@link TrialBudget}. */
  PILOT_NEURON_SECONDS(1e6),
  /** Weak responses are scored with this many times as many trials, and this many times the limits on them. */
  WEAK_RESPONSE_FACTOR(3),

  /** The least number of trials of each condition that are simulated for the score. */
  MIN_TEST_TRIALS(50),
  /** The largest number of trials of each condition that are simulated for the score. It takes precedence over the minimum. */
  MAX_TEST_TRIALS(400),
  /** The budget for the trials of the score. */
  TEST_NEURON_SECONDS(250_000.0);

  /** A Boolean, an Integer or a Double. Overrides must have the same type. */
  private final Object defaultValue;

  DesignSetting(Object defaultValue) {
    this.defaultValue = defaultValue;
  }

  String key() {
    return name().toLowerCase(Locale.ROOT);
  }

  String defaultText() {
    return defaultValue.toString();
  }

  /** Returns a value in the form of {@link #defaultText}; empty if it breaks the {@link #rule}. */
  Optional<String> normalise(String text) {
    try {
      Optional<?> value = switch (defaultValue) {
        case Boolean _ -> Optional.of(text).filter(Set.of("true", "false")::contains);
        case Integer _ -> Optional.of(Integer.parseInt(text)).filter(count -> count > 0);
        default -> Optional.of(Double.parseDouble(text)).filter(number -> number > 0 && Double.isFinite(number));
      };
      return value.map(Object::toString);
    } catch (NumberFormatException _) {
      return Optional.empty();
    }
  }

  String rule() {
    return switch (defaultValue) {
      case Boolean _ -> "must be true or false";
      case Integer _ -> "must be a whole number above 0";
      default -> "must be a number above 0";
    };
  }
}
