package io.entrain.network;

import io.entrain.config.ConfigException;
import io.entrain.config.PopulationConfig;
import io.entrain.config.Precision;
import io.entrain.engine.parallel.Parallel;
import java.util.List;

/** Lets wiring plugins draw the synapses of a network, several rows in parallel, checks them and collects them in tables. */
public final class NetworkGenerator {
  /** Number of rows that a thread draws at a time. */
  private static final int BLOCK = 256;

  /** Rows from which the size of a large network is estimated, and the share of the estimate that it has at least. */
  private static final int SAMPLED_ROWS = 16;

  private static final double LEAST_SHARE = 0.8;

  private final NeuronRange all;
  private final NeuronRange presynaptic;
  private final Precision precision;

  public NetworkGenerator(PopulationConfig population, Precision precision) {
    all = new NeuronRange(0, population.neurons());
    presynaptic = new NeuronRange(0, population.neurons() + population.feedForward());
    this.precision = precision;
  }

  /**
   * Draws the static synapses onto the neurons of a range. The table has one row for each presynaptic neuron of the network. This takes as
   * long as drawing the whole network, because all synapses have to be drawn, but only those onto the range are kept.
   *
   * @param plugin name of the plugin, for messages
   * @throws ConfigException if the plugin draws a neuron that does not exist or a weight that is not finite
   */
  public SynapseTable drawStatic(String plugin, StaticWiring wiring, NeuronRange postsynaptic) {
    return draw(plugin, wiring::synapsesFrom, all, postsynaptic);
  }

  /**
   * Draws the plastic synapses onto the neurons of a range. The table has one row for each of them. Parameters and errors are those of
   * {@link #drawStatic}.
   */
  public SynapseTable drawPlastic(String plugin, PlasticWiring wiring, NeuronRange postsynaptic) {
    return draw(plugin, wiring::synapsesOnto, postsynaptic, presynaptic);
  }

  private SynapseTable draw(String plugin, RowSource source, NeuronRange rows, NeuronRange partners) {
    refuseTooMany(plugin, source, rows, partners);
    List<SynapseTable> blocks = Parallel.map(Math.ceilDiv(rows.size(), BLOCK), block -> {
      int from = rows.from() + block * BLOCK;
      return drawBlock(plugin, source, new NeuronRange(from, Math.min(rows.to(), from + BLOCK)), partners);
    });
    return SynapseTableBuilder.joined(rows, blocks, precision);
  }

  /** Estimates the number of synapses from some rows, so that a network that is much too large is refused before all others are drawn. */
  private void refuseTooMany(String plugin, RowSource source, NeuronRange rows, NeuronRange partners) {
    if ((long) rows.size() * partners.size() > Integer.MAX_VALUE && rows.size() > BLOCK) {
      NeuronRange middle = new NeuronRange(rows.from() + rows.size() / 2, rows.from() + rows.size() / 2 + SAMPLED_ROWS);
      long sampled = drawBlock(plugin, source, middle, partners).synapses();
      SynapseTableBuilder.requirePossible((long) (LEAST_SHARE * sampled * rows.size() / SAMPLED_ROWS));
    }
  }

  private SynapseTable drawBlock(String plugin, RowSource source, NeuronRange rows, NeuronRange partners) {
    SynapseTableBuilder table = new SynapseTableBuilder(rows, partners, precision);
    SynapseRow row = new SynapseRow();
    for (int neuron = rows.from(); neuron < rows.to(); neuron++) {
      row.clear();
      source.fill(neuron, row);
      check(plugin, neuron, row, partners);
      table.add(row);
    }
    return table.build();
  }

  private void check(String plugin, int neuron, SynapseRow row, NeuronRange partners) {
    int count = Math.max(all.to(), partners.to());
    for (int i = 0; i < row.size(); i++) {
      int partner = row.partner(i);
      if (partner < 0 || partner >= count) {
        throw new ConfigException("%s: neuron %d has partner %d: must be 0 to %d".formatted(plugin, neuron, partner, count - 1));
      }
      if (!Double.isFinite(row.weight(i))) {
        throw new ConfigException(
            "%s: the synapse between neurons %d and %d has weight %s: must be finite"
                .formatted(plugin, neuron, partner, row.weight(i)));
      }
    }
  }

  @FunctionalInterface
  private interface RowSource {
    void fill(int neuron, SynapseRow row);
  }
}
