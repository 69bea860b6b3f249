package io.entrain.config.expression;

import io.entrain.config.Formula;
import io.entrain.config.Operation;

/** A formula with its dimension. */
public record Term(Formula formula, Dimension dimension) {
  public static Term constant(double value, Dimension dimension) {
    return new Term(new Formula.Constant(value), dimension);
  }

  /** The value of a term without variables. */
  public double value() {
    return ((Formula.Constant) formula).value();
  }

  Term with(Operation operation, Term right, Dimension result) {
    return new Term(formula.with(operation, right.formula), result);
  }
}
