package io.entrain.engine.learning;

import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.IntStream;

/**
 * Assigns the neurons of a range that have plastic inputs to lanes. A lane has one P and one list of inputs. It belongs to one neuron, or
 * to all neurons with this list ({@link Sharing}): these are the members 0, 1, .. of the lane, in ascending order. 16 lanes form a batch,
 * in which kernels compute all lanes side by side. {@link WeightMatrices} has the place of the weights.
 *
 * <p>Input i of lane l of batch b is at index {@code offset(b) + 16 i + l} of arrays with one element per input, such as sources. Lanes
 * without a neuron, and inputs beyond the in-degree of a lane, read a source that never fires. Their covariances stay zero, so the result
 * of a neuron does not depend on its batch.
 */
public final class LaneLayout {
  /** Lanes per batch. */
  public static final int LANES = NeuronRange.LANES;

  private final NeuronRange range;
  private final int[] inputs;
  private final int[] offset;

  /**
   * Members of all lanes, one lane after another, as indices in the range. Those of lane s are at indices from {@code
   * firstNeuron[s]} to {@code firstNeuron[s + 1]}.
   */
  final int[] neurons;

  final int[] firstNeuron;

  private final int[] laneIndex;

  private final int[] inDegree;

  /** Creates a layout in which every neuron has its own P. */
  public LaneLayout(SynapseTable plastic, NeuronRange range) {
    this(plastic, range, Sharing.NONE);
  }

  /** Creates the layout for the neurons of {@code range}; {@code plastic} must have a row for each of them. */
  public LaneLayout(SynapseTable plastic, NeuronRange range, Sharing sharing) {
    this.range = range;
    inDegree = new int[range.size()];
    Arrays.setAll(inDegree, i -> plastic.end(range.from() + i) - plastic.begin(range.from() + i));
    InputLists lists = new InputLists(plastic, range, sharing);
    int[] order =
        IntStream.range(0, lists.members.length)
            .boxed()
            .sorted(
                Comparator.<Integer, Boolean>comparing(list -> lists.members[list] > 1)
                    .thenComparingInt(list -> inDegree[lists.firstNeuron[list]])
                    .thenComparingInt(list -> lists.members[list]))
            .mapToInt(Integer::intValue)
            .toArray();
    int batches = Math.ceilDiv(order.length, LANES);
    inputs = new int[batches];
    firstNeuron = new int[batches * LANES + 1];
    int[] laneOfList = new int[order.length];
    for (int i = 0; i < order.length; i++) {
      laneOfList[order[i]] = i;
      inputs[i / LANES] = Math.max(inputs[i / LANES], inDegree[lists.firstNeuron[order[i]]]);
      firstNeuron[i + 1] = firstNeuron[i] + lists.members[order[i]];
    }
    Arrays.fill(firstNeuron, order.length, firstNeuron.length, firstNeuron[order.length]);
    offset = new int[batches + 1];
    for (int batch = 0; batch < batches; batch++) {
      offset[batch + 1] = Math.addExact(offset[batch], inputs[batch] * LANES);
    }
    laneIndex = new int[range.size()];
    neurons = new int[firstNeuron[order.length]];
    int[] next = firstNeuron.clone();
    for (int i = 0; i < range.size(); i++) {
      if (inDegree[i] > 0) {
        laneIndex[i] = laneOfList[lists.listOfNeuron[i]];
        neurons[next[laneIndex[i]]++] = i;
      }
    }
  }

  public NeuronRange range() {
    return range;
  }

  public int batches() {
    return inputs.length;
  }

  /** Number of inputs of a batch: the largest in-degree in it. */
  public int inputs(int batch) {
    return inputs[batch];
  }

  /** Largest in-degree in the range. */
  public int maxInputs() {
    return Arrays.stream(inputs).max().orElse(0);
  }

  /** Index at which the inputs of a batch begin in arrays with one element per input. */
  public int offset(int batch) {
    return offset[batch];
  }

  /** Length of an array with one element per input, including padding. */
  public int size() {
    return offset[batches()];
  }

  int members(int batch, int lane) {
    return members(batch * LANES + lane);
  }

  /** Number of neurons in the lane with this {@link #laneIndex}. */
  int members(int index) {
    return firstNeuron[index + 1] - firstNeuron[index];
  }

  /** Whether the neurons in the lane with this {@link #laneIndex} follow each other without a gap. The lane must not be empty. */
  boolean isConsecutive(int index) {
    return neurons[firstNeuron[index + 1] - 1] - neurons[firstNeuron[index]] == members(index) - 1;
  }

  /** Largest number of neurons in a lane of a batch. */
  int maxMembers(int batch) {
    return IntStream.range(0, LANES).map(lane -> members(batch, lane)).max().orElse(0);
  }

  /** Index in the range of a member of a lane. */
  int neuron(int batch, int lane, int member) {
    return neurons[firstNeuron[batch * LANES + lane] + member];
  }

  /** Number of plastic inputs of a neuron of the range. */
  public int inDegree(int local) {
    return inDegree[local];
  }

  /** Lane of a neuron of the range, which must have plastic inputs, numbered over all batches: {@code 16 batch + lane}. */
  int laneIndex(int local) {
    return laneIndex[local];
  }

  /** Batch of a neuron of the range, which must have plastic inputs. */
  public int batch(int local) {
    return laneIndex[local] / LANES;
  }

  /** Lane of a neuron of the range, which must have plastic inputs. */
  public int lane(int local) {
    return laneIndex[local] % LANES;
  }

  /** Index in the range of the first neuron in the lane of a neuron; the neuron itself if it has no plastic inputs. */
  public int firstMember(int local) {
    return inDegree[local] == 0 ? local : neuron(batch(local), lane(local), 0);
  }

  /** Index of input {@code input} of a neuron of the range in arrays with one element per input. */
  public int index(int local, int input) {
    return offset[batch(local)] + input * LANES + lane(local);
  }
}
