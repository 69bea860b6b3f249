package io.entrain.input;

import io.entrain.config.ConfigException;

/**
 * The firing rate of a neuron against its mean input, under the noise that it has in its network, and the inverse, which converts recorded
 * rates to target currents. Immutable.
 */
public sealed interface TransferFunction permits RicciardiTransfer, SimulatedTransfer {
  /** Replaces a rate of exactly zero, which has no finite mean input, Hz. */
  double ZERO_RATE_FLOOR_HZ = 0.1;

  /** Returns the firing rate, Hz, at the mean input {@code mu}. */
  double rate(double mu);

  /**
   * Returns the mean input at which the neuron fires at {@code rateHz}. A rate of exactly 0 counts as {@link #ZERO_RATE_FLOOR_HZ}.
   *
   * @throws ConfigException if the neuron cannot have this rate
   */
  double meanInput(double rateHz);

  /** As {@link #meanInput}, to about 1e-6. It may be faster if the result is near a guess. */
  default double meanInputNear(double rateHz, double guess) {
    return meanInput(rateHz);
  }

  /**
   * The current that means as much to this neuron as a current of 1, the threshold, does to the default cell. Limits and steps that are
   * given in units of the threshold are multiplied by it.
   */
  double unit();

  /** The rate, Hz, at this number of {@link #unit}s above the input with which the neuron rests. */
  double rateAboveRest(double units);
}
