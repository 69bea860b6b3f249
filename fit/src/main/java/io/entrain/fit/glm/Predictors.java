package io.entrain.fit.glm;

import io.entrain.engine.linalg.CholeskyInverse;
import io.entrain.engine.linalg.SparseProductKernel;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A matrix in compressed sparse rows, usually with a row for each sample of a regression and a column for each predictor. It multiplies
 * <b>tiles</b>: dense matrices with {@value #TILE} columns, stored row by row. A column of a tile is usually a neuron.
 */
public final class Predictors {
  public static final int TILE = SparseProductKernel.COLUMNS;

  private static final SparseProductKernel KERNEL = SparseProductKernel.create();

  private final int columns;
  private final int[] rows;
  private final int[] offsets;
  private final int[] indices;
  private final double[] values;

  private Predictors(int columns, int[] offsets, int[] indices, double[] values) {
    this.columns = columns;
    this.offsets = offsets;
    this.indices = indices;
    this.values = values;
    rows = IntStream.range(0, offsets.length - 1).toArray();
  }

  /** The elements of a matrix that are not 0. It must have a row. */
  public static Predictors of(double[][] dense) {
    int[] offsets = new int[dense.length + 1];
    for (int row = 0; row < dense.length; row++) {
      offsets[row + 1] = offsets[row];
      for (double value : dense[row]) {
        offsets[row + 1] += value != 0 ? 1 : 0;
      }
    }
    Predictors matrix = new Predictors(dense[0].length, offsets, new int[offsets[dense.length]], new double[offsets[dense.length]]);
    int entry = 0;
    for (double[] row : dense) {
      for (int column = 0; column < row.length; column++) {
        if (row[column] != 0) {
          matrix.indices[entry] = column;
          matrix.values[entry++] = row[column];
        }
      }
    }
    return matrix;
  }

  /** The same with a further column of ones. */
  static Predictors withConstant(double[][] dense) {
    return of(Arrays.stream(dense).map(row -> {
      double[] longer = Arrays.copyOf(row, row.length + 1);
      longer[row.length] = 1;
      return longer;
    }).toArray(double[][]::new));
  }

  /** The inverse of a symmetric matrix after penalties were added to its diagonal. */
  public static Predictors inverse(double[][] gram, double[] penalties) {
    double[][] matrix = Arrays.stream(gram).map(double[]::clone).toArray(double[][]::new);
    IntStream.range(0, matrix.length).forEach(row -> matrix[row][row] += penalties[row]);
    return of(CholeskyInverse.ofPenalised(matrix));
  }

  public Predictors transposed() {
    int[] starts = new int[columns + 1];
    Arrays.stream(indices).forEach(column -> starts[column + 1]++);
    Vectors.accumulate(starts);
    Predictors other = new Predictors(rows.length, starts, new int[indices.length], new double[values.length]);
    int[] next = starts.clone();
    for (int row : rows) {
      for (int entry = offsets[row]; entry < offsets[row + 1]; entry++) {
        other.indices[next[indices[entry]]] = row;
        other.values[next[indices[entry]]++] = values[entry];
      }
    }
    return other;
  }

  /** The element of a row in the column with the same number. */
  double diagonal(int row) {
    int entry = Arrays.binarySearch(indices, offsets[row], offsets[row + 1], row);
    return entry < 0 ? 0 : values[entry];
  }

  public double[] times(double[] tile) {
    return addProduct(tile, new double[rows.length * TILE]);
  }

  /** Adds the product with a tile to another one, which it returns. */
  public double[] addProduct(double[] tile, double[] sums) {
    KERNEL.add(rows, offsets, indices, values, tile, sums);
    return sums;
  }

  /** The sum of X X' over some matrices X, which are the transposed predictors of blocks of samples. */
  public static double[][] gram(List<Predictors> blocks, int size) {
    double[][] gram = new double[size][size];
    Parallel.forEach(Math.ceilDiv(size, TILE), index -> {
      int first = index * TILE;
      int width = Math.min(TILE, size - first);
      double[] sums = new double[size * TILE];
      for (Predictors block : blocks) {
        double[] tile = new double[block.columns * TILE];
        for (int column = 0; column < width; column++) {
          for (int entry = block.offsets[first + column]; entry < block.offsets[first + column + 1]; entry++) {
            tile[block.indices[entry] * TILE + column] = block.values[entry];
          }
        }
        block.addProduct(tile, sums);
      }
      IntStream.range(0, size).forEach(row -> System.arraycopy(sums, row * TILE, gram[row], first, width));
    });
    return gram;
  }
}
