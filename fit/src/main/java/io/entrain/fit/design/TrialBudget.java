package io.entrain.fit.design;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;

/**
 * The limits on a number of simulated trials.
 *
 * @param neuronSeconds limits the time and the memory for more than the minimum: neurons times the duration of all trials, for one session
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record TrialBudget(int min, int max, double neuronSeconds) {
  /** The budget grows with the number of sessions up to this one. Memory sets this bound. */
  private static final int MAX_SESSIONS = 12;

  public TrialBudget {
    min = Math.min(min, max);
  }

  /** The budget for a recording with this number of sessions. */
  public double neuronSecondsFor(int sessions) {
    return Math.min(sessions, MAX_SESSIONS) * neuronSeconds;
  }

  /** The number of trials, from the one that is precise enough and the one that the budget allows. */
  public int trials(double wanted, double affordable) {
    return Math.clamp(Math.round(Math.min(wanted, affordable)), min, max);
  }
}
