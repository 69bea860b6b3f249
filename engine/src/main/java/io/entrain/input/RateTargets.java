package io.entrain.input;

import io.entrain.config.ConfigException;

/**
 * Targets from firing rates: the mean input at which the neuron fires at the rate, minus the constant external input if requested.
 * The learning rule compares the target with the synaptic current alone.
 *
 * @param rates rates in Hz, NaN for neurons without target
 * @param transfers transfer function of each neuron
 * @param subtracted value to subtract from the mean input of each neuron
 * @param origin files that contain the rates, for messages
 */
public record RateTargets(TargetCurrents rates, TransferFunction[] transfers, double[] subtracted, String origin)
    implements TargetCurrents {
  /** The targets of the same rates with other transfer functions. */
  public RateTargets with(TransferFunction[] others) {
    return new RateTargets(rates, others, subtracted, origin);
  }

  @Override
  public void draw(int task, int neuron, double[] rows) {
    rates.draw(task, neuron, rows);
    for (int row = 0; row < rows.length; row++) {
      if (!Double.isNaN(rows[row])) {
        rows[row] = meanInput(task, neuron, row, rows[row]) - subtracted[neuron];
      }
    }
  }

  private double meanInput(int task, int neuron, int row, double rateHz) {
    try {
      return transfers[neuron].meanInput(rateHz);
    } catch (ConfigException e) {
      String place = "%s: the rate of neuron %d in condition %d, row %d: ".formatted(origin, neuron + 1, task + 1, row + 1);
      throw new ConfigException(place + e.getMessage(), e);
    }
  }
}
