package io.entrain.config.expression;

import io.entrain.config.Formula;
import io.entrain.config.Operation;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A line of a cell model: {@code dx/dt = ...}, {@code x = ...}, or {@code x += ...} and the same with {@code -}, {@code *} and {@code /}.
 *
 * @param name the variable on the left side
 * @param value its new value, or its derivative
 */
public record Equation(String name, boolean derivative, Term value) {
  private static final String FORMS = "a line must be dx/dt = ..., x = ... or x += ...";
  private static final Pattern SUFFIX_OF_BRIAN = Pattern.compile(":|\\(\\s*unless\\s+refractory\\s*\\)");

  /** Parses a line. The caller checks the left side, and that the right side has its dimension. */
  public static Equation parse(String text, Expression.Scope scope) throws ValueException {
    ExpressionScanner scanner = new ExpressionScanner(text);
    Matcher suffix = SUFFIX_OF_BRIAN.matcher(text);
    if (suffix.find()) {
      throw scanner.error(
          "leave out the unit and the flags of Brian2; variables and their units are in state, and parameters in parameters. In the "
              + "refractory period, v is held, and another variable if its change is multiplied by not_refractory",
          suffix.start());
    }
    Expression expression = new Expression(scanner, scope, Units.OF_CELLS);
    int begin = scanner.position();
    String name = scanner.word();
    if (name.isEmpty()) {
      throw scanner.error(FORMS, begin);
    }
    int position = scanner.position();
    for (char sign : "+-*/".toCharArray()) {
      if (scanner.take(sign + "=")) {
        return new Equation(name, false, expression.combine(expression.named(name, begin), sign, expression.rest(), position));
      }
    }
    boolean derivative = name.length() > 1 && name.startsWith("d") && scanner.take('/');
    if ((derivative && !scanner.takeWord("dt")) || !scanner.take('=')) {
      throw scanner.error(FORMS, scanner.position());
    }
    return new Equation(derivative ? name.substring(1) : name, derivative, expression.rest());
  }

  /**
   * Parses comparisons with {@code > >= < <=}, joined by {@code and} and {@code or}. Returns a formula that is positive where the
   * condition holds.
   */
  public static Formula condition(String text, Expression.Scope scope) throws ValueException {
    ExpressionScanner scanner = new ExpressionScanner(text);
    Formula any = all(scanner, scope);
    while (scanner.takeWord("or")) {
      any = any.with(Operation.MAX, all(scanner, scope));
    }
    if (!scanner.atEnd()) {
      throw scanner.unexpected();
    }
    return any;
  }

  private static Formula all(ExpressionScanner scanner, Expression.Scope scope) throws ValueException {
    Formula all = comparison(scanner, scope);
    while (scanner.takeWord("and")) {
      all = all.with(Operation.MIN, comparison(scanner, scope));
    }
    return all;
  }

  /** The difference of both sides. If they may be equal, it is raised by a number that is too small to change any other difference. */
  private static Formula comparison(ExpressionScanner scanner, Expression.Scope scope) throws ValueException {
    Expression expression = new Expression(scanner, scope, Units.OF_CELLS);
    Term left = expression.sum();
    int position = scanner.position();
    boolean greater = scanner.take('>');
    if (!greater && !scanner.take('<')) {
      throw scanner.error("one of > >= < <= is missing", position);
    }
    boolean orEqual = scanner.take('=');
    Term right = expression.sum();
    if (!left.dimension().equals(right.dimension())) {
      throw scanner.error("cannot compare %s and %s".formatted(left.dimension(), right.dimension()), position);
    }
    Formula difference = (greater ? left : right).formula().with(Operation.SUBTRACT, (greater ? right : left).formula());
    return orEqual ? difference.with(Operation.ADD, new Formula.Constant(Float.MIN_NORMAL)) : difference;
  }
}
