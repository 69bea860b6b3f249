// Template: the double-precision twin is generated from this file.
package io.entrain.cell;

import static io.entrain.config.CellEquations.ABOVE_THRESHOLD;

import io.entrain.cell.FloatEquationKernel.Instruction;
import io.entrain.config.CellEquations.State;
import java.util.Arrays;
import java.util.List;

/**
 * Refuses cells that are written as equations if a variable becomes so fast during a trial that its steps are unstable, or fire.
 *
 * <p>This is so if a time constant that depends on the state falls below half of dt; or below dt, and a step crosses the threshold only
 * because it overshoots. It is measured for one variable after the other, in every 29th step, and also at an equilibrium over which a step
 * leaps, because a derivative that saturates hides its time constant elsewhere.
 */
final class FloatStabilityCheck {
  /** The relative change of a variable from which its slope is computed. It is far above the rounding errors. */
  private static final float SHIFT = 1f / 256;

  /** Below a slope of -1, each step overshoots by more than the one before. */
  private static final float MIN_SLOPE = -1.01f;

  /** Below a slope of 0, a step overshoots. That is too fast if it crosses the threshold, which the variable itself would not reach. */
  private static final float MIN_FIRING_SLOPE = -0.01f;

  /** So many bisections find an equilibrium to a small part of the shift. */
  private static final int BISECTIONS = 16;

  private final FloatEquationState state;
  private final Instruction[] program;
  private final State[] integrated;
  private final CellFaults faults;

  /** The chunk of neurons and the variable that are being checked. */
  private int from;

  private int size;
  private State chosen;

  /** For each neuron of the chunk, the value at which the slope is measured, and that after a step from it. */
  private final float[] value;

  private final float[] next;

  /** The other end of the interval in which an equilibrium is sought; equal to the value if there is none. */
  private final float[] beyond;

  /** Positive where the step from the stored state ends above the threshold. */
  private final float[] fires;

  private final float[] shift;
  private final float[] probe;
  private final float[] slopes;
  private final float[] minSlopes;

  FloatStabilityCheck(FloatEquationState state, Instruction[] program, List<State> states, CellFaults faults) {
    this.state = state;
    this.program = program;
    this.faults = faults;
    integrated = states.stream().filter(State::integrated).toArray(State[]::new);
    chosen = states.getFirst();
    value = new float[state.kernel.variables[chosen.variable()].length];
    next = value.clone();
    beyond = value.clone();
    fires = value.clone();
    shift = value.clone();
    probe = value.clone();
    slopes = value.clone();
    minSlopes = value.clone();
  }

  /**
   * Measures how the next step answers a small change of one variable, whose time constant can depend on the state. A derivative that
   * saturates hides it, so it is also measured at an equilibrium over which the step leaps. Overwrites the kernel, but not the stored
   * state.
   *
   * @param turn chooses the variable
   */
  void requireStable(int from, int size, int step, int turn) {
    if (integrated.length == 0) {
      return;
    }
    this.from = from;
    this.size = size;
    chosen = integrated[turn % integrated.length];
    state.load(from, size);
    System.arraycopy(state.kernel.variables[chosen.variable()], 0, value, 0, size);
    System.arraycopy(stepFrom(value), 0, next, 0, size);
    System.arraycopy(state.kernel.variables[ABOVE_THRESHOLD], 0, fires, 0, size);
    for (int i = 0; i < size; i++) {
      shift[i] = SHIFT * Math.max(Math.abs(value[i]), Math.abs(next[i]));
    }
    requireSlopes(step);
    if (findLeaps()) {
      moveToEquilibria();
      requireSlopes(step);
    }
  }

  /** The variable after a step from these values, and from the stored state of the other variables. Valid until the next step. */
  private float[] stepFrom(float[] values) {
    float[] variable = state.kernel.variables[chosen.variable()];
    state.load(from, size);
    System.arraycopy(values, 0, variable, 0, size);
    FloatEquationKernel.run(program, size);
    return variable;
  }

  /** Follows a step from the values. A change in both directions must overshoot, so that a jump of the equations does not count. */
  private void requireSlopes(int step) {
    float[] above = state.kernel.variables[ABOVE_THRESHOLD];
    for (int i = 0; i < size; i++) {
      minSlopes[i] = fires[i] > 0 && above[i] == 0 ? MIN_FIRING_SLOPE : MIN_SLOPE;
    }
    Arrays.fill(slopes, 0, size, Float.NEGATIVE_INFINITY);
    if (raiseSlopes(1) < size) {
      int unstable = raiseSlopes(-1);
      if (unstable < size) {
        throw faults.tooFast(from + unstable, step, chosen.name(), slopes[unstable]);
      }
    }
  }

  /** Returns the first neuron that has been unstable in all directions so far, or the size of the chunk. */
  private int raiseSlopes(int sign) {
    for (int i = 0; i < size; i++) {
      probe[i] = value[i] + sign * shift[i];
    }
    float[] after = stepFrom(probe);
    for (int i = 0; i < size; i++) {
      slopes[i] = Math.max(slopes[i], (after[i] - next[i]) / (sign * shift[i]));
    }
    int unstable = 0;
    while (unstable < size && !(slopes[unstable] < minSlopes[unstable])) {
      unstable++;
    }
    return unstable;
  }

  /** Whether any neuron takes a step, larger than its shift, that a second one would take back in part. */
  private boolean findLeaps() {
    float[] after = stepFrom(next);
    boolean found = false;
    for (int i = 0; i < size; i++) {
      float change = next[i] - value[i];
      boolean leaps = Math.abs(change) > shift[i] && Math.signum(after[i] - next[i]) == -Math.signum(change);
      beyond[i] = leaps ? next[i] : value[i];
      found |= leaps;
    }
    return found;
  }

  private void moveToEquilibria() {
    for (int bisection = 0; bisection < BISECTIONS; bisection++) {
      for (int i = 0; i < size; i++) {
        probe[i] = (value[i] + beyond[i]) / 2;
      }
      float[] after = stepFrom(probe);
      for (int i = 0; i < size; i++) {
        if (Math.signum(after[i] - probe[i]) == Math.signum(beyond[i] - value[i])) {
          value[i] = probe[i];
        } else {
          beyond[i] = probe[i];
        }
      }
    }
    System.arraycopy(stepFrom(value), 0, next, 0, size);
  }
}
