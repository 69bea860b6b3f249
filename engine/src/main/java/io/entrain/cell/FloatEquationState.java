// Template: the double-precision twin is generated from this file.
package io.entrain.cell;

import static io.entrain.config.CellEquations.ABOVE_THRESHOLD;

import io.entrain.config.CellEquations;
import io.entrain.engine.synapse.FloatNeuronArrays;
import io.entrain.network.NeuronRange;
import java.util.Arrays;
import java.util.stream.IntStream;

/** The variables of a range of cells that are written as equations. Chunks of them are copied into the kernel, and back. */
final class FloatEquationState {
  private static final int BEGIN = FloatNeuronArrays.BEGIN;

  /** A variable is negligible if it is so many times smaller than 1, and than its peak. The product of two others is a normal number. */
  private static final float NEGLIGIBLE_RATIO = 1 / (Math.ulp(1f) * Math.ulp(1f));

  final FloatEquationKernel kernel;

  /** The values of all neurons of the range, for each variable that is no intermediate result. */
  final float[][] stored;

  /** The variables that programs read from {@link #stored}, and those that they can change. */
  private final int[] read;

  private final int[] changed;

  /** For each of {@link #changed} and each neuron, the largest magnitude that {@link #flush} has seen in this trial, but at most 1. */
  private final float[][] peaks;

  FloatEquationState(EquationModel model, NeuronRange range) {
    CellEquations equations = model.equations();
    kernel = new FloatEquationKernel(equations.variables(), Math.min(FloatEquationKernel.CHUNK, range.size()));
    FloatNeuronArrays arrays = new FloatNeuronArrays(range);
    int first = equations.firstParameter();
    stored = new float[first + model.parameters().length][];
    Arrays.setAll(stored, index -> index < first ? arrays.zeros() : arrays.of(neuron -> model.parameters()[index - first][neuron]));
    read = IntStream.range(0, stored.length).filter(variable -> variable != ABOVE_THRESHOLD).toArray();
    changed = equations.states().stream().mapToInt(CellEquations.State::variable).toArray();
    peaks = new float[changed.length][stored[0].length];
  }

  /** Forgets the peaks of the last trial. Subnormal numbers are negligible from the start. */
  void begin() {
    for (float[] peak : peaks) {
      Arrays.fill(peak, Float.MIN_NORMAL * NEGLIGIBLE_RATIO);
    }
  }

  void load(int from, int size) {
    for (int variable : read) {
      System.arraycopy(stored[variable], BEGIN + from, kernel.variables[variable], 0, size);
    }
  }

  void store(int from, int size) {
    for (int variable : changed) {
      System.arraycopy(kernel.variables[variable], 0, stored[variable], BEGIN + from, size);
    }
  }

  /** As the other method, for the neurons in a part of a list. */
  void load(int[] neurons, int from, int size) {
    for (int variable : read) {
      for (int q = 0; q < size; q++) {
        kernel.variables[variable][q] = stored[variable][BEGIN + neurons[from + q]];
      }
    }
  }

  void store(int[] neurons, int from, int size) {
    for (int variable : changed) {
      for (int q = 0; q < size; q++) {
        stored[variable][BEGIN + neurons[from + q]] = kernel.variables[variable][q];
      }
    }
  }

  /**
   * Sets negligible state variables to zero. A decay would otherwise end in subnormal numbers, where rounding keeps it, and with which
   * processors compute many times more slowly. The peaks protect variables whose usual size is tiny.
   */
  void flush(int from, int size) {
    for (int state = 0; state < changed.length; state++) {
      FloatEquationKernel.flush(NEGLIGIBLE_RATIO, stored[changed[state]], peaks[state], BEGIN + from, BEGIN + from + size);
    }
  }
}
