package io.entrain.fit.design;

import java.util.List;

/** The settings that do not belong to a single method. */
public final class CommonSettings {
  /** Whether pilot runs correct the targets and the trial currents, and validate the couplings. */
  public static final DesignSetting CALIBRATION = DesignSetting.on("calibration");
  /** Whether pilot runs simulate the initial weights without training, if these are couplings and a regression. */
  public static final DesignSetting FROZEN_PILOTS = DesignSetting.on("frozen_pilots");
  /** Whether the weights from stimulated neurons are corrected, so that learned stimulations have their recorded effects. */
  public static final DesignSetting STIMULATION_WEIGHTS = DesignSetting.on("stimulation_weights");
  /** The number of training loops of each task. */
  public static final DesignSetting LOOPS = DesignSetting.count("loops", 50);
  /** The number of loops of each task in a pilot run that is shorter than the training. */
  public static final DesignSetting PILOT_LOOPS = DesignSetting.count("pilot_loops", 20);
  /** The ridge penalty on recurrent weights, as a multiple of the mean of r'r, where r are the spike traces of a neuron's inputs. */
  public static final DesignSetting RECURRENT_PENALTY = DesignSetting.number("recurrent_penalty", 2);
  /** S of {@code CouplingStart} if the recurrent weights must learn the responses. With 10, strong shared fluctuations overshoot. */
  public static final DesignSetting FLUCTUATION_PENALTY = DesignSetting.number("fluctuation_penalty", 5);
  /** Loops amplify errors by 1 / (1 - gain). Slow fluctuations that recorded neurons share look like a loop with a gain of about 1. */
  public static final DesignSetting MAX_LOOP_GAIN = DesignSetting.number("max_loop_gain", 0.6);
  /** The slope of a cell grows with its rate. A loop whose gain then exceeds 1 runs away in some trials. */
  public static final DesignSetting MAX_LOOP_GAIN_AT_HIGH_RATES = DesignSetting.number("max_loop_gain_at_high_rates", 1);
  /** The least number of trials after a pilot run, of all tasks together. */
  public static final DesignSetting MIN_PILOT_TRIALS = DesignSetting.count("min_pilot_trials", 100);
  /** The largest number of trials after a pilot run, unless there are many tasks. It takes precedence over the minimum. */
  public static final DesignSetting MAX_PILOT_TRIALS = DesignSetting.count("max_pilot_trials", 1200);
  /** The budget for the trials after a pilot run; see {@link TrialBudget}. */
  public static final DesignSetting PILOT_NEURON_SECONDS = DesignSetting.number("pilot_neuron_seconds", 1e6);
  /** Consecutive sessions are calibrated together until they have this number of neurons. With fewer, trials are mostly overhead. */
  public static final DesignSetting MIN_SUBNETWORK_NEURONS = DesignSetting.count("min_subnetwork_neurons", 300);
  /** From this number of recorded neurons on, a cluster trains a network on several nodes, so it gets a longer synaptic delay. */
  public static final DesignSetting LONG_DELAY_NEURONS = DesignSetting.count("long_delay_neurons", 4000);
  /** Weak responses are scored with this many times as many trials, and this many times the limits on them. */
  public static final DesignSetting WEAK_RESPONSE_FACTOR = DesignSetting.count("weak_response_factor", 3);
  /** The least number of trials of each condition that are simulated for the score. */
  public static final DesignSetting MIN_TEST_TRIALS = DesignSetting.count("min_test_trials", 50);
  /** The largest number of trials of each condition that are simulated for the score. It takes precedence over the minimum. */
  public static final DesignSetting MAX_TEST_TRIALS = DesignSetting.count("max_test_trials", 400);
  /** The budget for the trials of the score. */
  public static final DesignSetting TEST_NEURON_SECONDS = DesignSetting.number("test_neuron_seconds", 250_000);

  public static final List<DesignSetting> ALL = List.of(
      CALIBRATION, FROZEN_PILOTS, STIMULATION_WEIGHTS, LOOPS, PILOT_LOOPS,
      RECURRENT_PENALTY, FLUCTUATION_PENALTY, MAX_LOOP_GAIN, MAX_LOOP_GAIN_AT_HIGH_RATES, MIN_PILOT_TRIALS, MAX_PILOT_TRIALS,
      PILOT_NEURON_SECONDS, WEAK_RESPONSE_FACTOR, MIN_TEST_TRIALS, MAX_TEST_TRIALS, TEST_NEURON_SECONDS, MIN_SUBNETWORK_NEURONS,
      LONG_DELAY_NEURONS);

  private CommonSettings() {}
}
