package io.entrain.training.experiment;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.RowList;
import io.entrain.config.ConfigException;
import io.entrain.config.PopulationConfig;
import io.entrain.config.expression.Condition;
import io.entrain.training.metrics.RecordedUnits;
import io.entrain.training.metrics.TestResults;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Locale;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The neurons of a network, for conditions. Columns are those of {@code neurons.csv} and, unless it has them itself, {@value #NUMBER} (from
 * 1) and {@value #EXCITATORY}. Feed-forward neurons, which follow the others, can be chosen only by the column {@value #FEED_FORWARD}.
 * A comparison of a column that hidden neurons lack never selects them, and they are neither excitatory nor inhibitory.
 */
public final class ChoosableNeurons {
  private static final String NUMBER = "neuron";
  private static final String EXCITATORY = "excitatory";
  private static final String FEED_FORWARD = "feedforward";

  private static final Pattern LIST = Pattern.compile(RowList.FORM);

  private final AttributeTable table;
  private final PopulationConfig population;
  private final RecordedUnits units;

  /** @param attributes what is known of the neurons, without the feed-forward ones */
  public ChoosableNeurons(AttributeTable attributes, PopulationConfig population) {
    this.population = population;
    units = RecordedUnits.of(attributes);
    int neurons = units.allNeurons();
    AttributeTable known = attributes;
    if (!known.has(NUMBER)) {
      known = known.with(NUMBER, IntStream.rangeClosed(1, neurons).asDoubleStream().toArray());
    }
    if (!known.has(EXCITATORY)) {
      String[] signs = texts(neurons, population::isExcitatory);
      Arrays.fill(signs, units.count(), neurons, "");
      known = known.with(EXCITATORY, signs);
    }
    known = withoutEmptyCellsOfHidden(known);
    int all = neurons + population.feedForward();
    table = population.feedForward() == 0
        ? known
        : known.select(IntStream.range(0, all).map(neuron -> neuron < neurons ? neuron : -1).toArray())
            .with(FEED_FORWARD, texts(all, neuron -> neuron >= neurons));
  }

  /** An empty area stays, because the units without an area have their own hidden neurons. */
  private AttributeTable withoutEmptyCellsOfHidden(AttributeTable known) {
    AttributeTable marked = known;
    for (String column : known.columns()) {
      if (units.hiddenCount() > 0 && !column.equalsIgnoreCase(TestResults.AREA)) {
        String[] cells = known.texts(column).toArray(String[]::new);
        Arrays.setAll(cells, neuron -> units.isHidden(neuron) && cells[neuron].isEmpty() ? Condition.NOT_APPLICABLE : cells[neuron]);
        marked = marked.with(column, cells);
      }
    }
    return marked;
  }

  private static String[] texts(int rows, IntPredicate holds) {
    return IntStream.range(0, rows).mapToObj(row -> String.valueOf(holds.test(row))).toArray(String[]::new);
  }

  /**
   * The neurons for which a condition holds, a percentage of them, evenly distributed, or those of a list such as {@code 1:16,20}.
   *
   * @param option where the condition comes from, for messages
   * @throws ConfigException if it is not a condition on the columns, or holds for no neuron
   */
  public BitSet matching(String option, String condition) {
    BitSet chosen = new BitSet();
    if (isShare(condition)) {
      boolean[] share = NeuronAttributes.share(option, condition, units.allNeurons());
      IntStream.range(0, share.length).filter(neuron -> share[neuron]).forEach(chosen::set);
    } else if (LIST.matcher(condition.strip()).matches()) {
      IntStream.of(inOrder(option, condition)).forEach(chosen::set);
    } else {
      boolean[] matches = table.matching(option, condition);
      int end = names(condition, FEED_FORWARD) ? matches.length : units.allNeurons();
      IntStream.range(0, end).filter(neuron -> matches[neuron]).forEach(chosen::set);
    }
    if (chosen.isEmpty()) {
      String hint = units.hiddenCount() > 0 ? "; role == 'hidden' selects the hidden neurons" : "";
      throw new ConfigException(option + " " + condition + ": selects no neuron" + hint);
    }
    return chosen;
  }

  /** The same neurons in the order of their list; ascending if the condition is no list. */
  public int[] inOrder(String option, String condition) {
    int all = units.allNeurons();
    return LIST.matcher(condition.strip()).matches()
        ? RowList.parse(condition.strip(), all, _ -> option + " " + condition + ": neurons must be 1 to " + all)
        : matching(option, condition).stream().toArray();
  }

  /** Whether a condition is a percentage of the neurons. */
  public static boolean isShare(String condition) {
    return condition.strip().endsWith("%");
  }

  int feedForward() {
    return population.feedForward();
  }

  /** Which synapses exist for a condition on their two neurons. */
  SynapseCondition synapses(String option, String condition) {
    ConnectionRule rule = ConnectionRule.of(option, table, condition);
    int end = names(condition, "from." + FEED_FORWARD) ? table.rows() : units.allNeurons();
    return (from, to) -> from < end && rule.permits(from, rule.group(to));
  }

  private static boolean names(String condition, String column) {
    return Arrays.asList(condition.toLowerCase(Locale.ROOT).split("[^\\p{L}\\p{Nd}_.]+")).contains(column);
  }

  @FunctionalInterface
  interface SynapseCondition {
    boolean holds(int presynaptic, int postsynaptic);
  }
}
