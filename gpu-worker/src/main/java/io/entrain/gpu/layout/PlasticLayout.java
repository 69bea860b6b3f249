package io.entrain.gpu.layout;

import io.entrain.engine.learning.InputLists;
import io.entrain.engine.learning.Sharing;
import io.entrain.engine.parallel.Parallel;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import java.util.Arrays;
import java.util.Comparator;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * Where a device keeps the plastic weights and the covariances P of a range of neurons. Parameters called {@code local} are indices in the
 * range.
 *
 * <ul>
 *   <li>Neurons with the same inputs share a <em>lane</em>, which has one P and one list of inputs. 32 lanes are a <em>batch</em>: the
 *       threads of a warp compute one lane each. Input i of lane l of a batch is at index {@code vectors(batch) + 32 i + l} of arrays with
 *       one number for each input, such as the spike traces.
 *   <li>Each neuron has a <em>column</em> of weights. 32 columns are a matrix with a row for each input. If no lane is shared, neurons have
 *       the same place in both.
 * </ul>
 *
 * Lanes and columns ascend by number of inputs, so that little memory is unused.
 */
public final class PlasticLayout {
  /** Lanes of a batch, and columns of a matrix. */
  public static final int LANES = 32;

  private final NeuronRange range;
  private final int[] inDegree;

  /** Neuron of each column, and first neuron of each lane. */
  private final int[] neuronOfColumn;

  private final int[] neuronOfLane;
  private final int[] column;
  private final int[] lane;

  private final Groups batches;
  private final Groups matrices;

  /** Index at which the covariances of each batch begin, and the end of the last one. */
  private final long[] firstCovariance;

  /** Lays out the neurons of {@code range}; {@code plastic} must have a row for each of them. */
  public PlasticLayout(SynapseTable plastic, NeuronRange range, Sharing sharing) {
    this.range = range;
    inDegree = new int[range.size()];
    Arrays.setAll(inDegree, local -> plastic.end(range.from() + local) - plastic.begin(range.from() + local));
    InputLists lists = new InputLists(plastic, range, sharing);
    int[] listOfNeuron = lists.listOfNeuron();
    neuronOfLane = ascending(IntStream.range(0, lists.count()).map(lists::firstNeuron));
    int[] laneOfList = new int[lists.count()];
    for (int i = 0; i < neuronOfLane.length; i++) {
      laneOfList[listOfNeuron[neuronOfLane[i]]] = i;
    }
    lane = new int[range.size()];
    Arrays.setAll(lane, local -> inDegree[local] == 0 ? -1 : laneOfList[listOfNeuron[local]]);
    neuronOfColumn =
        IntStream.range(0, range.size())
            .boxed()
            .sorted(Comparator.comparingInt(local -> lane[local]))
            .mapToInt(Integer::intValue)
            .toArray();
    column = new int[range.size()];
    for (int i = 0; i < neuronOfColumn.length; i++) {
      column[neuronOfColumn[i]] = i;
    }
    batches = new Groups(neuronOfLane);
    matrices = new Groups(neuronOfColumn);
    firstCovariance = new long[batches() + 1];
    for (int batch = 0; batch < batches(); batch++) {
      firstCovariance[batch + 1] = firstCovariance[batch] + triangle(inputs(batch)) * LANES;
    }
  }

  private int[] ascending(IntStream neurons) {
    return neurons.boxed().sorted(Comparator.comparingInt(local -> inDegree[local])).mapToInt(Integer::intValue).toArray();
  }

  /** Groups of 32 neurons, and where the numbers of each group begin. */
  private final class Groups {
    final int[] inputs;
    final int[] begin;

    Groups(int[] neurons) {
      int count = Math.ceilDiv(neurons.length, LANES);
      inputs = new int[count];
      begin = new int[count + 1];
      for (int i = 0; i < neurons.length; i++) {
        inputs[i / LANES] = Math.max(inputs[i / LANES], inDegree[neurons[i]]);
      }
      for (int group = 0; group < count; group++) {
        begin[group + 1] = Math.addExact(begin[group], inputs[group] * LANES);
      }
    }
  }

  public NeuronRange range() {
    return range;
  }

  /** Number of plastic inputs of a neuron. */
  public int inDegree(int local) {
    return inDegree[local];
  }

  public int batches() {
    return batches.inputs.length;
  }

  public int matrices() {
    return matrices.inputs.length;
  }

  /** Largest number of inputs of a lane in a batch. */
  public int inputs(int batch) {
    return batches.inputs[batch];
  }

  /** Largest number of inputs of a neuron. */
  public int maxInputs() {
    return Arrays.stream(inDegree).max().orElse(0);
  }

  /** Length of arrays with one number for each input of each lane, with padding. */
  public int inputsOfLanes() {
    return batches.begin[batches()];
  }

  /** Length of the array of weights, with padding. */
  public int weights() {
    return matrices.begin[matrices()];
  }

  /** Length of the array of all covariances. */
  public long covariances() {
    return firstCovariance[batches()];
  }

  /** Index of the first number of the covariance of a neuron, which must have plastic inputs; the next one is 32 further. */
  public long covariances(int local) {
    return firstCovariance[batch(local)] + lane[local] % LANES;
  }

  /** Number of elements in the lower triangle of a matrix. */
  public static long triangle(int rows) {
    return (long) rows * (rows + 1) / 2;
  }

  /** First neuron that shares the lane of this one; the neuron itself if it has no plastic inputs. */
  public int firstWithSameLane(int local) {
    return inDegree[local] == 0 ? local : neuronOfLane[lane[local]];
  }

  /** Index of a weight. */
  public int weight(int local, int input) {
    return matrices.begin[column[local] / LANES] + input * LANES + column[local] % LANES;
  }

  /** Index of an input in arrays with one number for each input of each lane. The neuron must have plastic inputs. */
  public int vector(int local, int input) {
    return batches.begin[lane[local] / LANES] + input * LANES + lane[local] % LANES;
  }

  /** Batch of a neuron, which must have plastic inputs. */
  public int batch(int local) {
    return lane[local] / LANES;
  }

  /** Number of inputs of a neuron, and in the upper 32 bits that of its batch. The neuron must have plastic inputs. */
  public long sizes(int local) {
    return (long) inputs(batch(local)) << Integer.SIZE | inDegree[local];
  }

  /** The structures {@code Batch} of the kernels, one after another. */
  public long[] batchTable() {
    long[] table = new long[2 * batches()];
    for (int batch = 0; batch < batches(); batch++) {
      table[2 * batch] = firstCovariance[batch];
      table[2 * batch + 1] = (long) batches.inputs[batch] << Integer.SIZE | batches.begin[batch];
    }
    return table;
  }

  /** The structures {@code Column} of the kernels: one for each column of all matrices. */
  public int[] columnTable() {
    return columns(neuronOfColumn, matrices());
  }

  /** The columns of the first neuron of each lane of all batches. */
  public int[] laneTable() {
    return columns(neuronOfLane, batches());
  }

  private int[] columns(int[] neurons, int groups) {
    int[] table = new int[4 * groups * LANES];
    for (int i = 0; i < groups * LANES; i++) {
      if (i < neurons.length) {
        table[4 * i] = neurons[i];
        table[4 * i + 1] = inDegree[neurons[i]];
        table[4 * i + 2] = weight(neurons[i], 0);
        table[4 * i + 3] = inDegree[neurons[i]] > 0 ? vector(neurons[i], 0) : 0;
      } else {
        table[4 * i] = -1;
      }
    }
    return table;
  }

  /**
   * Presynaptic neuron of each input of each lane.
   *
   * @param number number of a presynaptic neuron on the device
   * @param silent number of a presynaptic neuron that never fires, for unused inputs
   */
  public int[] sources(SynapseTable plastic, IntUnaryOperator number, int silent) {
    int[] sources = new int[inputsOfLanes()];
    Arrays.fill(sources, silent);
    Parallel.forEach(neuronOfLane.length, lane -> {
      int local = neuronOfLane[lane];
      int row = plastic.begin(range.from() + local);
      for (int input = 0; input < inDegree[local]; input++) {
        sources[vector(local, input)] = number.applyAsInt(plastic.partners()[row + input]);
      }
    });
    return sources;
  }
}
