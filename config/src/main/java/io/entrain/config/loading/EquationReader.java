package io.entrain.config.loading;

import static io.entrain.config.Operation.ADD;
import static io.entrain.config.Operation.DIVIDE;
import static io.entrain.config.Operation.MAX;
import static io.entrain.config.Operation.MULTIPLY;
import static io.entrain.config.Operation.SUBTRACT;
import static io.entrain.config.loading.CellBlock.KEY;

import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import io.entrain.config.CellConfig;
import io.entrain.config.CellEquations;
import io.entrain.config.CellEquations.Assignment;
import io.entrain.config.EquationCellConfig;
import io.entrain.config.Formula;
import io.entrain.config.LifConfig;
import io.entrain.config.Operation;
import io.entrain.config.catalog.SimilarNames;
import io.entrain.config.expression.Dimension;
import io.entrain.config.expression.Equation;
import io.entrain.config.expression.Expression;
import io.entrain.config.expression.Term;
import io.entrain.config.expression.ValueException;
import io.entrain.config.expression.ValueText;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads a cell model that is written as equations, checks its names and units, and turns it into {@link CellEquations}. */
final class EquationReader implements Expression.Scope {
  private static final String STATE = KEY + ".state";
  private static final Formula.Variable POTENTIAL = new Formula.Variable(CellEquations.POTENTIAL);
  private static final Formula.Variable INPUT = new Formula.Variable(CellEquations.INPUT);
  private static final Formula.Variable NOT_REFRACTORY = new Formula.Variable(CellEquations.NOT_REFRACTORY);
  private static final Formula.Variable NOT_HELD = new Formula.Variable(CellEquations.NOT_HELD);

  private final Evaluator evaluator;
  private final PerNeuronReader perNeuron;
  private final CellBlock block;

  /** What each name stands for in the setting that is being read. */
  private final Map<String, Term> names = new HashMap<>();

  private final Map<String, Formula.Variable> states = new HashMap<>();
  private final Set<String> used = new HashSet<>();
  private final Set<String> derivatives = new HashSet<>();
  private StepDependencies dependencies = new StepDependencies();
  private int variables;

  EquationReader(Evaluator evaluator, PerNeuronReader perNeuron) {
    this.evaluator = evaluator;
    this.perNeuron = perNeuron;
    block = new CellBlock(evaluator);
  }

  /** Whether the user has chosen such a model, or has tried to. */
  static boolean isChosen(Evaluator evaluator) {
    ConfigValue value = evaluator.provenance().value(KEY);
    return value instanceof ConfigObject || EquationCellConfig.NAME.equals(value.unwrapped());
  }

  /** Records the first problem, because later ones usually follow from it, and then returns {@code lif}. */
  Shown<CellConfig> read(LifConfig lif) {
    try {
      block.show(EquationCellConfig.NAME, "");
      return new Shown<>(cell(lif, block.block("parameters", "state", "step", "threshold", "reset", "scale")), block.parameters());
    } catch (ValueException e) {
      block.report(e);
      return new Shown<>(lif, List.of());
    }
  }

  private CellConfig cell(LifConfig lif, ConfigObject model) throws ValueException {
    if (!evaluator.valid("dt", "Ncells", "Ne")) {
      throw ValueException.consequence();
    }
    block.at(KEY, model, "state");
    SortedMap<String, ConfigValue> state = block.definitions();
    ConfigValue firstPotential = state.remove("v");
    if (firstPotential == null) {
      throw new ValueException("must have the membrane potential v, with its value before a trial");
    }
    Map<String, ConfigValue> written = new TreeMap<>();
    if (model.containsKey("parameters")) {
      block.at(KEY, model, "parameters");
      written = block.definitions();
    }
    CellParameters parameters = new CellParameters(evaluator, perNeuron, block, written, CellEquations.FIRST_STATE + state.size());
    names.putAll(parameters.evaluate());
    names.put("dt", Term.constant(evaluator.number("dt"), Dimension.TIME));
    variables = CellEquations.FIRST_STATE + state.size() + parameters.varying().size();

    Term initial = initialPotential(firstPotential);
    Term potentialScale = scale(model, "potential", initial.dimension());
    Term currentScale = scale(model, "current", initial.dimension());
    List<Assignment> begin = begin(initial.dimension(), state);
    block.at(KEY + ".reset", model.getOrDefault("reset", ConfigValueFactory.fromIterable(List.of()).withOrigin(model.origin())));
    List<Assignment> reset = lines(KEY + ".reset", false);
    List<Assignment> step = step(model, currentScale);
    used.addAll(parameters.used());
    for (Map.Entry<String, ConfigValue> parameter : written.entrySet()) {
      if (!used.contains(parameter.getKey())) {
        block.at(CellParameters.KEY + "." + parameter.getKey(), parameter.getValue());
        throw new ValueException("no equation uses this parameter" + SimilarNames.hint(parameter.getKey(), used));
      }
    }
    Formula scale = potentialScale.formula();
    CellEquations equations = new CellEquations(
        states(step.getLast().value()), variables, initial.formula().with(DIVIDE, scale), scaled(begin, scale), scaled(step, scale),
        scaled(reset, scale));
    return new EquationCellConfig(lif, equations, parameters.varying(), withUnit(potentialScale), withUnit(currentScale));
  }

  /** A model that uses {@code dt} may integrate any variable by its own lines. */
  private List<CellEquations.State> states(Formula threshold) {
    BitSet compared = dependencies.readBy(threshold);
    return states.entrySet().stream()
        .map(
            state -> new CellEquations.State(
                state.getValue().index(), state.getKey(), derivatives.contains(state.getKey()) || used.contains("dt"),
                compared.get(state.getValue().index())))
        .sorted(Comparator.comparingInt(CellEquations.State::variable)).toList();
  }

  private static CellConfig.Scale withUnit(Term scale) {
    return new CellConfig.Scale(scale.value(), scale.dimension().unit());
  }

  private Term initialPotential(ConfigValue value) throws ValueException {
    Term normal = new Term(INPUT, Dimension.NUMBER);
    names.putIfAbsent("z", normal);
    Term initial = initialValue("v", value);
    names.remove("z", normal);
    return initial;
  }

  private Term initialValue(String name, ConfigValue value) throws ValueException {
    String text = CellBlock.text(block.at(STATE + "." + name, value));
    if (names.containsKey(name)) {
      throw new ValueException(name + " is also a parameter");
    }
    block.show(text, "");
    Term initial = Expression.ofCell(text, this);
    requireFinite(initial.formula());
    return initial;
  }

  /** What a potential or a current of 1 in the network is in this cell. */
  private Term scale(ConfigObject model, String name, Dimension ofPotential) throws ValueException {
    if (!model.containsKey("scale")) {
      if (ofPotential.equals(Dimension.NUMBER)) {
        return Term.constant(1, Dimension.NUMBER);
      }
      block.at(KEY, model);
      throw new ValueException(
          "v has a unit, so it needs scale { potential = ..., current = ... }: the distance from rest to threshold, and the current "
              + "that holds the cell there");
    }
    block.at(KEY, model, "scale");
    Term scale = Expression.ofCell(CellBlock.text(block.at(KEY + ".scale", block.block("potential", "current"), name)), this);
    if (!(scale.formula() instanceof Formula.Constant(double value) && (float) value > 0 && Float.isFinite((float) value))) {
      throw new ValueException("must be positive and finite, and the same for all neurons");
    }
    if (name.equals("potential")) {
      require("it", ofPotential, scale);
    }
    block.show(ValueText.plain(value), scale.dimension().unit());
    return scale;
  }

  /** Defines the state variables. Their initial values can use that of the potential. */
  private List<Assignment> begin(Dimension ofPotential, Map<String, ConfigValue> state) throws ValueException {
    names.put("v", new Term(POTENTIAL, ofPotential));
    states.put("v", POTENTIAL);
    List<Assignment> begin = new ArrayList<>();
    Map<String, Term> defined = new HashMap<>();
    for (Map.Entry<String, ConfigValue> entry : state.entrySet()) {
      Term initial = initialValue(entry.getKey(), entry.getValue());
      Formula.Variable variable = new Formula.Variable(CellEquations.FIRST_STATE + begin.size());
      begin.add(new Assignment(variable.index(), initial.formula()));
      states.put(entry.getKey(), variable);
      defined.put(entry.getKey(), new Term(variable, initial.dimension()));
    }
    names.putAll(defined);
    return begin;
  }

  private List<Assignment> step(ConfigObject model, Term currentScale) throws ValueException {
    names.put("I", new Term(INPUT.with(MULTIPLY, currentScale.formula()), currentScale.dimension()));
    names.put("not_refractory", new Term(NOT_REFRACTORY, Dimension.NUMBER));
    block.at(KEY, model, "step");
    List<Assignment> step = lines(KEY + ".step", true);
    if (step.stream().noneMatch(assignment -> assignment.variable() == CellEquations.POTENTIAL) || !used.contains("I")) {
      throw new ValueException("must change the potential v, and use the input current I");
    }
    String threshold = CellBlock.text(block.at(KEY, model, "threshold"));
    Formula margin = Equation.condition(threshold, this);
    requireFinite(margin);
    block.show(threshold, "");
    step.add(new Assignment(CellEquations.ABOVE_THRESHOLD, margin.with(MAX, Formula.Constant.ZERO)));
    return step;
  }

  /** Reads the lines of the step or the reset. Derivatives are computed in their place, and applied together at the end (forward Euler). */
  private List<Assignment> lines(String key, boolean isStep) throws ValueException {
    ConfigValue whole = evaluator.provenance().value(key);
    List<ConfigValue> lines = block.lines();
    dependencies = new StepDependencies();
    List<Assignment> assignments = new ArrayList<>();
    Map<String, Assignment> eulerSteps = new LinkedHashMap<>();
    Map<String, ConfigValue> intermediates = new LinkedHashMap<>();
    for (ConfigValue line : lines) {
      Equation equation = Equation.parse(CellBlock.text(block.at(key, line)), this);
      String name = equation.name();
      Formula value = equation.value().formula();
      requireFinite(value);
      Formula.Variable state = states.get(name);
      if (state == null && !equation.derivative() && !names.containsKey(name)) {
        names.put(name, new Term(stored(value, assignments), equation.value().dimension()));
        intermediates.put(name, line);
        used.remove(name);
      } else if (state == null) {
        throw new ValueException("'" + name + "' is no state variable, so it cannot change" + SimilarNames.hint(name, states.keySet()));
      } else if (!equation.derivative()) {
        require(name, Objects.requireNonNull(names.get(name)).dimension(), equation.value());
        assignments.add(new Assignment(state.index(), isStep && state.equals(POTENTIAL) ? unlessHeld(value) : value));
        dependencies.assign(state.index(), value);
      } else if (isStep && !eulerSteps.containsKey(name)) {
        require("d" + name + "/dt", Objects.requireNonNull(names.get(name)).dimension().over(Dimension.TIME), equation.value());
        Formula change = stored(value, assignments).with(MULTIPLY, new Formula.Constant(evaluator.number("dt")));
        eulerSteps.put(
            name, new Assignment(state.index(), state.with(ADD, state.equals(POTENTIAL) ? change.with(MULTIPLY, NOT_HELD) : change)));
        derivatives.add(name);
      } else {
        throw new ValueException("a variable can have one derivative, and only in the step");
      }
    }
    forget(key, intermediates);
    block.at(key, whole);
    block.show(String.join("; ", lines.stream().map(ValueText::of).toList()), "");
    assignments.addAll(eulerSteps.values());
    return assignments;
  }

  /** Ends the scope of intermediate results. One that is not used is most likely a misspelled state variable. */
  private void forget(String key, Map<String, ConfigValue> intermediates) throws ValueException {
    for (Map.Entry<String, ConfigValue> line : intermediates.entrySet()) {
      String name = line.getKey();
      names.remove(name);
      if (!used.remove(name)) {
        block.at(key, line.getValue());
        String hint = SimilarNames.hint(name, states.keySet());
        throw new ValueException("'" + name + "' is no state variable, and no later line uses it" + hint);
      }
    }
  }

  /** Keeps the value that a formula has now, for later lines. */
  private Formula stored(Formula value, List<Assignment> assignments) {
    if (value instanceof Formula.Constant) {
      return value;
    }
    assignments.add(new Assignment(variables, value));
    dependencies.assign(variables, value);
    return new Formula.Variable(variables++);
  }

  private static Formula unlessHeld(Formula potential) {
    Formula held = POTENTIAL.with(MULTIPLY, Formula.Constant.ONE.with(SUBTRACT, NOT_HELD));
    return potential.with(MULTIPLY, NOT_HELD).with(ADD, held);
  }

  /** Converts the potential to the unit of the equations, and back afterwards. */
  private static List<Assignment> scaled(List<Assignment> assignments, Formula scale) {
    List<Assignment> all = new ArrayList<>(assignments);
    if (!scale.equals(Formula.Constant.ONE)) {
      all.addFirst(new Assignment(CellEquations.POTENTIAL, POTENTIAL.with(MULTIPLY, scale)));
      all.addLast(new Assignment(CellEquations.POTENTIAL, POTENTIAL.with(DIVIDE, scale)));
    }
    return all;
  }

  private static void require(String what, Dimension dimension, Term value) throws ValueException {
    if (!value.dimension().equals(dimension)) {
      throw new ValueException("%s must be %s, not %s".formatted(what, dimension, value.dimension()));
    }
  }

  private static void requireFinite(Formula formula) throws ValueException {
    if (formula instanceof Formula.Applied(Operation operation, Formula left, Formula right)) {
      if (operation == DIVIDE && right instanceof Formula.Constant(double divisor) && (float) divisor == 0) {
        throw new ValueException("divides by 0");
      }
      requireFinite(left);
      requireFinite(right);
    } else if (formula instanceof Formula.Constant(double value) && !Float.isFinite((float) value)) {
      throw new ValueException("must be finite in single precision, but a part of it is " + ValueText.plain(value));
    }
  }

  @Override
  public @Nullable Term term(String name) {
    Term term = names.get(name);
    if (term != null) {
      used.add(name);
    }
    return term;
  }

  @Override
  public String hint(String name) {
    String similar = SimilarNames.hint(name, names.keySet());
    return similar.isEmpty() ? "; known here are " + String.join(", ", new TreeMap<>(names).keySet()) : similar;
  }
}
