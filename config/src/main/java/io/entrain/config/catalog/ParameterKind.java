package io.entrain.config.catalog;

import io.entrain.config.expression.Dimension;
import io.entrain.config.expression.Term;
import io.entrain.config.expression.ValueException;
import io.entrain.config.expression.ValueText;

/** Types of parameters. A charge (current times time) has the dimension of a time, because currents are in units of the threshold. */
public enum ParameterKind {
  TIME(Dimension.TIME),
  CHARGE(Dimension.TIME),
  RATE(Dimension.RATE),
  FREQUENCY(Dimension.RATE),
  DIFFUSION(Dimension.DIFFUSION),
  NUMBER(Dimension.NUMBER),
  INTEGER(Dimension.NUMBER),
  TIME_PER_NEURON(Dimension.TIME),
  RATE_PER_NEURON(Dimension.RATE),
  NUMBER_PER_NEURON(Dimension.NUMBER),
  TIME_PER_CURRENT(Dimension.TIME),
  NUMBER_PER_CURRENT(Dimension.NUMBER),
  BOOLEAN(Dimension.NUMBER),
  CHOICE(Dimension.NUMBER),
  CHOICE_OR_PLUGIN(Dimension.NUMBER),
  SEED(Dimension.NUMBER);

  private static final double HZ_PER_KHZ = 1000;

  private final Dimension dimension;

  ParameterKind(Dimension dimension) {
    this.dimension = dimension;
  }

  /** Unit of the displayed value, and of numbers that are written without unit. */
  public String unit() {
    return this == FREQUENCY ? "Hz" : dimension.unit();
  }

  /** Whether the value is a single number. */
  public boolean numeric() {
    return switch (this) {
      case TIME, CHARGE, RATE, FREQUENCY, DIFFUSION, NUMBER, INTEGER -> true;
      default -> false;
    };
  }

  /** Whether the value can be a list, with one number per neuron or per after-spike current. */
  public boolean canBeList() {
    return switch (this) {
      case TIME_PER_NEURON, RATE_PER_NEURON, NUMBER_PER_NEURON, TIME_PER_CURRENT, NUMBER_PER_CURRENT -> true;
      default -> false;
    };
  }

  /** A quantity from a number in {@link #unit()}. */
  public Term quantity(double number) {
    return Term.constant(this == FREQUENCY ? number / HZ_PER_KHZ : number, dimension);
  }

  /**
   * Checks the dimension of an evaluated value. A number that was written without unit gets {@link #unit()}.
   *
   * @param text the value as written
   * @param quantity the evaluated value
   * @throws ValueException if the dimension is wrong
   */
  public Term quantity(String text, Term quantity) throws ValueException {
    if (quantity.dimension().equals(dimension)) {
      return quantity;
    }
    if (!quantity.dimension().equals(Dimension.NUMBER) || !ValueText.isNumber(text)) {
      throw new ValueException("must be %s, not %s".formatted(dimension, quantity.dimension()));
    }
    return quantity(quantity.value());
  }

  /** Value of a quantity in {@link #unit()}. */
  public double number(Term quantity) {
    return this == FREQUENCY ? quantity.value() * HZ_PER_KHZ : quantity.value();
  }
}
