package io.entrain.config.loading;

import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import io.entrain.config.DatasetReference;
import io.entrain.config.EquationCellConfig.Varying;
import io.entrain.config.Formula;
import io.entrain.config.NeuronValues;
import io.entrain.config.catalog.SimilarNames;
import io.entrain.config.expression.Dimension;
import io.entrain.config.expression.Expression;
import io.entrain.config.expression.Term;
import io.entrain.config.expression.ValueException;
import io.entrain.config.expression.ValueText;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Evaluates the parameters of a cell that is written as equations. They can use each other, and the parameters of the network. */
final class CellParameters implements Expression.Scope {
  static final String KEY = CellBlock.KEY + ".parameters";

  private final Evaluator evaluator;
  private final PerNeuronReader perNeuron;
  private final CellBlock block;
  private final Map<String, ConfigValue> written;
  private final int firstVariable;
  private final Map<String, Term> terms = new HashMap<>();
  private final List<Varying> varying = new ArrayList<>();
  private final Set<String> used = new HashSet<>();

  /** Each of these parameters waits for the value of the next. Recursion would multiply the nesting that each expression may have. */
  private final Deque<String> waiting = new ArrayDeque<>();

  /** {@code firstVariable}: the index for the first parameter that differs between neurons. */
  CellParameters(Evaluator evaluator, PerNeuronReader perNeuron, CellBlock block, Map<String, ConfigValue> written, int firstVariable) {
    this.evaluator = evaluator;
    this.perNeuron = perNeuron;
    this.block = block;
    this.written = written;
    this.firstVariable = firstVariable;
  }

  /** Returns what each name stands for. */
  Map<String, Term> evaluate() throws ValueException {
    for (String first : written.keySet()) {
      waiting.addLast(first);
      while (!waiting.isEmpty()) {
        String name = waiting.getLast();
        try {
          if (!terms.containsKey(name)) {
            terms.put(name, read(KEY + "." + name, Objects.requireNonNull(written.get(name))));
          }
          waiting.removeLast();
        } catch (ValueException e) {
          if (waiting.getLast().equals(name)) {
            throw e;
          }
        }
      }
    }
    return terms;
  }

  List<Varying> varying() {
    return varying;
  }

  /** The parameters that other ones use, and {@code dt} if one uses that. */
  Set<String> used() {
    return used;
  }

  private Term read(String key, ConfigValue value) throws ValueException {
    block.at(key, value);
    int neurons = (int) evaluator.number("Ncells");
    if (value instanceof ConfigObject object && object.containsKey("values")) {
      return withUnit(key, block.block("values", "unit"), neurons);
    }
    if (value instanceof ConfigObject || value instanceof ConfigList) {
      List<Dimension> dimensions = new ArrayList<>();
      NeuronValues values = perNeuron.several(value, neurons, number -> {
        Term term = number(CellBlock.text(number));
        dimensions.add(term.dimension());
        return in(dimensions.getFirst(), term);
      });
      return shown(key, values, dimensions.isEmpty() ? Dimension.NUMBER : dimensions.getFirst());
    }
    if (DatasetReference.isMeantBy(ValueText.of(value))) {
      throw new ValueException("a dataset is written as { values = \"file.h5:/name\", unit = mV }");
    }
    Term term = number(CellBlock.text(value));
    return shown(key, new NeuronValues.Uniform(term.value()), term.dimension());
  }

  /** A list or a dataset of plain numbers, and their unit. */
  private Term withUnit(String key, ConfigObject object, int neurons) throws ValueException {
    Term unit = number(ValueText.withUnit("1", object.containsKey("unit") ? CellBlock.text(block.at(key, object, "unit")) : ""));
    ConfigValue values = block.at(key, object, "values");
    if (values instanceof ConfigList) {
      NeuronValues listed = perNeuron.several(values, neurons, each -> in(Dimension.NUMBER, number(CellBlock.text(each))) * unit.value());
      block.at(key, object);
      return shown(key, listed, unit.dimension());
    }
    Shown<NeuronValues> dataset = perNeuron.dataset(key + ".values", ValueText.of(values), unit.value());
    block.parameters().addAll(dataset.parameters());
    block.at(key + ".unit", object);
    block.show(ValueText.plain(unit.value()), unit.dimension().unit());
    return variable(key, dataset.value(), unit.dimension());
  }

  private Term shown(String key, NeuronValues values, Dimension dimension) {
    block.show(PerNeuronText.of(values), dimension.unit());
    return values instanceof NeuronValues.Uniform(double value) ? Term.constant(value, dimension) : variable(key, values, dimension);
  }

  private Term variable(String key, NeuronValues values, Dimension dimension) {
    varying.add(new Varying(key, values));
    return new Term(new Formula.Variable(firstVariable + varying.size() - 1), dimension);
  }

  private Term number(String text) throws ValueException {
    Term term = Expression.ofCell(text, this);
    if (!Float.isFinite((float) term.value())) {
      throw new ValueException("must be finite in single precision, but is " + ValueText.plain(term.value()));
    }
    return term;
  }

  private static double in(Dimension dimension, Term term) throws ValueException {
    if (!term.dimension().equals(dimension)) {
      throw new ValueException("each value must be %s, not %s".formatted(dimension, term.dimension()));
    }
    return term.value();
  }

  @Override
  public @Nullable Term term(String name) throws ValueException {
    if (!written.containsKey(name) || name.equals(waiting.getLast())) {
      if (name.equals("dt")) {
        used.add(name);
      }
      return evaluator.usedBy(KEY + "." + waiting.getLast(), name);
    }
    Term term = terms.get(name);
    if (term == null) {
      String cycle = "depends on itself: " + String.join(" -> ", waiting) + " -> " + name;
      if (!waiting.contains(name)) {
        waiting.addLast(name); // then this is no cycle, and the evaluation is repeated afterwards
      }
      throw new ValueException(cycle);
    }
    if (!(term.formula() instanceof Formula.Constant)) {
      throw new ValueException("'" + name + "' differs between neurons, so only the equations can use it");
    }
    used.add(name);
    return term;
  }

  @Override
  public String hint(String name) {
    return SimilarNames.hint(name, written.keySet().stream().filter(other -> !other.equals(name)).toList());
  }
}
