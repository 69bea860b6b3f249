package io.entrain.cell;

import io.entrain.config.ConfigException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.function.IntUnaryOperator;

/** Decides whether the state of a cell has diverged, for all models, and words the refusals. Neurons count from the first of a range. */
final class CellFaults {
  /** A potential diverges if it still grows beyond so many times its threshold, its initial values and its input. */
  static final double MAX_POTENTIAL = 1e4;

  /** The limit of all variables, in both precisions, for an input of at most 1. */
  static final double MAX_VALUE = 1e15;

  private final CellModel model;
  private final double dtMs;
  private final int first;
  private final IntUnaryOperator inNetwork;

  /** {@code inNetwork}: for a neuron of {@code constants}, the one that users know. */
  CellFaults(NeuronConstants constants, int first, IntUnaryOperator inNetwork) {
    model = constants.cell();
    dtMs = constants.synapses().dtMs();
    this.first = first;
    this.inNetwork = inNetwork;
  }

  /** Checks the potential after a step. After a reset, which may set it to any value, it is checked like other variables. */
  void checkPotential(int i, int step, double before, double after, double input) {
    double size = Math.abs(after);
    if (size <= MAX_POTENTIAL) {
      return;
    }
    checkVariable(i, step, "v", after, input);
    if (size > Math.abs(before) && size > MAX_POTENTIAL * Math.max(initialSize(i), Math.abs(input))) {
      throw diverged(i, step, "v", after);
    }
  }

  /** The usual magnitude of the initial potentials of a neuron. */
  double initialSize(int i) {
    return Math.max(Math.abs(model.initialPotential(first + i, 0)), Math.abs(model.initialPotential(first + i, 1)));
  }

  /** Checks the potential of a glif cell after a reset, or else one of its after-spike currents. */
  void checkReset(int i, int step, boolean potential, double value) {
    checkVariable(i, step, potential ? "v" : "an after-spike current", value, 0);
  }

  void checkVariable(int i, int step, String name, double value, double input) {
    if (Double.isNaN(value)) {
      throw notANumber(i, step, name);
    }
    if (Double.isInfinite(value) || Math.abs(value) > MAX_VALUE * Math.max(1, Math.abs(input))) {
      throw diverged(i, step, name, value);
    }
  }

  ConfigException notANumber(int i, int step, String name) {
    return new ConfigException(
        ("cell_model: the state of neuron %d is not a number: %s is NaN %s; its equations diverge at this dt, or use a function outside of "
            + "its domain").formatted(number(i), name, at(step)));
  }

  ConfigException undefinedThreshold(int i, int step) {
    return notANumber(i, step, "a side of the threshold");
  }

  ConfigException diverged(int i, int step, String name, double value) {
    return new ConfigException(
        "cell_model: the state of neuron %d diverges: %s runs towards %s infinity %s; check the signs and the reset, or choose a smaller dt"
            .formatted(number(i), name, value > 0 ? "plus" : "minus", at(step)));
  }

  /**
   * The refusal of a variable that overshoots in each step.
   *
   * @param slope the derivative of its value after a step by that before, which is 1 - dt / tau
   * @param step 0: before the trial
   */
  ConfigException tooFast(int i, int step, String name, double slope) {
    return new ConfigException(
        "cell_model: the time constant of %s in neuron %d is %s ms%s: must be at least dt = %s ms; choose a smaller dt"
            .formatted(name, number(i), rounded(dtMs / (1 - slope)), step == 0 ? "" : " " + at(step), rounded(dtMs)));
  }

  /** The refusal of an oscillation that grows only because of the steps. {@code angle}: the advance of its phase in a step. */
  ConfigException amplified(int i, double angle) {
    return new ConfigException(
        "cell_model: the state of neuron %d oscillates with a period of %s ms, which steps of dt = %s ms amplify; choose a smaller dt"
            .formatted(number(i), rounded(2 * Math.PI * dtMs / angle), rounded(dtMs)));
  }

  private int number(int i) {
    return inNetwork.applyAsInt(first + i) + 1;
  }

  private String at(int step) {
    return "after " + rounded(step * dtMs) + " ms of a trial";
  }

  static String rounded(double value) {
    return BigDecimal.valueOf(value).round(new MathContext(4)).stripTrailingZeros().toPlainString();
  }
}
