package io.entrain.gpu.layout;

import io.entrain.cell.EquationProgram;
import io.entrain.cell.EquationProgram.Instruction;
import io.entrain.config.CellEquations;
import io.entrain.config.Formula;
import io.entrain.config.Operation;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The instructions, constants and variables of cells that are written as equations, as equations.cuh reads them. */
public final class EquationLayout {
  /** Bytes of an instruction: its operation, two operands and its result. */
  public static final int INSTRUCTION_BYTES = 4 * Integer.BYTES;

  /** The operations that a device computes with the bits of processors, as instructions.cuh numbers them. */
  private static final List<Operation> OPERATIONS = List.of(
      Operation.ADD, Operation.SUBTRACT, Operation.MULTIPLY, Operation.DIVIDE, Operation.MIN, Operation.MAX, Operation.EXP, Operation.LOG,
      Operation.SQRT, Operation.ABS, Operation.ROUND, Operation.FLOOR, Operation.CEIL);

  /** Behind its variables, a neuron has two flags and two numbers about a fault, and then a copy and a peak of each state variable. */
  private static final int FLAGS = 2;

  private static final int FAULT_NUMBERS = 2;

  private final List<List<Instruction>> programs;
  private final List<Formula.Constant> constants;
  private final int variables;
  private final int states;

  public EquationLayout(CellEquations equations) {
    programs = Stream.of(equations.begin(), equations.step(), equations.reset())
        .map(assignments -> EquationProgram.translate(assignments, equations.variables())).toList();
    constants = operands().filter(Formula.Constant.class::isInstance).map(Formula.Constant.class::cast).distinct().toList();
    int used = operands().mapToInt(operand -> operand instanceof Formula.Variable(int index) ? index + 1 : 0).max().orElse(0);
    variables = Math.max(equations.variables(), used);
    states = equations.states().size();
  }

  private Stream<Instruction> instructions() {
    return programs.stream().flatMap(List::stream);
  }

  private Stream<Formula> operands() {
    return instructions().flatMap(instruction -> Stream.of(instruction.left(), instruction.right(), instruction.result()));
  }

  /** Why a device cannot compute these equations, as a sentence; empty if it can. */
  public Optional<String> unsupported() {
    return instructions().map(Instruction::operation).filter(operation -> !OPERATIONS.contains(operation)).findFirst()
        .map(
            operation -> operation == Operation.POWER
                ? "a power (^) whose exponent is no whole number from 2 to " + EquationProgram.MAX_FACTORS
                : "the function " + operation.name().toLowerCase(Locale.ROOT))
        .map(function -> "cell_model uses " + function + ", which a GPU cannot compute with the same bits as processors.");
  }

  /** The structures {@code Instruction} for the beginning of a trial, for a step and for a reset, in this order. */
  public int[] code() {
    unsupported().ifPresent(reason -> {
      throw new IllegalArgumentException(reason);
    });
    return instructions()
        .flatMapToInt(
            next -> IntStream.of(OPERATIONS.indexOf(next.operation()), operand(next.left()), operand(next.right()), next.result().index()))
        .toArray();
  }

  private int operand(Formula operand) {
    return operand instanceof Formula.Variable(int index) ? index : ~constants.indexOf((Formula.Constant) operand);
  }

  /** The number of instructions in each of the three parts of the {@link #code}. */
  public int[] programLengths() {
    return programs.stream().mapToInt(List::size).toArray();
  }

  public double[] constants() {
    return constants.stream().mapToDouble(Formula.Constant::value).toArray();
  }

  /** The number of variables, with temporary results. */
  public int variables() {
    return variables;
  }

  /** Which of the numbers of a neuron says what state variable was at fault. The next one is the slope of that variable. */
  public int faultyState() {
    return variables + FLAGS;
  }

  /** How many numbers a neuron has in a trial. */
  public int numbers() {
    return variables + FLAGS + FAULT_NUMBERS + 2 * states;
  }
}
