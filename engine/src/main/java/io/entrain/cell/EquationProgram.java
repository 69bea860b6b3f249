package io.entrain.cell;

import io.entrain.config.CellEquations.Assignment;
import io.entrain.config.Formula;
import io.entrain.config.Operation;
import java.util.ArrayList;
import java.util.List;

/** Translates assignments into instructions of one operation each. All hardware interprets the same ones, and so rounds alike. */
public final class EquationProgram {
  /** Powers up to this one are computed by multiplication, which is much faster than {@link StrictMath#pow}. */
  public static final int MAX_FACTORS = 8;

  /**
   * An operation on variables and constants. The right operand of {@code exp} is a variable that serves as scratch space.
   *
   * @param left a variable or a constant, like {@code right}
   * @param result can be one of the operands
   */
  public record Instruction(Operation operation, Formula left, Formula right, Formula.Variable result) {}

  private final List<Instruction> instructions = new ArrayList<>();

  private EquationProgram() {}

  /** {@code variables}: the number of variables that the assignments have. Temporary results get the indices that follow. */
  public static List<Instruction> translate(List<Assignment> assignments, int variables) {
    EquationProgram program = new EquationProgram();
    for (Assignment assignment : assignments) {
      Formula.Applied value = assignment.value() instanceof Formula.Applied applied
          ? applied
          : new Formula.Applied(Operation.MULTIPLY, assignment.value(), Formula.Constant.ONE);
      program.append(value, new Formula.Variable(assignment.variable()), variables);
    }
    return List.copyOf(program.instructions);
  }

  /** Appends the instructions of a formula, of which only the last one writes the result. Uses temporary variables from {@code free} on. */
  private void append(Formula.Applied formula, Formula.Variable result, int free) {
    Formula left = operand(formula.left(), free);
    int next = formula.left() instanceof Formula.Applied ? free + 1 : free;
    if (formula.operation() == Operation.POWER && formula.right() instanceof Formula.Constant(double exponent)
        && exponent == Math.rint(exponent) && exponent >= 2 && exponent <= MAX_FACTORS) {
      Formula product = left;
      for (int factors = 2; factors <= exponent; factors++) {
        instructions.add(new Instruction(Operation.MULTIPLY, product, left, factors == exponent ? result : new Formula.Variable(next)));
        product = instructions.getLast().result();
      }
    } else {
      Formula right = formula.operation() == Operation.EXP ? new Formula.Variable(free + 1) : operand(formula.right(), next);
      instructions.add(new Instruction(formula.operation(), left, right, result));
    }
  }

  private Formula operand(Formula formula, int free) {
    if (formula instanceof Formula.Applied applied) {
      append(applied, new Formula.Variable(free), free);
      return instructions.getLast().result();
    }
    return formula;
  }
}
