package io.entrain.job.migration;

import io.entrain.files.DataFileException;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.JuliaUnit;
import io.entrain.hdf5.JuliaValue;
import io.entrain.hdf5.NumericDataset;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A table of TrainSpikingNet.jl with a row for each neuron, open for reading. It is a vector of vectors or of matrices if it was saved on a
 * processor, and an array that is padded with zeros if it was saved on a GPU. {@code tools/export-jld2.jl} writes the rows one after the
 * other. Julia stores the first dimension last.
 */
final class NeuronRows implements AutoCloseable {
  private final Hdf5File file;
  private final JuliaValue table;
  /** All rows; null if each is an object of its own. */
  private final @Nullable NumericDataset values;
  /** Boundaries of the rows of an exported table. */
  private final long @Nullable [] offsets;
  private final long[] shape;
  private final int neurons;
  private @Nullable JuliaUnit unit;

  private NeuronRows(Hdf5File file, String name, int neurons) {
    this.file = file;
    this.neurons = neurons;
    boolean exported = file.exists(name + "/offsets");
    table = JuliaValue.of(file, exported ? name + "/values" : name);
    values = exported || table.isNumeric() ? table.numbers() : null;
    shape = table.shape();
    offsets = exported ? file.longs(name + "/offsets") : null;
    boolean fits;
    if (values == null) {
      fits = shape.length == 1 && shape[0] == neurons;
    } else {
      fits = offsets == null ? shape.length > 1 && (shape[0] == neurons || isTransposed()) : isAscending(offsets, values.length());
    }
    if (!fits) {
      throw refuse("must have a row for each of the " + neurons + " neurons");
    }
  }

  /**
   * Opens a table.
   *
   * @throws DataFileException if it has another size
   */
  static NeuronRows open(Path path, String name, int neurons) {
    Hdf5File file = Hdf5File.open(path);
    try {
      return new NeuronRows(file, name, neurons);
    } catch (DataFileException e) {
      file.close();
      throw e;
    }
  }

  private boolean isAscending(long[] boundaries, long length) {
    boolean ascending = boundaries.length == neurons + 1 && boundaries[0] == 0 && boundaries[neurons] == length;
    for (int i = 0; ascending && i < neurons; i++) {
      ascending = boundaries[i] <= boundaries[i + 1];
    }
    return ascending;
  }

  /** Earlier releases store the presynaptic neurons with the first dimension as the row. */
  private boolean isTransposed() {
    return shape.length == 2 && shape[0] != neurons && shape[1] == neurons;
  }

  /** Reads the row of a neuron, with its padding. */
  double[] row(int neuron) {
    if (values == null) {
      JuliaValue own = table.element(neuron);
      return converted(own.numbers().doubles(), own);
    }
    double[] row;
    if (offsets != null) {
      row = new double[Math.toIntExact(offsets[neuron + 1] - offsets[neuron])];
      values.read(offsets[neuron], row, 0, row.length);
    } else if (isTransposed()) {
      row = new double[Math.toIntExact(shape[0])];
      for (int i = 0; i < row.length; i++) {
        values.read((long) i * neurons + neuron, row, i, 1);
      }
    } else {
      values.requirePlausible(values.length());
      row = new double[Math.toIntExact(values.length() / neurons)];
      values.read((long) neuron * row.length, row, 0, row.length);
    }
    return converted(row, table);
  }

  /** All rows have the same unit. */
  private double[] converted(double[] row, JuliaValue stored) {
    if (unit == null) {
      unit = stored.unit();
    }
    return unit.equals(JuliaUnit.NONE) ? row : Arrays.stream(row).map(unit::toMilliseconds).toArray();
  }

  /**
   * Reads the row of a neuron without its padding.
   *
   * @param length expected number of values
   */
  double[] row(int neuron, int length) {
    return unpadded(row(neuron), neuron, length);
  }

  private double[] unpadded(double[] row, int neuron, int length) {
    boolean padded = values != null && offsets == null;
    if (row.length < length || (!padded && row.length != length)) {
      throw refuse("neuron " + (neuron + 1) + " has " + row.length + " values: must have " + length);
    }
    return Arrays.copyOf(row, length);
  }

  /**
   * Reads the lower triangle of the symmetric matrix of a neuron, row by row. For Julia, it is the upper one; the other may be stale.
   *
   * @param size number of rows of the matrix
   */
  double[] triangle(int neuron, int size) {
    int length = size * (size + 1) / 2;
    if (values != null) {
      return shape.length == 3 ? triangle(row(neuron), shape[2], neuron, size) : row(neuron, length);
    }
    JuliaValue own = table.element(neuron);
    if (own.fields().contains("tri")) {
      return unpadded(own.field("tri").numbers().doubles(), neuron, length);
    }
    double[] matrix = (own.isNumeric() ? own : own.field("data")).numbers().doubles();
    return triangle(matrix, size, neuron, size);
  }

  private double[] triangle(double[] matrix, long width, int neuron, int size) {
    if (matrix.length != width * width || width < size) {
      throw refuse("neuron " + (neuron + 1) + " must have a matrix with " + size + " rows");
    }
    double[] triangle = new double[size * (size + 1) / 2];
    for (int row = 0, at = 0; row < size; at += ++row) {
      System.arraycopy(matrix, row * (int) width, triangle, at, row + 1);
    }
    return triangle;
  }

  DataFileException refuse(String rule) {
    return table.refuse(rule);
  }

  @Override
  public void close() {
    file.close();
  }
}
