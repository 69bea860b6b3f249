package io.entrain.engine.learning;

import io.entrain.network.NeuronRange;
import java.util.Arrays;

/**
 * Where the plastic weights of a range of neurons are stored: in small matrices with a row for each input and a column for each neuron, so
 * that kernels read and write whole vectors.
 *
 * <ul>
 *   <li>Usually, a matrix has one neuron of each lane of a batch. If lanes have several members, there is a matrix for each of them.
 *   <li>If a lane of the batch has more than 8 neurons, each lane of the batch has a separate matrix. Its neurons have the same
 *       presynaptic neurons, so a spike adds a row of charges.
 * </ul>
 *
 * The weight of input i of the neuron in column c is at index {@code weights(matrix) + columns(matrix) i + c}. The number of columns is a
 * multiple of 16. Columns without a neuron, and rows beyond the in-degree of a neuron, have weights of zero.
 */
final class WeightMatrices {
  private static final int LANES = LaneLayout.LANES;

  /** With more members, less than half of the columns are empty if each lane has a matrix. */
  private static final int MOST_MEMBERS_OF_MIXED_MATRICES = LANES / 2;

  private final int[] firstMatrix;

  /** Lane of each matrix; -1 if it has neurons of all lanes. */
  private final int[] lane;

  /** Neurons in the columns of all matrices, one matrix after another, and the index at which each matrix begins. */
  private final int[] neurons;

  private final int[] firstColumn;
  private final int[] weights;

  /** Matrix and column of each neuron of the range. */
  private final int[] matrix;

  private final int[] column;

  WeightMatrices(LaneLayout layout) {
    int batches = layout.batches();
    firstMatrix = new int[batches + 1];
    for (int batch = 0; batch < batches; batch++) {
      int members = layout.maxMembers(batch);
      firstMatrix[batch + 1] = firstMatrix[batch] + (members > MOST_MEMBERS_OF_MIXED_MATRICES ? LANES : members);
    }
    int matrices = firstMatrix[batches];
    lane = new int[matrices];
    firstColumn = new int[matrices + 1];
    weights = new int[matrices + 1];
    for (int batch = 0; batch < batches; batch++) {
      boolean shared = layout.maxMembers(batch) > MOST_MEMBERS_OF_MIXED_MATRICES;
      for (int next = firstMatrix[batch]; next < firstMatrix[batch + 1]; next++) {
        lane[next] = shared ? next - firstMatrix[batch] : -1;
        int columns = shared ? NeuronRange.padded(layout.members(batch, lane[next])) : LANES;
        firstColumn[next + 1] = firstColumn[next] + columns;
        weights[next + 1] = Math.addExact(weights[next], Math.multiplyExact(columns, layout.inputs(batch)));
      }
    }
    neurons = new int[firstColumn[matrices]];
    Arrays.fill(neurons, -1);
    matrix = new int[layout.range().size()];
    column = new int[layout.range().size()];
    for (int batch = 0; batch < batches; batch++) {
      for (int l = 0; l < LANES; l++) {
        for (int member = 0; member < layout.members(batch, l); member++) {
          place(layout.neuron(batch, l, member), firstMatrix[batch], l, member);
        }
      }
    }
  }

  private void place(int local, int first, int l, int member) {
    boolean shared = lane[first] >= 0;
    matrix[local] = first + (shared ? l : member);
    column[local] = shared ? member : l;
    neurons[firstColumn[matrix[local]] + column[local]] = local;
  }

  /** First matrix of a batch. The matrices of the next batch follow, so the last argument is the number of batches. */
  int firstMatrix(int batch) {
    return firstMatrix[batch];
  }

  /** Whether the neurons of a matrix share one lane. */
  boolean isShared(int matrixNumber) {
    return lane[matrixNumber] >= 0;
  }

  /** Lane that the neurons of a matrix share. */
  int lane(int matrixNumber) {
    return lane[matrixNumber];
  }

  int columns(int matrixNumber) {
    return firstColumn[matrixNumber + 1] - firstColumn[matrixNumber];
  }

  int maxColumns() {
    int most = 0;
    for (int next = 0; next < lane.length; next++) {
      most = Math.max(most, columns(next));
    }
    return most;
  }

  /** Index in the range of the neuron in a column; -1 if there is none. */
  int neuron(int matrixNumber, int c) {
    return neurons[firstColumn[matrixNumber] + c];
  }

  /** Index at which the weights of a matrix begin. */
  int weights(int matrixNumber) {
    return weights[matrixNumber];
  }

  /** Number of all weights, including padding. */
  int size() {
    return weights[lane.length];
  }

  /** Matrix of a neuron of the range, which must have plastic inputs. */
  int matrix(int local) {
    return matrix[local];
  }

  /** Index of the weight of input {@code input} of a neuron of the range. */
  int weight(int local, int input) {
    return weights[matrix[local]] + input * columns(matrix[local]) + column[local];
  }
}
