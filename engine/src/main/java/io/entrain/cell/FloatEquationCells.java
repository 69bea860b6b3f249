// Template: the double-precision twin is generated from this file.
package io.entrain.cell;

import static io.entrain.config.CellEquations.ABOVE_THRESHOLD;
import static io.entrain.config.CellEquations.FIRST_STATE;
import static io.entrain.config.CellEquations.INPUT;
import static io.entrain.config.CellEquations.NOT_REFRACTORY;
import static io.entrain.config.CellEquations.POTENTIAL;

import io.entrain.cell.FloatEquationKernel.Instruction;
import io.entrain.config.CellEquations;
import io.entrain.config.ConfigException;
import io.entrain.engine.synapse.FloatCurrentKernel;
import io.entrain.engine.synapse.FloatNeuronArrays;
import io.entrain.engine.synapse.FloatSynapticCurrents;
import io.entrain.engine.synapse.NeuronBlock;
import io.entrain.network.NeuronRange;
import java.util.Arrays;
import java.util.stream.IntStream;

/** Cells of an {@link EquationModel}. One chunk of neurons after the other is copied into the kernel, computed, and copied back. */
final class FloatEquationCells implements FloatCells {
  private static final int BEGIN = FloatNeuronArrays.BEGIN;
  private static final int CHUNK = 1024;
  private static final float[] ZEROS = new float[CHUNK];

  private final NeuronRange range;
  private final int refractorySteps;
  private final FloatCurrentKernel currentKernel = FloatCurrentKernel.create();
  private final FloatEquationKernel kernel;
  private final Instruction[] beginProgram;
  private final Instruction[] stepProgram;
  private final Instruction[] resetProgram;

  /** The values of all neurons of the range, for each variable that is no intermediate result. */
  private final float[][] stored;

  /** The variables that programs read from {@link #stored}, and those that they can change. */
  private final int[] read;

  private final int[] changed;

  /** The neurons that are refractory, in a ring in the order of their spikes, and the last refractory step of each neuron. */
  private final int[] refractory;

  private final int[] refractoryUntil;
  private int firstRefractory;
  private int refractoryCount;

  FloatEquationCells(EquationModel model, NeuronConstants constants, NeuronRange range) {
    this.range = range;
    CellEquations equations = model.equations();
    refractorySteps = constants.refractorySteps();
    kernel = new FloatEquationKernel(equations.variables(), Math.min(CHUNK, range.size()));
    beginProgram = kernel.translate(equations.begin());
    stepProgram = kernel.translate(equations.step());
    resetProgram = kernel.translate(equations.reset());
    FloatNeuronArrays arrays = new FloatNeuronArrays(range);
    int first = equations.firstParameter();
    stored = new float[first + model.parameters().length][];
    Arrays.setAll(stored, index -> index < first ? arrays.zeros() : arrays.of(neuron -> model.parameters()[index - first][neuron]));
    read = IntStream.range(0, stored.length).filter(variable -> variable != ABOVE_THRESHOLD).toArray();
    changed = IntStream.concat(IntStream.of(POTENTIAL), IntStream.range(FIRST_STATE, first)).toArray();
    refractory = new int[range.size()];
    refractoryUntil = new int[range.size()];
  }

  @Override
  public void begin(double[] v0) {
    for (int i = 0; i < range.size(); i++) {
      stored[POTENTIAL][BEGIN + i] = (float) v0[i];
    }
    Arrays.fill(stored[NOT_REFRACTORY], 1);
    refractoryCount = 0;
    for (int from = 0; from < range.size(); from += CHUNK) {
      run(beginProgram, from, Math.min(CHUNK, range.size() - from));
    }
  }

  @Override
  public int advance(FloatSynapticCurrents currents, NeuronBlock block, float[] external, int step, int[] fired, int count) {
    while (refractoryCount > 0 && refractoryUntil[refractory[firstRefractory]] < step) {
      stored[NOT_REFRACTORY][BEGIN + refractory[firstRefractory]] = 1;
      firstRefractory = (firstRefractory + 1) % refractory.length;
      refractoryCount--;
    }
    currentKernel.advance(currents, block, external, step, stored[INPUT]);
    int end = Math.min(block.to(), range.size());
    int next = count;
    for (int from = block.from(); from < end; from += CHUNK) {
      int size = Math.min(CHUNK, end - from);
      run(stepProgram, from, size);
      next = listFired(from, size, fired, next);
    }
    return next;
  }

  private void run(Instruction[] program, int from, int size) {
    for (int variable : read) {
      System.arraycopy(stored[variable], BEGIN + from, kernel.variables[variable], 0, size);
    }
    FloatEquationKernel.run(program, size);
    for (int variable : changed) {
      System.arraycopy(kernel.variables[variable], 0, stored[variable], BEGIN + from, size);
    }
  }

  /** Few neurons are above threshold, and {@code mismatch} skips the others with vector instructions. */
  private int listFired(int from, int size, int[] fired, int count) {
    float[] above = kernel.variables[ABOVE_THRESHOLD];
    int next = count;
    for (int i = 0; i < size; i++) {
      int skipped = Arrays.mismatch(above, i, size, ZEROS, i, size);
      if (skipped < 0) {
        break;
      }
      i += skipped;
      if (Float.isNaN(above[i])) {
        throw new ConfigException(
            ("cell_model: the state of neuron %d is not a number; its equations diverge at this dt, or use a function outside of its "
                + "domain").formatted(range.from() + from + i + 1));
      }
      if (kernel.variables[NOT_REFRACTORY][i] > 0) {
        fired[next++] = from + i;
      }
    }
    return next;
  }

  @Override
  public void reset(int step, int[] fired, int count) {
    for (int from = 0; from < count; from += CHUNK) {
      int size = Math.min(CHUNK, count - from);
      for (int variable : read) {
        for (int q = 0; q < size; q++) {
          kernel.variables[variable][q] = stored[variable][BEGIN + fired[from + q]];
        }
      }
      FloatEquationKernel.run(resetProgram, size);
      for (int variable : changed) {
        for (int q = 0; q < size; q++) {
          stored[variable][BEGIN + fired[from + q]] = kernel.variables[variable][q];
        }
      }
    }
    for (int q = 0; q < count; q++) {
      stored[NOT_REFRACTORY][BEGIN + fired[q]] = 0;
      refractoryUntil[fired[q]] = step + refractorySteps;
      refractory[(firstRefractory + refractoryCount++) % refractory.length] = fired[q];
    }
  }

  @Override
  public float[] potentials() {
    return stored[POTENTIAL];
  }
}
