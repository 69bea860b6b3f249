package io.entrain.training.initialisation;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.PluginConfig;
import io.entrain.config.PopulationConfig;
import io.entrain.network.EdgeList;
import io.entrain.network.InitialActivity;
import io.entrain.network.ListedWiring;
import io.entrain.network.PermittedSynapses;
import io.entrain.network.SynapseTable;
import io.entrain.recordings.synapse.SynapseList;
import io.entrain.training.experiment.ConnectionRule;
import io.entrain.training.experiment.ExperimentGenerator;
import io.entrain.training.experiment.TargetPlan;
import io.entrain.training.metrics.RecordedUnits;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The wiring that a user has chosen: listed in a file, or drawn by a plugin among the permitted synapses. */
final class WiringChoice {
  private final ExperimentConfig config;
  private final ExperimentGenerator generator;
  private final WiringOptions options;
  private final PermittedSynapses permitted;
  private final Optional<EdgeList> plastic;
  private final Optional<EdgeList> fixed;

  /**
   * @param neurons what is known of them
   * @param usual the synapses that are permitted unless the options name others
   * @param notes receives what the user should know about the files of synapses
   */
  WiringChoice(
      ExperimentConfig config, ExperimentGenerator generator, WiringOptions options, AttributeTable neurons, PermittedSynapses usual,
      Consumer<String> notes) {
    this.config = config;
    this.generator = generator;
    this.options = options;
    if (options.plastic().isPresent() && options.connect().isPresent()) {
      throw new ConfigException("--connect: applies to plastic synapses that are drawn, but --wiring lists them");
    }
    if (options.fixed().isPresent() && config.dynamics().synapses().k() == 0) {
      throw new ConfigException("--static-wiring: the network has no static synapses, because K = 0; set K to their number per neuron");
    }
    permitted = options.connect().<PermittedSynapses>map(condition -> ConnectionRule.of("--connect", neurons, condition))
        .orElse(usual);
    // The synapses of an embedding are there before any neuron is matched to a unit, so they cannot refer to its id.
    AttributeTable named = neurons.has(RecordedUnits.COLUMN) ? AttributeTable.ofRows(neurons.rows()) : neurons;
    Function<SynapseList, EdgeList> edges =
        list -> list.in(named, config.population().feedForward(), config.time().synapticDelayMs(), notes);
    plastic = options.plastic().map(edges);
    fixed = options.fixed().map(edges);
  }

  /** The populations with the excitatory neurons that the user has chosen. */
  static PopulationConfig population(PopulationConfig population, WiringOptions options, AttributeTable neurons) {
    if (options.couplings().isPresent()) {
      return population.with(options.couplings().get().excitatory());
    }
    if (options.excitatory().isEmpty()) {
      return population;
    }
    String condition = options.excitatory().get();
    boolean[] matches = neurons.matching("--excitatory", condition);
    BitSet excitatory = new BitSet();
    IntStream.range(0, matches.length).filter(neuron -> matches[neuron]).forEach(excitatory::set);
    if (excitatory.cardinality() != population.excitatory()) {
      throw new ConfigException(
          "--excitatory %s: holds for %d neurons, and Ne is %d; set Ne = %d in entrain.conf"
              .formatted(condition, excitatory.cardinality(), population.excitatory(), excitatory.cardinality()));
    }
    return population.with(excitatory);
  }

  /** The static synapses by presynaptic neuron; null if there are none. */
  @Nullable
  SynapseTable staticSynapses() {
    if (fixed.isEmpty()) {
      return generator.staticSynapses();
    }
    double[] weights = weights(config.generators().staticWiring(), "jee", "jie", "jei", "jii");
    return generator.staticSynapses(ListedWiring.fixed(fixed.get(), config.population(), weights)::fill);
  }

  /** The plastic synapses by postsynaptic neuron. Notes for the user are added to {@code notes}. */
  SynapseTable plasticSynapses(TargetPlan plan, InitialActivity activity, List<String> notes) {
    SynapseTable synapses;
    if (options.couplings().isPresent()) {
      synapses = generator.plasticSynapses(plan, options.couplings().get()::fill);
    } else {
      synapses = plastic.isPresent() ? listed(plan) : generator.plasticSynapses(plan, activity, permitted);
    }
    long without =
        IntStream.range(0, config.population().neurons())
            .filter(neuron -> plan.isTrained(neuron) && synapses.begin(neuron) == synapses.end(neuron)).count();
    if (without > 0) {
      notes.add(without + " neurons with a target have no plastic inputs, so they do not learn");
    }
    return synapses;
  }

  private SynapseTable listed(TargetPlan plan) {
    double[] weights = weights(config.generators().plasticWiring(), "wpee", "wpie", "wpei", "wpii");
    return generator.plasticSynapses(
        plan,
        ListedWiring.plastic(
            plastic.orElseThrow(), config.population(), config.dynamics().learning().bounds(), weights)::fill);
  }

  /** The weights in the arguments of a plugin; empty if it has others. */
  private static double[] weights(PluginConfig plugin, String... names) {
    double[] weights =
        List.of(names).stream().map(plugin.args()::get).filter(Double.class::isInstance).mapToDouble(Double.class::cast).toArray();
    return weights.length == names.length ? weights : new double[0];
  }
}
