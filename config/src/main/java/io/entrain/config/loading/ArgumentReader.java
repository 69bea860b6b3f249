package io.entrain.config.loading;

import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigValue;
import io.entrain.config.catalog.Argument;
import io.entrain.config.catalog.ArgumentCatalog;
import io.entrain.config.catalog.ParameterKind;
import io.entrain.config.catalog.ParameterSpec;
import io.entrain.config.catalog.SimilarNames;
import io.entrain.config.expression.Term;
import io.entrain.config.expression.ValueException;
import io.entrain.config.expression.ValueText;
import io.entrain.config.parsing.Problems;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the arguments of generators. Those of built-in generators are checked against {@link ArgumentCatalog}. Those of user plugins may be
 * numbers of any dimension, strings, booleans, or lists of these.
 */
final class ArgumentReader {
  private static final Pattern ARITHMETIC = Pattern.compile(".*[+*^()].*|[-0-9.]+\\s+\\S+.*", Pattern.DOTALL);

  private final Evaluator evaluator;
  private final Problems problems;

  ArgumentReader(Evaluator evaluator, Problems problems) {
    this.evaluator = evaluator;
    this.problems = problems;
  }

  /** Reads an argument of a built-in generator. If it is invalid, records the problem and returns null. */
  @Nullable
  Argument builtIn(String key, String name, Map<String, ParameterSpec> specs, ConfigValue value) {
    ParameterSpec spec = specs.get(name);
    if (spec == null) {
      problems.add(key + ": unknown argument" + SimilarNames.hint(name, specs.keySet()), evaluator.provenance().place(key));
      return null;
    }
    try {
      if (spec.kind() == ParameterKind.CHOICE) {
        String text = ValueText.of(value);
        spec.requireChoice(text);
        return new Argument(text, "");
      }
      return new Argument(evaluator.number(key, spec.kind(), value), spec.kind().unit());
    } catch (ValueException e) {
      evaluator.report(key, e);
      return null;
    }
  }

  /** Reads an argument of a user plugin. If it is invalid, records the problem and returns null. */
  @Nullable
  Argument custom(String key, ConfigValue value) {
    try {
      if (!(value instanceof ConfigList list)) {
        return single(key, value);
      }
      List<Object> values = new ArrayList<>();
      String unit = "";
      for (ConfigValue entry : list) {
        Argument argument = single(key, entry);
        values.add(argument.value());
        unit = argument.unit();
      }
      return new Argument(List.copyOf(values), unit);
    } catch (ValueException e) {
      evaluator.report(key, e);
      return null;
    }
  }

  private Argument single(String key, ConfigValue value) throws ValueException {
    return switch (value.valueType()) {
      case BOOLEAN -> new Argument(value.unwrapped(), "");
      case NUMBER, STRING -> numberOrText(key, value);
      case LIST, OBJECT, NULL -> throw new ValueException("must be a number, a string, true or false, or a list of these");
    };
  }

  /** Evaluates an expression. Text that is no expression, and does not look like one, stays a string. */
  private Argument numberOrText(String key, ConfigValue value) throws ValueException {
    try {
      Term quantity = evaluator.argument(key, value);
      return new Argument(quantity.value(), quantity.dimension().unit());
    } catch (ValueException e) {
      String text = ValueText.of(value);
      if (e.isConsequence() || ARITHMETIC.matcher(text).matches()) {
        throw e;
      }
      return new Argument(text, "");
    }
  }
}
