package io.entrain.recordings.synapse;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.config.ConfigException;
import io.entrain.config.expression.Condition;
import io.entrain.engine.linalg.BitSets;
import io.entrain.files.SafeText;
import io.entrain.network.EdgeList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/** Finds the neurons that a file of synapses names by their numbers or their ids. */
final class NeuronLookup {
  private static final String ID = "id";
  private static final int UNKNOWN = -1;
  private static final int REPEATED = -2;

  private final SynapseSource source;
  private final EdgeList edges;
  private final List<String> names;
  private final boolean isMatrix;
  private final AttributeTable neurons;
  private final int feedForward;

  /** For each name, the number that it is, or NaN. */
  private final double[] numbers;

  /** For each name, the neuron with this id, from 0. Feed-forward neurons follow the others, and are called {@code input 0} and so on. */
  private final int[] withId;

  /** The ends of {@code edges} are positions in {@code names}. {@code neurons}: without rows if their number is not known. */
  NeuronLookup(SynapseSource source, EdgeList edges, List<String> names, boolean isMatrix, AttributeTable neurons, int feedForward) {
    this.source = source;
    this.edges = edges;
    this.names = names;
    this.isMatrix = isMatrix;
    this.neurons = neurons;
    this.feedForward = feedForward;
    numbers = names.stream().mapToDouble(Condition::number).toArray();
    Map<String, Integer> exact = new HashMap<>();
    Map<String, Integer> byValue = new HashMap<>();
    List<String> ids = neurons.texts(ID);
    for (int neuron : Indices.where(ids.size(), row -> !ids.get(row).isEmpty())) {
      exact.merge(ids.get(neuron), neuron, (_, _) -> REPEATED);
      byValue.merge(value(ids.get(neuron)), neuron, (_, _) -> REPEATED);
    }
    IntStream.range(0, feedForward).forEach(input -> exact.putIfAbsent("input " + input, neurons.rows() + input));
    withId = names.stream().mapToInt(name -> exact.getOrDefault(name, byValue.getOrDefault(value(name), UNKNOWN))).toArray();
  }

  /** The same text for 7, 7.0 and 7e0. Longer numbers than a {@code double} can tell apart stay as they are. */
  private static String value(String name) {
    double number = Condition.number(name);
    return number == Math.rint(number) && Math.abs(number) < 1e15 ? AttributeTable.cell(number) : name;
  }

  /** The synapses with the neurons at their ends. Whether the network has a neuron with a number is left to its wiring. */
  EdgeList resolve(Naming naming, Consumer<String> notes) {
    IntUnaryOperator neuron = switch (naming) {
      case NUMBER -> name -> numbered(name, 1);
      case INDEX -> name -> numbered(name, 0);
      case ID -> byId();
      case UNSTATED -> byNumberIfPossible(notes);
    };
    int[] found = IntStream.range(0, names.size()).map(neuron).toArray();
    boolean fromInputs = Arrays.stream(edges.from()).anyMatch(name -> Double.isNaN(numbers[name]) && withId[name] >= neurons.rows());
    EdgeList.Shape shape = edges.shape() == null && neurons.rows() > 0 && (isMatrix || fromInputs)
        ? new EdgeList.Shape(neurons.rows(), neurons.rows() + (fromInputs ? feedForward : 0))
        : edges.shape();
    return new EdgeList(
        edges.file(), Arrays.stream(edges.from()).map(name -> found[name]).toArray(),
        Arrays.stream(edges.to()).map(name -> found[name]).toArray(), edges.weights(), edges.lines(), shape);
  }

  /** The ids of a network that has none are its numbers from 0. People also count them from 1, so the first or the last one must occur. */
  private IntUnaryOperator byId() {
    if (neurons.has(ID)) {
      return this::identified;
    }
    int first = occurs(0) ? 0 : 1;
    IntUnaryOperator neuron = name -> withId[name] >= 0 ? withId[name] : numbered(name, first);
    if (first == 1 && !occurs(neurons.rows()) && !names.isEmpty() && all(name -> neuron.applyAsInt(name) >= 0)) {
      throw source.refusal(
          "names neurons by ids, but the network has none",
          "write them into a column id of neurons.csv, or say how they count: " + advice("number") + " from 1, or with _index from 0");
    }
    return neuron;
  }

  private IntUnaryOperator byNumberIfPossible(Consumer<String> notes) {
    BitSet targets = BitSets.of(Arrays.stream(edges.to()));
    int asIds = count(name -> withId[name] != UNKNOWN);
    int asNumbers = count(name -> isNumber(numbers[name], neurons.rows() + (targets.get(name) ? 0 : feedForward)));
    if (neurons.has(ID) ? asIds > asNumbers : isMatrix && occurs(0)) {
      notes.accept("the neurons are read as " + (neurons.has(ID) ? "ids" : "numbers from 0") + ", because they cannot be numbers from 1");
      return byId();
    } else if (asIds == names.size() && !all(name -> withId[name] == numbers[name] - 1)) {
      if (Arrays.stream(neurons.numbers(ID)).allMatch(id -> isNumber(id, neurons.rows()))) {
        throw source.refusal(
            "does not say whether it has the numbers of the neurons or their ids, which are the same numbers in another order",
            "say so: " + advice("number") + ", or with _id");
      }
      notes.accept("the neurons are read as numbers from 1; if these are their ids, " + advice(ID));
    }
    return name -> {
      if (numbers[name] == 0) {
        throw refusal(name, "must be a number from 1; if the file counts from 0, " + advice("index"));
      }
      return numbered(name, 1);
    };
  }

  private static boolean isNumber(double number, int last) {
    return number == Math.rint(number) && number >= 1 && number <= last;
  }

  /** How the user says in which way neurons are named. */
  private String advice(String kind) {
    return isMatrix
        ? "give %s post_%s,pre_%2$s (rows first)".formatted(source.axesOption(), kind)
        : "give %s from_%s=NAME,to_%2$s=NAME,...".formatted(source.columnsOption(), kind);
  }

  private int numbered(int name, int first) {
    double number = numbers[name];
    if (Double.isNaN(number) || Math.abs(number) >= Integer.MAX_VALUE) {
      throw refusal(name, "must be the number of a neuron, from " + first + ", or be in a column id of neurons.csv");
    } else if (number != Math.rint(number)) {
      throw refusal(name, "must be a whole number");
    } else if (first == 0 && edges.shape() == null && neurons.rows() > 0 && number >= neurons.rows() + feedForward) {
      throw refusal(name, "must be 0 to " + (neurons.rows() - 1) + ", because the file counts from 0");
    }
    return (int) number - first;
  }

  private int identified(int name) {
    if (withId[name] < 0) {
      throw refusal(name, withId[name] == UNKNOWN ? "must be in the column id of neurons.csv" : "is the id of several neurons");
    }
    return withId[name];
  }

  private ConfigException refusal(int name, String rule) {
    String what = "names neuron " + SafeText.printable(names.get(name));
    return IntStream.range(0, edges.size()).filter(edge -> edges.from()[edge] == name || edges.to()[edge] == name)
        .filter(_ -> !isMatrix).mapToObj(edge -> edges.refused(edge, what, rule)).findFirst()
        .orElseGet(() -> new ConfigException(edges.file() + ": " + what + ": " + rule));
  }

  private boolean occurs(int number) {
    return count(name -> numbers[name] == number) > 0;
  }

  private boolean all(IntPredicate holds) {
    return count(holds) == names.size();
  }

  private int count(IntPredicate holds) {
    return Indices.where(names.size(), holds).length;
  }
}
