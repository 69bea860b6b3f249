package io.entrain.training.experiment;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.config.expression.Condition;
import io.entrain.config.expression.ValueException;
import io.entrain.network.PermittedSynapses;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Permits plastic synapses by what is known of both neurons, such as {@code from.area == "TH" && to.area == "ALM"}. Neurons that do not
 * differ in the columns of the condition are compared only once.
 */
public final class ConnectionRule implements PermittedSynapses {
  private static final String FROM = "from.";
  private static final String TO = "to.";

  /** Largest number of comparisons; it takes about a minute. */
  private static final long MAX_PAIRS = 1L << 30;

  private final int[] groupOfSource;
  private final int[] groupOfTarget;

  /** For each group of postsynaptic neurons, the permitted groups of presynaptic ones. */
  private final List<BitSet> permitted = new ArrayList<>();

  private ConnectionRule(String option, AttributeTable neurons, String condition, Predicate<UnaryOperator<String>> test) {
    List<Integer> sources = new ArrayList<>();
    List<Integer> targets = new ArrayList<>();
    groupOfSource = groups(neurons, condition, FROM, sources);
    groupOfTarget = groups(neurons, condition, TO, targets);
    if ((long) sources.size() * targets.size() > MAX_PAIRS) {
      throw new ConfigException(
          "%s %s: distinguishes %d kinds of neurons from %d others: use columns with fewer different values"
              .formatted(option, condition, sources.size(), targets.size()));
    }
    for (int target : targets) {
      BitSet from = new BitSet();
      for (int group = 0; group < sources.size(); group++) {
        int source = sources.get(group);
        from.set(
            group,
            test.test(
                column -> column.startsWith(FROM)
                    ? neurons.text(column.substring(FROM.length()), source)
                    : neurons.text(column.substring(TO.length()), target)));
      }
      permitted.add(from);
    }
  }

  /**
   * Creates a rule from a condition.
   *
   * @param option where the condition comes from, for messages
   * @param neurons what is known of each neuron
   * @throws ConfigException if the text is not a condition on their columns
   */
  public static ConnectionRule of(String option, AttributeTable neurons, String condition) {
    try {
      return new ConnectionRule(option, neurons, condition, Condition.parse(condition, columns(neurons)));
    } catch (ValueException e) {
      throw new ConfigException(option + " " + condition + ": " + e.getMessage(), e);
    }
  }

  private static Condition.Columns columns(AttributeTable neurons) {
    return new Condition.Columns() {
      @Override
      public List<String> columns() {
        return Stream.of(FROM, TO).flatMap(side -> neurons.columns().stream().map(side::concat)).toList();
      }

      @Override
      public boolean has(String column) {
        return (column.startsWith(FROM) || column.startsWith(TO)) && neurons.has(column.substring(column.indexOf('.') + 1));
      }

      @Override
      public boolean isBoolean(String column) {
        return neurons.isBoolean(column.substring(column.indexOf('.') + 1));
      }

      @Override
      public List<String> texts(String column) {
        return neurons.texts(column.substring(column.indexOf('.') + 1));
      }
    };
  }

  /**
   * Groups the neurons by the columns that the condition names with {@code side}.
   *
   * @param first first neuron of each group; written
   */
  private static int[] groups(AttributeTable neurons, String condition, String side, List<Integer> first) {
    String text = condition.toLowerCase(Locale.ROOT);
    List<String> columns =
        neurons.columns().stream().filter(column -> text.contains(side + column.toLowerCase(Locale.ROOT))).toList();
    Map<List<String>, Integer> known = new HashMap<>();
    int[] groups = new int[neurons.rows()];
    for (int neuron = 0; neuron < groups.length; neuron++) {
      int row = neuron;
      List<String> cells = columns.stream().map(column -> neurons.text(column, row)).toList();
      Integer group = known.putIfAbsent(cells, first.size());
      if (group == null) {
        group = first.size();
        first.add(neuron);
      }
      groups[neuron] = group;
    }
    return groups;
  }

  @Override
  public int group(int postsynaptic) {
    return groupOfTarget[postsynaptic];
  }

  @Override
  public boolean permits(int presynaptic, int group) {
    return permitted.get(group).get(groupOfSource[presynaptic]);
  }
}
