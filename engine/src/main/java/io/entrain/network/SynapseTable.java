package io.entrain.network;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.linalg.Vectors;
import java.util.stream.IntStream;

/**
 * Synapses in compressed rows: row {@code i} has the synapses {@code offsets[i] .. offsets[i+1]-1}. There is one row per neuron of {@code
 * rows}, in order. Partners ascend within a row if they were drawn so. The arrays are not copied; only weights may change.
 *
 * @param rows the neurons that have a row
 * @param offsets row boundaries, rows.size() + 1
 * @param partners the neuron at the other end of each synapse
 * @param weights weight of each synapse (charge: current x ms)
 */
public record SynapseTable(NeuronRange rows, int[] offsets, int[] partners, RealArray weights) {
  public SynapseTable {
    int synapses = offsets[offsets.length - 1];
    if (offsets.length != rows.size() + 1 || partners.length != synapses || weights.length() != synapses) {
      throw new IllegalArgumentException(
          "synapse table of %d rows with %d offsets, %d partners and %d weights for %d synapses: sizes do not match"
              .formatted(rows.size(), offsets.length, partners.length, weights.length(), synapses));
    }
  }

  public static SynapseTable empty(NeuronRange rows, Precision precision) {
    return new SynapseTable(rows, new int[rows.size() + 1], new int[0], RealArray.allocate(precision, 0));
  }

  /** Gives each of the neurons from 0 on synapses from the same sources, with weights of 0. */
  public static SynapseTable fromSources(int[] sources, int neurons, Precision precision) {
    int[] offsets = IntStream.rangeClosed(0, neurons).map(neuron -> Math.multiplyExact(neuron, sources.length)).toArray();
    int[] partners = IntStream.range(0, offsets[neurons]).map(synapse -> sources[synapse % sources.length]).toArray();
    return new SynapseTable(new NeuronRange(0, neurons), offsets, partners, RealArray.allocate(precision, partners.length));
  }

  /** First synapse of a neuron of {@code rows}. */
  public int begin(int neuron) {
    return offsets[neuron - rows.from()];
  }

  /** End (exclusive) of the synapses of a neuron of {@code rows}. */
  public int end(int neuron) {
    return offsets[neuron - rows.from() + 1];
  }

  public int synapses() {
    return partners.length;
  }

  /** The same synapses with other weights, which are rounded to the precision of the present ones. */
  public SynapseTable withWeights(double[] others) {
    return new SynapseTable(rows, offsets, partners, RealArray.copyOf(weights.precision(), others, others.length));
  }

  /** A copy of the weights, to be changed for {@link #withWeights}. */
  public double[] copyOfWeights() {
    return Vectors.of(synapses(), weights::get);
  }
}
