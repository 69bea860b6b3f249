// Template: the double-precision twin is generated from this file.
package io.entrain.cell;

import static io.entrain.config.CellEquations.ABOVE_THRESHOLD;
import static io.entrain.config.CellEquations.INPUT;
import static io.entrain.config.CellEquations.NOT_HELD;
import static io.entrain.config.CellEquations.NOT_REFRACTORY;
import static io.entrain.config.CellEquations.POTENTIAL;

import io.entrain.cell.FloatEquationKernel.Instruction;
import io.entrain.config.CellEquations;
import io.entrain.engine.synapse.FloatCurrentKernel;
import io.entrain.engine.synapse.FloatNeuronArrays;
import io.entrain.engine.synapse.FloatSynapticCurrents;
import io.entrain.engine.synapse.NeuronBlock;
import io.entrain.network.NeuronRange;
import java.util.Arrays;

/** Cells of an {@link EquationModel}. One chunk of neurons after the other is copied into the kernel, computed, and copied back. */
final class FloatEquationCells implements FloatCells {
  private static final int BEGIN = FloatNeuronArrays.BEGIN;
  private static final int CHUNK = FloatEquationKernel.CHUNK;

  /** Once in so many steps, the state is flushed, and checked for stability. A prime number rarely keeps time with a regular cell. */
  private static final int INSPECTION_STEPS = 29;

  /** The conversion of the potential to the unit of the equations and back can change it by so many units in the last place. */
  private static final int ROUNDING_ULPS = 2;

  private final NeuronRange range;
  private final int refractorySteps;
  private final CellFaults faults;
  private final FloatCurrentKernel currentKernel = FloatCurrentKernel.create();
  private final FloatEquationState state;
  private final FloatEquationCheck check;
  private final FloatStabilityCheck stability;
  private final float[][] stored;
  private final float[][] computed;
  private final Instruction[] beginProgram;
  private final Instruction[] stepProgram;
  private final Instruction[] resetProgram;

  /** The variables that decide whether a neuron is above threshold. */
  private final int[] compared;

  /** Whether the last spike of a neuron has changed none of these, so that it fires again only after it has been below threshold. */
  private final boolean[] needsCrossing;

  private final int[] lastStepAbove;

  /** The neurons that are refractory, in a ring in the order of their spikes, and the last refractory step of each neuron. */
  private final int[] refractory;

  private final int[] refractoryUntil;
  private int firstRefractory;
  private int refractoryCount;

  FloatEquationCells(EquationModel model, NeuronConstants constants, NeuronRange range, CellFaults faults) {
    this.range = range;
    this.faults = faults;
    CellEquations equations = model.equations();
    refractorySteps = constants.refractorySteps();
    state = new FloatEquationState(model, range);
    check = new FloatEquationCheck(state, equations.states(), faults);
    stored = state.stored;
    computed = state.kernel.variables;
    beginProgram = state.kernel.translate(equations.begin());
    stepProgram = state.kernel.translate(equations.step());
    resetProgram = state.kernel.translate(equations.reset());
    stability = new FloatStabilityCheck(state, stepProgram, equations.states(), faults);
    compared = equations.states().stream().filter(CellEquations.State::compared).mapToInt(CellEquations.State::variable).toArray();
    needsCrossing = new boolean[range.size()];
    lastStepAbove = new int[range.size()];
    refractory = new int[range.size()];
    refractoryUntil = new int[range.size()];
  }

  @Override
  public void begin(double[] v0) {
    for (int i = 0; i < range.size(); i++) {
      stored[POTENTIAL][BEGIN + i] = (float) v0[i];
    }
    Arrays.fill(stored[NOT_REFRACTORY], 1);
    Arrays.fill(stored[NOT_HELD], 1);
    Arrays.fill(needsCrossing, false);
    refractoryCount = 0;
    state.begin();
    for (int from = 0; from < range.size(); from += CHUNK) {
      int size = Math.min(CHUNK, range.size() - from);
      state.load(from, size);
      FloatEquationKernel.run(beginProgram, size);
      state.store(from, size);
    }
  }

  @Override
  public int advance(FloatSynapticCurrents currents, NeuronBlock block, float[] external, int step, int[] fired, int count) {
    while (refractoryCount > 0 && refractoryUntil[refractory[firstRefractory]] < step) {
      stored[NOT_REFRACTORY][BEGIN + refractory[firstRefractory]] = 1;
      stored[NOT_HELD][BEGIN + refractory[firstRefractory]] = 1;
      firstRefractory = (firstRefractory + 1) % refractory.length;
      refractoryCount--;
    }
    currentKernel.advance(currents, block, external, step, stored[INPUT]);
    int end = Math.min(block.to(), range.size());
    int next = count;
    for (int from = block.from(); from < end; from += CHUNK) {
      int size = Math.min(CHUNK, end - from);
      if (step % INSPECTION_STEPS == 1) {
        state.flush(from, size);
        stability.requireStable(from, size, step, step / INSPECTION_STEPS);
      }
      check.step(stepProgram, from, size);
      int first = next;
      next = listFired(from, size, step, fired, next);
      check.requireBounded(from, size, step, fired, first, next);
      state.store(from, size);
    }
    return next;
  }

  private int listFired(int from, int size, int step, int[] fired, int count) {
    float[] above = computed[ABOVE_THRESHOLD];
    int next = count;
    for (int i = FloatEquationKernel.nextNonZero(above, 0, size); i < size; i = FloatEquationKernel.nextNonZero(above, i + 1, size)) {
      int neuron = from + i;
      if (Float.isNaN(above[i])) {
        check.requireBounded(i, neuron, step);
        throw faults.undefinedThreshold(neuron, step);
      }
      boolean stillAbove = needsCrossing[neuron] && lastStepAbove[neuron] == step - 1;
      lastStepAbove[neuron] = step;
      if (computed[NOT_REFRACTORY][i] > 0 && !stillAbove) {
        fired[next++] = neuron;
      }
    }
    return next;
  }

  @Override
  public void reset(int step, int[] fired, int count) {
    for (int from = 0; from < count; from += CHUNK) {
      int size = Math.min(CHUNK, count - from);
      state.load(fired, from, size);
      FloatEquationKernel.run(resetProgram, size);
      for (int q = 0; q < size; q++) {
        check.requireBounded(q, fired[from + q], step);
        beginRefractoryPeriod(q, fired[from + q], step);
      }
      state.store(fired, from, size);
    }
  }

  /** Without a reset, the potential goes on, because it is an action potential. {@code index}: that of the neuron in the kernel. */
  private void beginRefractoryPeriod(int index, int neuron, int step) {
    boolean reset = false;
    for (int variable : compared) {
      reset |= wasReset(variable, index, neuron);
    }
    needsCrossing[neuron] = !reset;
    stored[NOT_HELD][BEGIN + neuron] = reset || wasReset(POTENTIAL, index, neuron) ? 0 : 1;
    stored[NOT_REFRACTORY][BEGIN + neuron] = 0;
    refractoryUntil[neuron] = step + refractorySteps;
    refractory[(firstRefractory + refractoryCount++) % refractory.length] = neuron;
  }

  private boolean wasReset(int variable, int index, int neuron) {
    float after = computed[variable][index];
    return Math.abs(after - stored[variable][BEGIN + neuron]) > ROUNDING_ULPS * Math.ulp(after);
  }

  @Override
  public float[] potentials() {
    return stored[POTENTIAL];
  }
}
