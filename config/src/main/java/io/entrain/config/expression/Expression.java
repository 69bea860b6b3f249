package io.entrain.config.expression;

import io.entrain.config.Formula;
import io.entrain.config.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Parses and evaluates arithmetic expressions of numbers with units, parameters and functions, with the operators {@code + - * / ^ ( )}.
 * Checks dimensions: {@code stim_on + 200 ms} is a time, {@code stim_on + 200} is an error.
 */
public final class Expression {
  /** Looks up the names in an expression. */
  @FunctionalInterface
  public interface Scope {
    /** What {@code name} stands for; null if there is no such name. */
    @Nullable
    Term term(String name) throws ValueException;

    /** Suggests a similar name, as the end of an error message; may be empty. */
    default String hint(String name) {
      return "";
    }
  }

  private static final int MAX_DEPTH = 100;

  private final ExpressionScanner scanner;
  private final Scope scope;
  private final Units units;
  private int depth;

  Expression(ExpressionScanner scanner, Scope scope, Units units) {
    this.scanner = scanner;
    this.scope = scope;
    this.units = units;
  }

  public static Term evaluate(String text, Scope scope) throws ValueException {
    return new Expression(new ExpressionScanner(text), scope, Units.OF_TIME).rest();
  }

  /** Parses an expression of a cell model, which can have variables and electrical units. */
  public static Term ofCell(String text, Scope scope) throws ValueException {
    return new Expression(new ExpressionScanner(text), scope, Units.OF_CELLS).rest();
  }

  /** Parses up to the end of the text. */
  Term rest() throws ValueException {
    Term value = sum();
    if (!scanner.atEnd()) {
      throw scanner.unexpected();
    }
    return value;
  }

  Term sum() throws ValueException {
    Term value = product();
    while (true) {
      int position = scanner.position();
      if (scanner.take('+')) {
        value = combine(value, '+', product(), position);
      } else if (scanner.take('-')) {
        value = combine(value, '-', product(), position);
      } else {
        return value;
      }
    }
  }

  private Term product() throws ValueException {
    Term value = signed();
    while (true) {
      int position = scanner.position();
      if (units == Units.OF_CELLS && scanner.take("**")) {
        throw scanner.error("powers are written with ^", position);
      } else if (scanner.take('*')) {
        value = combine(value, '*', signed(), position);
      } else if (scanner.take('/')) {
        value = combine(value, '/', signed(), position);
      } else {
        return value;
      }
    }
  }

  /** Applies one of the operators {@code + - * /}, which stands at {@code position}. */
  Term combine(Term left, char sign, Term right, int position) throws ValueException {
    if (sign == '*') {
      return left.with(Operation.MULTIPLY, right, left.dimension().times(right.dimension()));
    }
    if (sign == '/') {
      return left.with(Operation.DIVIDE, right, left.dimension().over(right.dimension()));
    }
    if (!left.dimension().equals(right.dimension())) {
      throw scanner.error("cannot add %s and %s".formatted(left.dimension(), right.dimension()), position);
    }
    return left.with(sign == '+' ? Operation.ADD : Operation.SUBTRACT, right, left.dimension());
  }

  private Term signed() throws ValueException {
    if (++depth > MAX_DEPTH) {
      throw scanner.error("nested too deeply", scanner.position());
    }
    try {
      if (scanner.take('-')) {
        return combine(signed(), '*', Term.constant(-1, Dimension.NUMBER), scanner.position());
      }
      return scanner.take('+') ? signed() : power();
    } finally {
      depth--;
    }
  }

  private Term power() throws ValueException {
    Term base = primary();
    int position = scanner.position();
    if (!scanner.take('^')) {
      return base;
    }
    Term exponent = signed();
    Optional<Dimension> result = base.dimension().power(exponent.formula() instanceof Formula.Constant(double value) ? value : Double.NaN);
    if (!exponent.dimension().equals(Dimension.NUMBER) || result.isEmpty()) {
      throw scanner.error("the exponent must be a plain number, and a multiple of 0.5 for a quantity with a unit", position);
    }
    return base.with(Operation.POWER, exponent, result.get());
  }

  private Term primary() throws ValueException {
    if (scanner.take('(')) {
      Term value = sum();
      scanner.require(')');
      return value;
    }
    int position = scanner.position();
    String number = scanner.number();
    if (!number.isEmpty()) {
      return quantity(number, position);
    }
    String name = scanner.word();
    if (name.isEmpty()) {
      throw scanner.unexpected();
    }
    return scanner.take('(') ? call(name, position) : named(name, position);
  }

  private Term quantity(String number, int position) throws ValueException {
    int unitPosition = scanner.position();
    String unit = scanner.isAtWord("and") || scanner.isAtWord("or") ? "" : scanner.word();
    if (!unit.isEmpty() && !units.has(unit)) {
      throw scanner.error("'" + unit + "' is not a unit; units are " + units.names(), unitPosition);
    }
    try {
      return unit.isEmpty() ? Term.constant(Double.parseDouble(number), Dimension.NUMBER) : units.of(number, unit);
    } catch (NumberFormatException | ArithmeticException e) {
      throw scanner.error("'" + number + "' is not a number", position);
    }
  }

  Term named(String name, int position) throws ValueException {
    Term value = scope.term(name);
    if (value != null) {
      return value;
    }
    if (units.standsAlone(name)) {
      return units.of("1", name);
    }
    if (units != Units.OF_CELLS) {
      throw scanner.error("'" + name + "' is neither a parameter nor a unit" + scope.hint(name), position);
    }
    throw scanner.error("'" + name + "' is not defined" + BrianNames.advice(name).orElseGet(() -> scope.hint(name)), position);
  }

  private Term call(String name, int position) throws ValueException {
    MathFunction function = MathFunction.of(name);
    if (function == null) {
      throw scanner.error("'" + name + "' is not a function; functions are " + MathFunction.names(), position);
    }
    List<Term> arguments = new ArrayList<>();
    do {
      arguments.add(sum());
    } while (scanner.take(','));
    scanner.require(')');
    try {
      return function.apply(arguments);
    } catch (ValueException e) {
      throw scanner.error(e.getMessage(), position);
    }
  }
}
