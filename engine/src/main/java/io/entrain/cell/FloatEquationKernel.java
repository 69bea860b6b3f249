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

  /** Powers up to this one are computed by multiplication, which is much faster than {@link StrictMath#pow}. */
  private static final int MAX_FACTORS = 8;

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

  Instruction[] translate(List<Assignment> assignments) {
    List<Instruction> program = new ArrayList<>();
    for (Assignment assignment : assignments) {
      Formula.Applied value = assignment.value() instanceof Formula.Applied applied
          ? applied
          : new Formula.Applied(Operation.MULTIPLY, assignment.value(), Formula.Constant.ONE);
      translate(value, variables[assignment.variable()], 0, program);
    }
    return program.toArray(Instruction[]::new);
  }

  /** Appends the instructions of a formula, of which only the last one writes to a variable. Uses temporaries from {@code free} on. */
  private void translate(Formula.Applied formula, float[] result, int free, List<Instruction> program) {
    float[] left = operand(formula.left(), free, program);
    int next = formula.left() instanceof Formula.Applied ? free + 1 : free;
    if (formula.operation() == Operation.POWER && formula.right() instanceof Formula.Constant(double exponent)
        && exponent == Math.rint(exponent) && exponent >= 2 && exponent <= MAX_FACTORS) {
      float[] product = left;
      for (int factors = 2; factors <= exponent; factors++) {
        program.add(new Instruction(Operation.MULTIPLY, product, left, factors == exponent ? result : temporary(next)));
        product = program.getLast().result();
      }
    } else if (formula.operation() == Operation.EXP) {
      program.add(new Instruction(Operation.EXP, left, temporary(free + 1), result));
    } else {
      program.add(new Instruction(formula.operation(), left, operand(formula.right(), next, program), result));
    }
  }

  private float[] operand(Formula formula, int free, List<Instruction> program) {
    return switch (formula) {
      case Formula.Variable(int index) -> variables[index];
      case Formula.Constant(double value) -> constants.computeIfAbsent(value, _ -> {
        float[] filled = new float[capacity];
        Arrays.fill(filled, (float) value);
        return filled;
      });
      case Formula.Applied applied -> {
        translate(applied, temporary(free), free, program);
        yield temporary(free);
      }
    };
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
