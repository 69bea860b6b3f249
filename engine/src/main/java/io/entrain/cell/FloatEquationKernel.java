// Template: the double-precision twin is generated from this file.
package io.entrain.cell;

import io.entrain.config.CellEquations.Assignment;
import io.entrain.config.Formula;
import io.entrain.config.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Interprets assignments for many neurons at once: each operation is a loop over arrays, which the JIT compiler vectorises. So equations
 * need no generated code, and the result of a neuron depends neither on the vector width nor on the other neurons. Not thread-safe.
 */
final class FloatEquationKernel {
  /** The largest number of neurons that are computed together. */
  static final int CHUNK = 1024;

  private static final float[] ZEROS = new float[CHUNK];

  /** One loop. Its result can be one of its operands. The right one of {@code exp} is scratch space. */
  record Instruction(Operation operation, float[] left, float[] right, float[] result) {}

  /** The value of each variable for each of the neurons that are computed together. */
  final float[][] variables;

  private final int capacity;
  private final Map<Double, float[]> constants = new HashMap<>();
  private final List<float[]> temporaries = new ArrayList<>();

  /** {@code capacity}: the number of neurons for which there is room, at most {@link #CHUNK}. */
  FloatEquationKernel(int variables, int capacity) {
    this.variables = new float[variables][capacity];
    this.capacity = capacity;
  }

  /** The instructions of {@link EquationProgram}, with the arrays of this kernel as their operands. */
  Instruction[] translate(List<Assignment> assignments) {
    List<Instruction> program = new ArrayList<>();
    for (EquationProgram.Instruction next : EquationProgram.translate(assignments, variables.length)) {
      program.add(new Instruction(next.operation(), array(next.left()), array(next.right()), array(next.result())));
    }
    return program.toArray(Instruction[]::new);
  }

  private float[] array(Formula operand) {
    if (operand instanceof Formula.Variable(int index)) {
      return index < variables.length ? variables[index] : temporary(index - variables.length);
    }
    return constants.computeIfAbsent(((Formula.Constant) operand).value(), value -> {
      float[] filled = new float[capacity];
      Arrays.fill(filled, (float) value.doubleValue());
      return filled;
    });
  }

  private float[] temporary(int index) {
    while (temporaries.size() <= index) {
      temporaries.add(new float[capacity]);
    }
    return temporaries.get(index);
  }

  /** Runs a program for the first {@code count} neurons of {@link #variables}. */
  static void run(Instruction[] program, int count) {
    for (Instruction next : program) {
      switch (next.operation) {
        case ADD -> add(next.left, next.right, next.result, count);
        case SUBTRACT -> subtract(next.left, next.right, next.result, count);
        case MULTIPLY -> multiply(next.left, next.right, next.result, count);
        case DIVIDE -> divide(next.left, next.right, next.result, count);
        case MIN -> min(next.left, next.right, next.result, count);
        case MAX -> max(next.left, next.right, next.result, count);
        case EXP -> ExponentialKernel.exp(next.left, next.right, next.result, count);
        default -> oneByOne(next, count);
      }
    }
  }

  /** The first index from {@code from} on whose value is not zero, or {@code count}. {@code mismatch} uses vector instructions. */
  static int nextNonZero(float[] values, int from, int count) {
    int skipped = Arrays.mismatch(values, from, count, ZEROS, from, count);
    return skipped < 0 ? count : from + skipped;
  }

  /** Makes the mark NaN where a value is NaN, or beyond the limit, so that its product overflows. Comparisons would not be vectorised. */
  static void markBeyond(float limit, float[] values, float[] marks, int count) {
    float factor = Float.MAX_VALUE / limit;
    for (int i = 0; i < count; i++) {
      marks[i] += values[i] * factor * 0;
    }
  }

  /** Raises each peak to the magnitude of its value, up to 1, and sets the value to zero if it is so many times smaller than the peak. */
  static void flush(float ratio, float[] values, float[] peaks, int from, int to) {
    for (int i = from; i < to; i++) {
      peaks[i] = Math.min(1, Math.max(peaks[i], Math.abs(values[i])));
    }
    for (int i = from; i < to; i++) {
      values[i] *= Math.max(0, Math.signum(Math.abs(values[i]) * ratio - peaks[i]));
    }
  }

  private static void add(float[] left, float[] right, float[] result, int count) {
    for (int i = 0; i < count; i++) {
      result[i] = left[i] + right[i];
    }
  }

  private static void subtract(float[] left, float[] right, float[] result, int count) {
    for (int i = 0; i < count; i++) {
      result[i] = left[i] - right[i];
    }
  }

  private static void multiply(float[] left, float[] right, float[] result, int count) {
    for (int i = 0; i < count; i++) {
      result[i] = left[i] * right[i];
    }
  }

  private static void divide(float[] left, float[] right, float[] result, int count) {
    for (int i = 0; i < count; i++) {
      result[i] = left[i] / right[i];
    }
  }

  private static void min(float[] left, float[] right, float[] result, int count) {
    for (int i = 0; i < count; i++) {
      result[i] = Math.min(left[i], right[i]);
    }
  }

  private static void max(float[] left, float[] right, float[] result, int count) {
    for (int i = 0; i < count; i++) {
      result[i] = Math.max(left[i], right[i]);
    }
  }

  private static void oneByOne(Instruction instruction, int count) {
    for (int i = 0; i < count; i++) {
      instruction.result[i] = (float) instruction.operation.apply(instruction.left[i], instruction.right[i]);
    }
  }
}
