package io.entrain.config.loading;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValue;
import io.entrain.config.catalog.ParameterCatalog;
import io.entrain.config.catalog.ParameterKind;
import io.entrain.config.catalog.ParameterSpec;
import io.entrain.config.catalog.SimilarNames;
import io.entrain.config.catalog.ValueCorrection;
import io.entrain.config.expression.Expression;
import io.entrain.config.expression.Term;
import io.entrain.config.expression.ValueException;
import io.entrain.config.expression.ValueText;
import io.entrain.config.parsing.Problems;
import io.entrain.config.parsing.Provenance;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Evaluates parameters on first use, so that they can refer to each other in any order. */
final class Evaluator implements Expression.Scope {
  private final Problems problems;
  private final Provenance provenance;
  private final Map<String, Term> values = new HashMap<>();
  private final Set<String> invalid = new HashSet<>();
  private final Deque<String> evaluating = new ArrayDeque<>();

  Evaluator(Config config, Problems problems) {
    this.problems = problems;
    provenance = new Provenance(config);
    provenance.argument(ParameterCatalog.SIGN, config.getValue(ParameterCatalog.SIGN));
  }

  Provenance provenance() {
    return provenance;
  }

  /** The constant that the user chose. If there is none, the first: the catalogue has recorded a problem, or the value names a plugin. */
  <E extends Enum<E>> E choice(String key, Class<E> type) {
    String text = text(key).toUpperCase(Locale.ROOT);
    for (E constant : type.getEnumConstants()) {
      if (constant.name().equals(text)) {
        return constant;
      }
    }
    return type.getEnumConstants()[0];
  }

  /** Value of a parameter as text, as it is written in the user's file or in the defaults. */
  String text(String key) {
    return ValueText.of(provenance.value(key));
  }

  /** Evaluates all parameters that are a single number, and records problems. */
  void evaluateAll() {
    ParameterCatalog.all().stream().filter(spec -> spec.kind().numeric()).forEach(spec -> number(spec.key()));
  }

  /** Value of a parameter that is a single number, in the unit of its kind. If it is invalid, records the problem and returns NaN. */
  double number(String key) {
    Term quantity = quantity(key);
    return quantity == null ? Double.NaN : ParameterCatalog.require(key).kind().number(quantity);
  }

  /** Whether none of these parameters has a problem so far. */
  boolean valid(String... keys) {
    return invalid.stream().noneMatch(List.of(keys)::contains);
  }

  /** Evaluates an argument of a generator, whose value may have any dimension. {@code key}: its full name. */
  Term argument(String key, ConfigValue value) throws ValueException {
    return evaluateFor(key, () -> Expression.evaluate(ValueText.of(value), this));
  }

  /** The value of the parameter {@code name}, which the argument {@code key} uses; null if there is no such parameter. */
  @Nullable
  Term usedBy(String key, String name) throws ValueException {
    return ParameterCatalog.get(name) == null ? null : evaluateFor(key, () -> Objects.requireNonNull(term(name)));
  }

  /** Evaluates a value of the parameter or argument {@code key} as a number in the unit of {@code kind}. */
  double number(String key, ParameterKind kind, ConfigValue value) throws ValueException {
    return kind.number(evaluateFor(key, () -> inUnitsOf(kind, value)));
  }

  @Override
  public @Nullable Term term(String name) throws ValueException {
    ParameterSpec spec = ParameterCatalog.get(name);
    if (spec == null) {
      return null;
    }
    boolean single = spec.kind().numeric() || (spec.kind().canBeList() && ValueText.isSingle(provenance.value(name)));
    if (!single) {
      throw new ValueException("'" + name + "' is not a single number");
    }
    provenance.uses(evaluating.getLast(), name);
    if (evaluating.contains(name)) {
      throw cycle(name);
    }
    Term quantity = quantity(name);
    if (quantity == null) {
      throw ValueException.consequence();
    }
    return quantity;
  }

  @Override
  public String hint(String name) {
    return SimilarNames.hint(name, ParameterCatalog.keys());
  }

  /** Records that {@code key} is invalid, and the problem unless it was reported for another parameter. */
  void report(String key, ValueException problem) {
    invalid.add(key);
    if (!problem.isConsequence()) {
      String blamed = problem.blamed(key);
      String text = text(blamed);
      String rule =
          ValueCorrection.of(ParameterCatalog.get(blamed), text)
              .map(correction -> "%s; write %s = %s".formatted(correction.reason(), blamed, correction.value()))
              .orElse(problem.getMessage());
      problems.add(blamed, text, rule, provenance.place(blamed));
    }
  }

  /** Records that {@code key} breaks a rule, unless {@code key} or a parameter that it was computed from is already known to be invalid. */
  void reject(String key, String shown, String rule) {
    if (!invalid.contains(key) && !provenance.dependsOnAny(key, invalid)) {
      problems.add(key, shown, rule, provenance.place(key));
      invalid.add(key);
    }
  }

  /** Value of a parameter; null if it is invalid. */
  private @Nullable Term quantity(String key) {
    if (!values.containsKey(key) && !invalid.contains(key)) {
      try {
        ParameterKind kind = ParameterCatalog.require(key).kind();
        Term value = evaluateFor(key, () -> inUnitsOf(kind, provenance.value(key)));
        values.put(key, key.equals("refrac") && provenance.isDefault(key) && !evaluating.contains("dt") ? inWholeSteps(value) : value);
      } catch (ValueException e) {
        report(key, e);
      }
    }
    return values.get(key);
  }

  /** Rounds a time up. One that fits the time step keeps its bits, on which the digest depends, and which an expression would change. */
  private Term inWholeSteps(Term time) {
    double dt = number("dt");
    double steps = Math.ceil(time.value() / dt - 1e-6);
    return dt > 0 && steps - time.value() / dt > 1e-6 ? Term.constant(steps * dt, time.dimension()) : time;
  }

  private Term inUnitsOf(ParameterKind kind, ConfigValue value) throws ValueException {
    if (!ValueText.isSingle(value)) {
      throw new ValueException("must be a single number");
    }
    String text = ValueText.of(value);
    Term quantity = kind.quantity(text, Expression.evaluate(text, this));
    if (kind != ParameterKind.CHARGE && !Double.isFinite(quantity.value())) {
      throw new ValueException("must be finite, but is " + ValueText.plain(quantity.value()));
    }
    return quantity;
  }

  private ValueException cycle(String name) {
    List<String> path = new ArrayList<>(evaluating);
    path = path.subList(path.indexOf(name), path.size());
    String blamed = path.stream().filter(key -> !provenance.isDefault(key)).findFirst().orElse(name);
    return ValueException.blaming(blamed, "depends on itself: " + String.join(" -> ", path) + " -> " + name);
  }

  @FunctionalInterface
  private interface Evaluation {
    Term run() throws ValueException;
  }

  /** Runs an evaluation for {@code key}, which is on the stack meanwhile, so that cycles are found. */
  private Term evaluateFor(String key, Evaluation evaluation) throws ValueException {
    evaluating.addLast(key);
    try {
      return evaluation.run();
    } finally {
      evaluating.removeLast();
    }
  }
}
