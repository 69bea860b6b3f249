package io.entrain.config;

/** The arithmetic of expressions. It gives the same bits on every machine: functions come from {@link StrictMath} or are exact. */
public enum Operation {
  ADD,
  SUBTRACT,
  MULTIPLY,
  DIVIDE,
  POWER,
  SQRT,
  ABS,
  ROUND,
  FLOOR,
  CEIL,
  EXP,
  LOG,
  SIN,
  COS,
  MIN,
  MAX;

  /** Functions of one argument ignore {@code right}. {@link #ROUND} rounds halves to the even neighbour. */
  public double apply(double left, double right) {
    return switch (this) {
      case ADD -> left + right;
      case SUBTRACT -> left - right;
      case MULTIPLY -> left * right;
      case DIVIDE -> left / right;
      case POWER -> StrictMath.pow(left, right);
      case SQRT -> Math.sqrt(left);
      case ABS -> Math.abs(left);
      case ROUND -> Math.rint(left);
      case FLOOR -> Math.floor(left);
      case CEIL -> Math.ceil(left);
      case EXP -> StrictMath.exp(left);
      case LOG -> StrictMath.log(left);
      case SIN -> StrictMath.sin(left);
      case COS -> StrictMath.cos(left);
      case MIN -> Math.min(left, right);
      case MAX -> Math.max(left, right);
    };
  }
}
