// Template: the double-precision twin is generated from this file.
package io.entrain.cell;

import static io.entrain.config.CellEquations.INPUT;
import static io.entrain.config.CellEquations.POTENTIAL;

import io.entrain.cell.FloatEquationKernel.Instruction;
import io.entrain.config.CellEquations.State;
import io.entrain.engine.synapse.FloatNeuronArrays;
import java.util.Arrays;
import java.util.List;

/** Refuses cells that are written as equations if their state diverges during a trial. */
final class FloatEquationCheck {
  private static final int BEGIN = FloatNeuronArrays.BEGIN;

  /** The potential leaves a singularity by so many units in the last place. */
  private static final int ESCAPE_ULPS = 8;

  private final FloatEquationState state;
  private final float[][] computed;
  private final State[] states;
  private final CellFaults faults;

  /** Not zero for the neurons in the kernel whose state is beyond its limits after {@link #step}, and the first of these. */
  private final float[] excess;

  private int firstExcess;

  FloatEquationCheck(FloatEquationState state, List<State> states, CellFaults faults) {
    this.state = state;
    this.faults = faults;
    computed = state.kernel.variables;
    this.states = states.toArray(State[]::new);
    excess = new float[computed[POTENTIAL].length];
  }

  /**
   * Computes a step of a chunk in the kernel, which {@link #requireBounded} must follow. Rates such as x/(1 - exp(-x)) are 0/0 at one
   * potential, which some neuron of a network soon hits. So a step that gives NaN is repeated once, from a potential right beside it.
   */
  void step(Instruction[] program, int from, int size) {
    run(program, from, size);
    boolean singular = false;
    for (int i = firstExcess; i < size; i = FloatEquationKernel.nextNonZero(excess, i + 1, size)) {
      if (hasNaN(i)) {
        float[] potentials = state.stored[POTENTIAL];
        potentials[BEGIN + from + i] += ESCAPE_ULPS * Math.ulp(Math.max(1, Math.abs(potentials[BEGIN + from + i])));
        excess[i] = 0;
        singular = true;
      }
    }
    if (singular) {
      run(program, from, size);
    }
  }

  private void run(Instruction[] program, int from, int size) {
    state.load(from, size);
    FloatEquationKernel.run(program, size);
    for (State each : states) {
      double limit = each.variable() == POTENTIAL ? CellFaults.MAX_POTENTIAL : CellFaults.MAX_VALUE;
      FloatEquationKernel.markBeyond((float) limit, computed[each.variable()], excess, size);
    }
    firstExcess = FloatEquationKernel.nextNonZero(excess, 0, size);
  }

  /**
   * Checks the chunk in the kernel after {@link #step}, before it is stored. Neurons that fire are checked only after their reset, because
   * the upswing of a spike can reach infinity.
   *
   * @param fired has those of this chunk from index {@code firstFired} to before {@code endFired}
   */
  void requireBounded(int from, int size, int step, int[] fired, int firstFired, int endFired) {
    for (int i = firstExcess; i < size; i = FloatEquationKernel.nextNonZero(excess, i + 1, size)) {
      excess[i] = 0;
      if (hasNaN(i) || Arrays.binarySearch(fired, firstFired, endFired, from + i) < 0) {
        requireBounded(i, from + i, step);
        faults.checkPotential(from + i, step, state.stored[POTENTIAL][BEGIN + from + i], computed[POTENTIAL][i], computed[INPUT][i]);
      }
    }
  }

  private boolean hasNaN(int index) {
    for (State each : states) {
      if (Float.isNaN(computed[each.variable()][index])) {
        return true;
      }
    }
    return false;
  }

  /** Checks the limit of all variables, for the neuron that has this index in the kernel. */
  void requireBounded(int index, int neuron, int step) {
    for (State each : states) {
      faults.checkVariable(neuron, step, each.name(), computed[each.variable()][index], computed[INPUT][index]);
    }
  }
}
