package io.entrain.config.expression;

import io.entrain.config.Formula;
import io.entrain.config.Operation;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A function in expressions, with the rules for the dimensions of its arguments. */
record MathFunction(Operation operation) {
  private static final Set<Operation> FUNCTIONS = EnumSet.range(Operation.SQRT, Operation.MAX);

  /** The function of this name; null if there is none. */
  static @Nullable MathFunction of(String name) {
    return FUNCTIONS.stream().map(MathFunction::new).filter(function -> function.written().equals(name)).findFirst().orElse(null);
  }

  static String names() {
    return FUNCTIONS.stream().map(MathFunction::new).map(MathFunction::written).collect(Collectors.joining(", "));
  }

  private String written() {
    return operation.name().toLowerCase(Locale.ROOT);
  }

  Term apply(List<Term> arguments) throws ValueException {
    if (operation == Operation.MIN || operation == Operation.MAX) {
      return extreme(arguments);
    }
    if (arguments.size() != 1) {
      throw new ValueException(written() + " takes one argument, not " + arguments.size());
    }
    Term x = arguments.getFirst();
    return new Term(x.formula().with(operation, Formula.Constant.ZERO), result(x.dimension()));
  }

  private Term extreme(List<Term> arguments) throws ValueException {
    Term extreme = arguments.getFirst();
    for (Term next : arguments.subList(1, arguments.size())) {
      if (!next.dimension().equals(extreme.dimension())) {
        throw new ValueException("cannot compare %s and %s".formatted(extreme.dimension(), next.dimension()));
      }
      extreme = extreme.with(operation, next, next.dimension());
    }
    return extreme;
  }

  private Dimension result(Dimension argument) throws ValueException {
    if (operation == Operation.SQRT) {
      return argument.power(0.5).orElseThrow(() -> new ValueException("cannot take the square root of " + argument));
    }
    if (operation != Operation.ABS && !argument.equals(Dimension.NUMBER)) {
      throw new ValueException(written() + " needs a plain number, not " + argument);
    }
    return argument;
  }
}
