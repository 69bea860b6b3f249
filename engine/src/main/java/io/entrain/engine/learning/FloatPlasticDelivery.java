// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

import io.entrain.engine.synapse.FloatNeuronArrays;
import io.entrain.engine.synapse.SpikeList;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Delivers spikes through {@link FloatPlasticSynapses}. Each neuron receives its charge in ascending order of the presynaptic neurons. Not
 * thread-safe, but several deliveries may share the synapses.
 *
 * <p>In a large network, almost every access waits for main memory. Rows of synapses are therefore delivered in passes whose accesses do
 * not depend on each other, so that these waits overlap.
 */
public final class FloatPlasticDelivery {
  private static final int BEGIN = FloatNeuronArrays.BEGIN;

  private final FloatPlasticSynapses synapses;
  private final FloatWeightKernel kernel = FloatWeightKernel.create();

  /** Lanes that the spikes reach, the indices of the weights of their first neurons, and the neurons that fired. */
  private int[] lanes = new int[1 << 6];

  private int[] weights = new int[1 << 6];
  private int[] fired = new int[1 << 6];

  /** Sum of numbers that were read only to load their cache lines. It is stored, so that the compiler does not remove the reads. */
  @SuppressWarnings("UnusedVariable")
  private int loaded;

  /** Null in training, and if the synapses have no such copies. */
  private @Nullable FloatFrozenWeights frozen;
  private float @Nullable [] frozenSingle;
  private final int[] frozenRows = new int[4];

  public FloatPlasticDelivery(FloatPlasticSynapses synapses) {
    this.synapses = synapses;
  }

  /** Begins a trial. Unless it is one of training, the weights must not change before the next call. */
  public void begin(boolean training) {
    if (training) {
      synapses.discardFrozen();
    }
    frozen = training ? null : synapses.frozen();
    frozenSingle = training ? null : synapses.frozenSingle();
  }

  /** Reads from the lists of single synapses that {@link #deliver} will need, so that their cache lines are loaded in parallel. */
  public void prefetch(SpikeList spikes) {
    int[] begin = synapses.single.begin;
    int[] targets = synapses.single.target;
    int[] indices = synapses.single.weight;
    float[] copy = frozenSingle;
    int sum = 0;
    for (int i = 0; frozen == null && targets.length > 0 && i < spikes.size(); i++) {
      int last = Math.max(begin[spikes.neuron(i) + 1] - 1, 0);
      int first = Math.min(begin[spikes.neuron(i)], last);
      int middle = (first + last) >>> 1;
      sum += targets[first] + targets[middle] + targets[last];
      sum += copy == null ? indices[first] + indices[middle] + indices[last] : (int) (copy[first] + copy[middle] + copy[last]);
    }
    loaded = sum;
  }

  /** Adds the charge of the spikes to {@code charge}, an array in the layout of {@link FloatNeuronArrays}. */
  public void deliver(SpikeList spikes, float[] charge) {
    if (frozen == null) {
      deliverFromLists(spikes, charge);
    } else {
      frozen.deliver(spikes, kernel, charge, frozenRows);
    }
  }

  private void deliverFromLists(SpikeList spikes, float[] charge) {
    for (int i = 0; synapses.single.target.length > 0 && i < spikes.size(); i++) {
      if (frozenSingle != null) {
        addFrozen(charge, spikes.neuron(i), frozenSingle);
      } else if (synapses.haveLimits()) {
        addLimited(charge, spikes.neuron(i));
      } else {
        add(charge, spikes.neuron(i));
      }
    }
    if (synapses.rows.target.length == 0) {
      return;
    }
    OutLists segments = synapses.segments;
    if (segments != null && !synapses.haveLimits()) {
      for (int i = 0; i < spikes.size(); i++) {
        int first = segments.begin[spikes.neuron(i)];
        int end = segments.begin[spikes.neuron(i) + 1];
        kernel.addSegments(synapses.weights(), segments.weight, first, end, charge, segments.target);
      }
    } else {
      int rows = listRows(spikes);
      load(rows);
      for (int row = 0; row < rows; row++) {
        if (synapses.haveLimits()) {
          addLimitedRow(charge, lanes[row], weights[row], fired[row]);
        } else {
          addRow(charge, lanes[row], weights[row]);
        }
      }
    }
  }

  /** Adds the charge of a spike through single synapses. */
  private void add(float[] charge, int neuron) {
    int[] targets = synapses.single.target;
    int[] indices = synapses.single.weight;
    float[] store = synapses.weights();
    int end = synapses.single.begin[neuron + 1];
    for (int synapse = synapses.single.begin[neuron]; synapse < end; synapse++) {
      charge[targets[synapse]] += store[indices[synapse]];
    }
  }

  /** The same, from a copy of the weights in the order of the synapses. */
  private void addFrozen(float[] charge, int neuron, float[] copy) {
    int[] targets = synapses.single.target;
    int end = synapses.single.begin[neuron + 1];
    for (int synapse = synapses.single.begin[neuron]; synapse < end; synapse++) {
      charge[targets[synapse]] += copy[synapse];
    }
  }

  /** The same, if the weights have limits. */
  private void addLimited(float[] charge, int neuron) {
    int[] targets = synapses.single.target;
    int[] indices = synapses.single.weight;
    float[] store = synapses.weights();
    int end = synapses.single.begin[neuron + 1];
    for (int synapse = synapses.single.begin[neuron]; synapse < end; synapse++) {
      charge[targets[synapse]] += synapses.limited(store[indices[synapse]], neuron);
    }
  }

  /** Lists the rows that the spikes reach in {@link #lanes}, {@link #weights} and {@link #fired}. Returns their number. */
  private int listRows(SpikeList spikes) {
    int[] begin = synapses.rows.begin;
    int[] targets = synapses.rows.target;
    int[] indices = synapses.rows.weight;
    int sum = 0;
    for (int i = 0; i < spikes.size(); i++) {
      int first = Math.min(begin[spikes.neuron(i)], targets.length - 1);
      sum += targets[first] + indices[first];
    }
    loaded = sum;
    int rows = 0;
    for (int i = 0; i < spikes.size(); i++) {
      int from = begin[spikes.neuron(i)];
      int size = begin[spikes.neuron(i) + 1] - from;
      if (rows + size > lanes.length) {
        lanes = Arrays.copyOf(lanes, 2 * (rows + size));
        weights = Arrays.copyOf(weights, lanes.length);
        fired = Arrays.copyOf(fired, lanes.length);
      }
      for (int row = 0; row < size; row++) {
        lanes[rows + row] = targets[from + row];
        weights[rows + row] = indices[from + row];
        fired[rows + row] = spikes.neuron(i);
      }
      rows += size;
    }
    return rows;
  }

  /** Reads the first and the last neuron of the listed rows and their weights: these may be in different cache lines. */
  private void load(int rows) {
    float[] store = synapses.weights();
    int[] neurons = synapses.layout().neurons;
    int[] firstNeuron = synapses.layout().firstNeuron;
    int sum = 0;
    for (int row = 0; row < rows; row++) {
      int first = firstNeuron[lanes[row]];
      int last = firstNeuron[lanes[row] + 1] - 1;
      sum += (int) (store[weights[row]] + store[weights[row] + last - first]) + neurons[first] + neurons[last];
    }
    loaded = sum;
  }

  /** Adds the weights from index {@code at} to the charge of the neurons of a lane. */
  private void addRow(float[] charge, int lane, int at) {
    int[] neurons = synapses.layout().neurons;
    float[] store = synapses.weights();
    int from = synapses.layout().firstNeuron[lane];
    int to = synapses.layout().firstNeuron[lane + 1];
    if (synapses.layout().isConsecutive(lane)) {
      kernel.addRow(store, at, to - from, charge, BEGIN + neurons[from]);
      return;
    }
    for (int i = from; i < to; i++) {
      charge[BEGIN + neurons[i]] += store[at + i - from];
    }
  }

  /** The same, if the weights have limits. {@code neuron}: presynaptic neuron. */
  private void addLimitedRow(float[] charge, int lane, int at, int neuron) {
    int[] neurons = synapses.layout().neurons;
    float[] store = synapses.weights();
    int from = synapses.layout().firstNeuron[lane];
    int to = synapses.layout().firstNeuron[lane + 1];
    for (int i = from; i < to; i++) {
      charge[BEGIN + neurons[i]] += synapses.limited(store[at + i - from], neuron);
    }
  }
}
