// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

import io.entrain.engine.synapse.FloatNeuronArrays;
import io.entrain.engine.synapse.SpikeList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;

/**
 * A copy of the plastic weights for trials without learning. The weights from a neuron follow each other in memory, in segments of 16
 * consecutive postsynaptic neurons, and segments that are all zero are left out, unless they are few. Complete rows are
 * delivered four at a time. The charges have the same bits as without the copy.
 */
final class FloatFrozenWeights {
  private static final int LANES = LaneLayout.LANES;
  private static final int BEGIN = FloatNeuronArrays.BEGIN;

  /** Estimates of the memory of a network do not count the copy, so it must be small. */
  static final long MAX_BYTES = 32 << 20;

  /** A row with this fraction of all segments gets the others, too. */
  private static final double COMPLETED_FRACTION = 0.75;

  /** The segments of presynaptic neuron j are those from {@code begin[j]} to {@code begin[j + 1] - 1}. */
  private final int[] begin;

  /** For each segment, the index of its first neuron in the arrays of {@link FloatNeuronArrays}, and that of its first weight. */
  private int[] targets;
  private int[] offsets;

  /** A row of zeros, followed by the segments. */
  private float[] weights;

  /** The number of segments of a complete row. */
  private final int complete;

  private FloatFrozenWeights(int presynaptic, int neurons) {
    complete = neurons / LANES;
    begin = new int[presynaptic + 1];
    targets = new int[0];
    offsets = new int[0];
    weights = new float[BEGIN + neurons];
  }

  /**
   * Copies the present weights. The result is empty unless neighbours share their inputs, since it would be mostly zeros.
   * It is also empty for a network that is large, has limits on its weights, or has two synapses between the same neurons.
   */
  static Optional<FloatFrozenWeights> of(FloatPlasticSynapses synapses) {
    if (synapses.rows.target.length == 0 || synapses.haveLimits() || synapses.bytes() > MAX_BYTES) {
      return Optional.empty();
    }
    FloatFrozenWeights copy = new FloatFrozenWeights(synapses.presynaptic(), synapses.layout().range().paddedSize());
    int maxSegments = 2 * synapses.weights().length / LANES; // a group of 16 neighbours can lie in two segments
    Row row = new Row(synapses);
    for (int source = 0; source < synapses.presynaptic(); source++) {
      row.read(source);
      if (row.repeated || copy.begin[source] + row.segments.cardinality() > maxSegments) {
        return Optional.empty();
      }
      copy.moveFrom(row, source);
    }
    return Optional.of(copy);
  }

  private void moveFrom(Row row, int source) {
    if (row.segments.cardinality() >= COMPLETED_FRACTION * complete) {
      row.segments.set(0, complete);
    }
    int next = begin[source];
    int needed = next + row.segments.cardinality();
    if (needed > targets.length) {
      targets = Arrays.copyOf(targets, needed + needed / 4);
      offsets = Arrays.copyOf(offsets, targets.length);
      weights = Arrays.copyOf(weights, BEGIN + (complete + targets.length) * LANES);
    }
    for (int segment = row.segments.nextSetBit(0); segment >= 0; segment = row.segments.nextSetBit(segment + 1)) {
      targets[next] = BEGIN + segment * LANES;
      offsets[next] = BEGIN + (complete + next) * LANES;
      System.arraycopy(row.weights, segment * LANES, weights, offsets[next++], LANES);
      Arrays.fill(row.weights, segment * LANES, (segment + 1) * LANES, 0);
    }
    row.segments.clear();
    begin[source + 1] = next;
  }

  /** Adds the charge of the spikes to an array in the layout of {@link FloatNeuronArrays}. {@code rows}: room for four indices. */
  void deliver(SpikeList spikes, FloatWeightKernel kernel, float[] charge, int[] rows) {
    int count = 0;
    for (int i = 0; i < spikes.size(); i++) {
      int first = begin[spikes.neuron(i)];
      int end = begin[spikes.neuron(i) + 1];
      if (end - first == complete) {
        rows[count++] = BEGIN + (complete + first) * LANES;
        count = count == rows.length ? addRows(rows, count, kernel, charge) : count;
      } else if (first < end) {
        count = addRows(rows, count, kernel, charge);
        kernel.addSegments(weights, offsets, first, end, charge, targets);
      }
    }
    addRows(rows, count, kernel, charge);
  }

  /** Adds the first {@code count} rows, and returns the number of those that are left, which is 0. */
  private int addRows(int[] rows, int count, FloatWeightKernel kernel, float[] charge) {
    if (count > 0) {
      for (int i = 1; i < rows.length; i++) {
        rows[i] = i < count ? rows[i] : BEGIN;
      }
      kernel.addFourRows(weights, rows, complete * LANES, charge, BEGIN);
    }
    return 0;
  }

  /** The weights from one neuron onto all neurons of the range, and the segments in which any is not zero. */
  private static final class Row {
    private final FloatPlasticSynapses synapses;
    private final float[] weights;
    private final BitSet segments = new BitSet();
    private boolean repeated;

    Row(FloatPlasticSynapses synapses) {
      this.synapses = synapses;
      weights = new float[synapses.layout().range().paddedSize()];
    }

    void read(int source) {
      OutLists single = synapses.single;
      for (int i = single.begin[source]; i < single.begin[source + 1]; i++) {
        set(single.target[i] - BEGIN, synapses.weights()[single.weight[i]]);
      }
      OutLists rows = synapses.rows;
      LaneLayout layout = synapses.layout();
      for (int i = rows.begin[source]; i < rows.begin[source + 1]; i++) {
        int first = layout.firstNeuron[rows.target[i]];
        int members = layout.members(rows.target[i]);
        for (int member = 0; member < members; member++) {
          set(layout.neurons[first + member], synapses.weights()[rows.weight[i] + member]);
        }
      }
    }

    private void set(int neuron, float weight) {
      if (weight != 0) {
        repeated |= weights[neuron] != 0;
        weights[neuron] = weight;
        segments.set(neuron / LANES);
      }
    }
  }
}
