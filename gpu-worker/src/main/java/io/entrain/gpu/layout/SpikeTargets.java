package io.entrain.gpu.layout;

import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.parallel.Parallel;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.synapse.StaticRow;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * What the spikes of each presynaptic neuron reach: the synapses onto a range of neurons. Each presynaptic neuron has a list for each block
 * of {@link Blocks}, with synapses in the order in which processors add their charge.
 *
 * <p>All processors fill the lists, but never two of them the same one, so that the order does not depend on their number.
 */
public final class SpikeTargets {
  /** Currents to which a synapse adds charge, as the kernels number them. */
  private static final int EXCITATORY = 0;

  private static final int INHIBITORY = 1;
  private static final int PLASTIC = 2;

  /** Presynaptic neurons whose static synapses a thread reads at a time. */
  private static final int ROWS = 256;

  private final Blocks blocks;
  private final NeuronRange range;
  private final IntUnaryOperator number;
  private final int[] begin;
  private final long[] synapses;
  private final StaticWeights staticWeights;

  /**
   * @param model static and plastic synapses, the latter with a row for each neuron of the layout
   * @param layout where the plastic weights are
   * @param presynaptic how many numbers presynaptic neurons have on the device
   * @param number the number of a presynaptic neuron on the device
   */
  public SpikeTargets(NetworkModel model, PlasticLayout layout, Blocks blocks, int presynaptic, IntUnaryOperator number) {
    this.blocks = blocks;
    this.number = number;
    range = layout.range();
    begin = new int[Math.addExact(Math.multiplyExact(presynaptic, blocks.count()), 2)];
    SynapseTable fixed = model.staticSynapses();
    SynapseTable plastic = model.plasticSynapses();
    if (fixed != null) {
      forRows(fixed, rows -> countStatic(fixed, rows));
    }
    forBlocks(local -> countPlastic(plastic, local));
    for (int list = 2; list < begin.length; list++) {
      begin[list] = Math.addExact(begin[list], begin[list - 1]);
    }
    synapses = new long[begin[begin.length - 1]];
    staticWeights = new StaticWeights(fixed, model.numerics().state(), synapses.length);
    if (fixed != null) {
      boolean together = model.constants().synapses().tauBaleMs() == model.constants().synapses().tauBaliMs();
      forRows(fixed, rows -> addStatic(fixed, rows, together));
    }
    forBlocks(local -> addPlastic(plastic, layout, local));
  }

  /** Passes some presynaptic neurons at a time. Their lists belong to no others. */
  private static void forRows(SynapseTable table, Consumer<NeuronRange> rows) {
    NeuronRange all = table.rows();
    Parallel.forEach(Math.ceilDiv(all.size(), ROWS), part -> {
      int from = all.from() + part * ROWS;
      rows.accept(new NeuronRange(from, Math.min(from + ROWS, all.to())));
    });
  }

  /** Passes the neurons of the range, ascending in each block. The lists of a block belong to no other. */
  private void forBlocks(IntConsumer local) {
    int size = blocks.neuronsPerBlock();
    Parallel.forEach(blocks.count(), block -> IntStream.range(block * size, Math.min((block + 1) * size, range.size())).forEach(local));
  }

  /** Index in {@link #begin} of the list of a presynaptic neuron for the block of a neuron of the range. */
  private int list(int presynaptic, int local) {
    return number.applyAsInt(presynaptic) * blocks.count() + local / blocks.neuronsPerBlock();
  }

  private void countStatic(SynapseTable table, NeuronRange rows) {
    for (int neuron = rows.from(); neuron < rows.to(); neuron++) {
      for (int synapse = table.begin(neuron); synapse < table.end(neuron); synapse++) {
        int target = table.partners()[synapse];
        if (range.contains(target) && table.weights().get(synapse) != 0) {
          begin[list(neuron, target - range.from()) + 2]++;
        }
      }
    }
  }

  private void countPlastic(SynapseTable table, int local) {
    int neuron = range.from() + local;
    for (int synapse = table.begin(neuron); synapse < table.end(neuron); synapse++) {
      begin[list(table.partners()[synapse], local) + 2]++;
    }
  }

  /** Adds static synapses; {@code together} if both balanced currents decay equally and are therefore computed as one. */
  private void addStatic(SynapseTable table, NeuronRange rows, boolean together) {
    StaticRow row = new StaticRow(table, range);
    for (int neuron = rows.from(); neuron < rows.to(); neuron++) {
      row.read(neuron);
      for (int i = 0; i < row.size(); i++) {
        double weight = row.weight(i);
        int synapse = next(neuron, row.postsynaptic(i));
        set(synapse, row.postsynaptic(i), weight > 0 || together ? EXCITATORY : INHIBITORY, staticWeights.index(weight, synapse));
      }
    }
  }

  private void addPlastic(SynapseTable table, PlasticLayout layout, int local) {
    int row = table.begin(range.from() + local);
    for (int input = 0; input < layout.inDegree(local); input++) {
      set(next(table.partners()[row + input], local), local, PLASTIC, layout.weight(local, input));
    }
  }

  /** Index of the next synapse of a list: while lists are filled, it is {@code begin[list + 1]}. */
  private int next(int presynaptic, int local) {
    return begin[list(presynaptic, local) + 1]++;
  }

  private void set(int synapse, int local, int current, int weight) {
    synapses[synapse] = (long) weight << Integer.SIZE | local % blocks.neuronsPerBlock() << 2 | current;
  }

  /** Index of the first synapse of each list; that of presynaptic neuron i and block b is list {@code i * blocks + b}. */
  public int[] begin() {
    return begin;
  }

  /** The structures {@code Synapse} of the kernels, one after another. */
  public long[] synapses() {
    return synapses;
  }

  /** The weights to which the static synapses refer. */
  public RealArray staticWeights() {
    return staticWeights.all();
  }

  /** Number of synapses in a list, on average. */
  public double meanList() {
    return (double) synapses.length / (begin.length - 2);
  }

  /** Number of synapses in the longest list. */
  public int longestList() {
    return IntStream.range(0, begin.length - 2).map(list -> begin[list + 1] - begin[list]).max().orElse(0);
  }
}
