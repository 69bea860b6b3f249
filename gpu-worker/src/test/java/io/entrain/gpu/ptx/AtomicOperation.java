package io.entrain.gpu.ptx;

import java.util.function.LongBinaryOperator;

/** What {@code atom} and {@code red} compute from the old value and the operand. */
final class AtomicOperation {
  private AtomicOperation() {}

  /** The operation that a statement names. */
  static LongBinaryOperator of(Statement statement, Type type) {
    boolean unsigned = type.kind() == 'u';
    if (statement.has("exch")) {
      return (a, b) -> b;
    } else if (statement.has("min")) {
      return unsigned ? (a, b) -> Long.compareUnsigned(a, b) < 0 ? a : b : Math::min;
    } else if (statement.has("max")) {
      return unsigned ? (a, b) -> Long.compareUnsigned(a, b) > 0 ? a : b : Math::max;
    } else if (statement.has("or")) {
      return (a, b) -> a | b;
    } else if (statement.has("and")) {
      return (a, b) -> a & b;
    } else if (statement.has("xor")) {
      return (a, b) -> a ^ b;
    } else if (statement.has("add") && type.kind() != 'f') {
      return Long::sum;
    }
    throw statement.error("unknown atomic operation");
  }
}
