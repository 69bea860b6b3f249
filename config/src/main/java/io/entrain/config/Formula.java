package io.entrain.config;

/** A parsed expression. It has only numbers, operations and the indices of variables, and nothing of the text that it was parsed from. */
public sealed interface Formula {
  /** A number in ms, mV and pA, or a product of them such as nS and pF. */
  record Constant(double value) implements Formula {
    public static final Constant ZERO = new Constant(0);
    public static final Constant ONE = new Constant(1);
  }

  /** The present value of a variable. */
  record Variable(int index) implements Formula {}

  /** An operation of which at least one operand is no constant. */
  record Applied(Operation operation, Formula left, Formula right) implements Formula {}

  /** Applies an operation with this formula as its left operand. Operations on constants are computed at once. */
  default Formula with(Operation operation, Formula right) {
    if (this instanceof Constant(double a) && right instanceof Constant(double b)) {
      return new Constant(operation.apply(a, b));
    }
    boolean neutral = (operation == Operation.MULTIPLY || operation == Operation.DIVIDE) && right instanceof Constant(double b) && b == 1;
    return neutral ? this : new Applied(operation, this, right);
  }

  default double value(double[] variables) {
    return switch (this) {
      case Constant(double value) -> value;
      case Variable(int index) -> variables[index];
      case Applied(Operation operation, Formula left, Formula right) -> operation.apply(left.value(variables), right.value(variables));
    };
  }
}
