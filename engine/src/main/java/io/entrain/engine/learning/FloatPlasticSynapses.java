// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.synapse.FloatNeuronArrays;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import java.util.Arrays;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The plastic synapses onto a range of neurons. Each weight is stored once, in the layout that learning needs ({@link WeightMatrices}). The
 * lists of synapses by presynaptic neuron, which spike delivery needs, refer to the weights by index. The row of a neuron has its weights.
 *
 * <p>If weights have limits, learning changes weights that may exceed them, and whoever uses a weight takes the nearest one within them.
 */
public final class FloatPlasticSynapses implements LearnedRows {
  /** Index of the first weight in the array; it is at the start of a cache line. */
  private static final int BEGIN = FloatPackedKernel.BEGIN;

  /** Weights of up to this size stay in the caches. */
  private static final long MAX_CACHED_BYTES = 4 << 20;

  private final LaneLayout layout;
  private final WeightMatrices matrices;
  private final int[] sources;
  private final float[] weights;
  private IntConsumer replaced = _ -> {};

  /** Lowest and highest weight of the synapses from each presynaptic neuron; null if there are none. */
  private float @Nullable [] lowest;

  private float @Nullable [] highest;

  /** Single synapses. Targets are indices in the arrays of {@link FloatNeuronArrays}. */
  final OutLists single;

  /**
   * Rows of synapses onto all neurons of a lane that has a separate matrix. Targets are indices of lanes ({@link LaneLayout#laneIndex}).
   */
  final OutLists rows;

  /**
   * The same rows in segments of 16 consecutive neurons, which are delivered without looking up their lanes. Targets are indices in the
   * arrays of {@link FloatNeuronArrays}. The last segment of a row is padded with weights of zero. Null if the weights do not stay in the
   * caches, or if the neurons of a lane are not consecutive.
   */
  final @Nullable OutLists segments;

  private @Nullable FloatFrozenWeights frozen;

  /** The weight of each entry of {@link #single}, within its limits. */
  private float @Nullable [] frozenSingle;

  /** Whether {@link #frozen} and {@link #frozenSingle} belong to the present weights. */
  private volatile boolean frozenIsCurrent;

  /**
   * Reads the rows of the layout's range from a table with one row per postsynaptic neuron.
   *
   * @param presynaptic number of neurons that can be presynaptic, including feed-forward neurons
   */
  public FloatPlasticSynapses(SynapseTable table, LaneLayout layout, int presynaptic) {
    this.layout = layout;
    matrices = new WeightMatrices(layout);
    sources = new int[layout.size()];
    weights = new float[Math.addExact(BEGIN, matrices.size())];
    Arrays.fill(sources, presynaptic);
    for (int local = 0; local < layout.range().size(); local++) {
      int row = table.begin(layout.range().from() + local);
      for (int input = 0; input < layout.inDegree(local); input++) {
        sources[layout.index(local, input)] = table.partners()[row + input];
        weights[weight(local, input)] = (float) table.weights().get(row + input);
      }
    }
    single = new OutLists(presynaptic, visitor -> visit(false, visitor));
    rows = new OutLists(presynaptic, visitor -> visit(true, visitor));
    boolean segmented = bytes() <= MAX_CACHED_BYTES && Arrays.stream(rows.target).allMatch(this::fitsSegments);
    segments = segmented ? new OutLists(presynaptic, this::visitSegments) : null;
  }

  private boolean fitsSegments(int lane) {
    int first = layout.neurons[layout.firstNeuron[lane]];
    return layout.isConsecutive(lane) && first + NeuronRange.padded(layout.members(lane)) <= layout.range().paddedSize();
  }

  private void visitSegments(OutLists.Visitor visitor) {
    visit(true, (source, lane, at) -> {
      int first = FloatNeuronArrays.BEGIN + layout.neurons[layout.firstNeuron[lane]];
      for (int member = 0; member < layout.members(lane); member += LaneLayout.LANES) {
        visitor.entry(source, first + member, at + member);
      }
    });
  }

  /** Visits the entries of {@link #rows} if {@code shared}, else of {@link #single}. */
  private void visit(boolean shared, OutLists.Visitor visitor) {
    for (int local = 0; local < layout.range().size(); local++) {
      if (layout.inDegree(local) == 0 || matrices.isShared(matrices.matrix(local)) != shared
          || shared && layout.firstMember(local) != local) {
        continue;
      }
      int target = shared ? layout.laneIndex(local) : FloatNeuronArrays.BEGIN + local;
      int source = layout.index(local, 0);
      int first = weight(local, 0);
      int stride = matrices.columns(matrices.matrix(local));
      for (int input = 0; input < layout.inDegree(local); input++) {
        visitor.entry(sources[source + input * LaneLayout.LANES], target, first + input * stride);
      }
    }
  }

  /** Shares all synapses, but not the limits. */
  private FloatPlasticSynapses(FloatPlasticSynapses synapses, float[] weights) {
    layout = synapses.layout;
    matrices = synapses.matrices;
    sources = synapses.sources;
    this.weights = weights;
    single = synapses.single;
    rows = synapses.rows;
    segments = synapses.segments;
  }

  /** Has the same connections and limits. Its weights are zero until {@link #copyTo} fills them. */
  @Override
  public FloatPlasticSynapses allocateCopy() {
    FloatPlasticSynapses copy = new FloatPlasticSynapses(this, new float[weights.length]);
    copy.lowest = lowest;
    copy.highest = highest;
    return copy;
  }

  /** The same weights, as learning changes them: without limits. */
  FloatPlasticSynapses withoutLimits() {
    return new FloatPlasticSynapses(this, weights);
  }

  /** Sets limits of the weights of the synapses from each presynaptic neuron. */
  void limit(float[] lowestWeights, float[] highestWeights) {
    lowest = lowestWeights;
    highest = highestWeights;
  }

  /** The copy for trials without learning; null if these synapses do not suit one. Thread-safe. */
  synchronized @Nullable FloatFrozenWeights frozen() {
    freeze();
    return frozen;
  }

  /**
   * The weights of the single synapses in the order in which spikes read them, for trials without learning. Null if {@link #frozen} has
   * them, or if they are too many. Thread-safe.
   */
  synchronized float @Nullable [] frozenSingle() {
    freeze();
    return frozenSingle;
  }

  private void freeze() {
    if (!frozenIsCurrent) {
      frozen = FloatFrozenWeights.of(this).orElse(null);
      frozenSingle = frozen == null && bytes() <= FloatFrozenWeights.MAX_BYTES ? singleBySource() : null;
      frozenIsCurrent = true;
    }
  }

  private float[] singleBySource() {
    float[] copy = new float[single.weight.length];
    for (int source = 0; source < presynaptic(); source++) {
      for (int synapse = single.begin[source]; synapse < single.begin[source + 1]; synapse++) {
        copy[synapse] = limited(weights[single.weight[synapse]], source);
      }
    }
    return copy;
  }

  /** Must be called whenever the weights change. */
  void discardFrozen() {
    frozenIsCurrent = false;
  }

  boolean haveLimits() {
    return lowest != null;
  }

  /** The nearest weight within the limits that a synapse from {@code neuron} may have. */
  float limited(float weight, int neuron) {
    return lowest == null || highest == null ? weight : Math.min(Math.max(weight, lowest[neuron]), highest[neuron]);
  }

  @Override
  public void copyTo(LearnedRows blank) {
    System.arraycopy(weights, 0, ((FloatPlasticSynapses) blank).weights, 0, weights.length);
  }

  @Override
  public long bytes() {
    return (long) weights.length * Float.BYTES;
  }

  public LaneLayout layout() {
    return layout;
  }

  /** Number of neurons that can be presynaptic. */
  int presynaptic() {
    return single.begin.length - 2;
  }

  /**
   * Lists by presynaptic neuron whose {@link OutLists#weight} is {@link FloatPackedKernel#BEGIN} plus the index of an input in {@link
   * LaneLayout}. If no lane is shared, weights have these indices, and no further lists are needed.
   */
  OutLists inputsBySource() {
    if (IntStream.range(0, layout.batches()).allMatch(batch -> layout.maxMembers(batch) == 1)) {
      return single;
    }
    return new OutLists(presynaptic(), visitor -> {
      for (int input = 0; input < sources.length; input++) {
        if (sources[input] < presynaptic()) {
          visitor.entry(sources[input], 0, BEGIN + input);
        }
      }
    });
  }

  /** The matrices in which the weights are stored. */
  WeightMatrices matrices() {
    return matrices;
  }

  /** Presynaptic neuron of each input, in the order of {@link LaneLayout}. Must not be modified. */
  public int[] sources() {
    return sources;
  }

  /** All weights, without limits; those of a matrix begin at {@link #begin}. Modified by learning. */
  public float[] weights() {
    return weights;
  }

  /** Index at which the weights of a matrix begin. */
  int begin(int matrix) {
    return BEGIN + matrices.weights(matrix);
  }

  private int weight(int local, int input) {
    return BEGIN + matrices.weight(local, input);
  }

  /** Sets what is called with a neuron of the range after its weights were replaced. */
  void whenReplaced(IntConsumer listener) {
    replaced = listener;
  }

  @Override
  public Precision precision() {
    return Precision.FLOAT32;
  }

  @Override
  public int length(int local) {
    return layout.inDegree(local);
  }

  @Override
  public void copy(int local, RealArray target, int at) {
    float[] values = ((RealArray.Float32) target).values();
    int n = layout.inDegree(local);
    if (n == 0) {
      return;
    }
    int first = weight(local, 0);
    int stride = matrices.columns(matrices.matrix(local));
    for (int input = 0; input < n; input++) {
      values[at + input] = weights[first + input * stride];
    }
    for (int input = 0; haveLimits() && input < n; input++) {
      values[at + input] = limited(values[at + input], sources[layout.index(local, input)]);
    }
  }

  @Override
  public void set(int local, RealArray source, int at, int length) {
    float[] values = ((RealArray.Float32) source).values();
    for (int input = 0; input < length; input++) {
      weights[weight(local, input)] = values[at + input];
    }
    discardFrozen();
    replaced.accept(local);
  }
}
