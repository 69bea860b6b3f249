package io.entrain.cell;

import io.entrain.config.ConfigException;
import io.entrain.network.NeuronRange;
import java.util.function.DoubleUnaryOperator;
import java.util.function.IntUnaryOperator;

/**
 * Refuses cells that the time step cannot follow, from the constants of each neuron. A step multiplies a deviation of a variable by its
 * slope, 1 - dt / tau. The variable overshoots if this is negative, and is unstable below -1. A refusal is a {@link ConfigException}.
 */
public final class CellCheck {
  /** A time constant may equal dt, although its slope has a rounding error. */
  static final double MIN_SLOPE = -1e-4;

  private static final double MIN_STABLE_SLOPE = -1;
  private static final double SHIFT = 1e-6;
  private static final double MIN_SIZE = 1e-3;

  private final NeuronConstants constants;
  private final CellFaults faults;

  public CellCheck(NeuronConstants constants) {
    this.constants = constants;
    faults = new CellFaults(constants, 0, IntUnaryOperator.identity());
  }

  /** The rules for a new network whose trials have so many steps: no variable overshoots, and each reset ends its spike. */
  public void requireAccurate(int steps) {
    requireSlopes(new NeuronRange(0, constants.neurons()), MIN_SLOPE);
    if (constants.cell() instanceof EquationModel equations) {
      LinearisedEquations.check(equations, constants.neurons(), steps, faults);
    } else if (constants.cell() instanceof GlifModel glif) {
      requireResets(glif);
    }
  }

  /** The rule for each simulation, also of a network that was made by other rules. Equations are checked while they run. */
  public void requireStable(NeuronRange range) {
    requireSlopes(range, MIN_STABLE_SLOPE);
  }

  /** Checks the potential of a glif cell after a reset, or else one of its after-spike currents, for a device that has computed them. */
  public void requireBounded(int neuron, int step, boolean potential, double value) {
    faults.checkReset(neuron, step, potential, value);
  }

  /** The usual magnitude of the initial potentials of a neuron, with which a device compares its potential. */
  public double initialSize(int neuron) {
    return faults.initialSize(neuron);
  }

  /** The refusal of a variable that a device has found to be NaN or too large. */
  public ConfigException diverged(int neuron, int step, String name, double value) {
    return Double.isNaN(value) ? faults.notANumber(neuron, step, name) : faults.diverged(neuron, step, name, value);
  }

  /** The refusal of a threshold that a device has found to be NaN. */
  public ConfigException undefinedThreshold(int neuron, int step) {
    return faults.undefinedThreshold(neuron, step);
  }

  /** The refusal of a variable whose steps overshoot with a slope that a device has measured. */
  public ConfigException tooFast(int neuron, int step, String name, double slope) {
    return faults.tooFast(neuron, step, name, slope);
  }

  private void requireSlopes(NeuronRange range, double min) {
    for (int neuron = range.from(); neuron < range.to(); neuron++) {
      if (constants.cell() instanceof ScalarCellModel plugin) {
        requireSlope(neuron, "v", PluginProbe.of(plugin, neuron).slope(), min);
      } else if (constants.cell() instanceof GlifModel glif) {
        requireRates(glif, neuron, min);
      }
    }
  }

  /** The rules for parameters do not see values in files. */
  private void requireRates(GlifModel glif, int neuron, double min) {
    double membrane = glif.membrane().inverseCapacitance()[neuron] * glif.membrane().inverseResistance()[neuron];
    requireSlope(neuron, "v (C_mem times R_mem)", 1 - constants.synapses().dtMs() * membrane, min);
    glif.spikeAdaptation().ifPresent(spikes -> requireDecay(neuron, "b_s", spikes.rate()[neuron], min));
    glif.voltageAdaptation().ifPresent(voltage -> requireDecay(neuron, "b_v", voltage.rate()[neuron], min));
  }

  private void requireDecay(int neuron, String key, double rate, double min) {
    if (rate < 0) {
      throw new ConfigException("%s of neuron %d = %s/ms: must not be negative".formatted(key, neuron + 1, CellFaults.rounded(rate)));
    }
    requireSlope(neuron, "the threshold (1/" + key + ")", 1 - constants.synapses().dtMs() * rate, min);
  }

  private void requireSlope(int neuron, String name, double slope, double min) {
    if (slope < min) {
      throw faults.tooFast(neuron, 0, name, slope);
    }
  }

  /** Such a cell has no currents that end an action potential, so it would fire in every step. */
  private void requireResets(GlifModel glif) {
    for (int neuron = 0; neuron < constants.neurons(); neuron++) {
      double threshold = glif.threshold()[neuron];
      double potential = glif.reset().offset()[neuron] + glif.reset().factor()[neuron] * threshold;
      double raised = threshold + (glif.spikeAdaptation().isPresent() ? glif.spikeAdaptation().get().jump()[neuron] : 0);
      if (potential >= raised) {
        String rule = glif.spikeAdaptation().isPresent()
            ? "E_l + f_v*thresh - delta_v = %s: must be below thresh + delta_thresh_s = %s"
            : "vre = %s: must be below thresh = %s";
        throw new ConfigException(
            "cell_model: neuron %d is reset to ".formatted(neuron + 1)
                + rule.formatted(CellFaults.rounded(potential), CellFaults.rounded(raised)));
      }
    }
  }

  /** The derivative of a step at x: the larger one of both sides, so that a jump does not count as an overshoot. */
  static double slope(DoubleUnaryOperator step, double x) {
    double next = step.applyAsDouble(x);
    double shift = SHIFT * Math.max(MIN_SIZE, Math.max(Math.abs(x), Math.abs(next)));
    return Math.max(step.applyAsDouble(x + shift) - next, next - step.applyAsDouble(x - shift)) / shift;
  }
}
