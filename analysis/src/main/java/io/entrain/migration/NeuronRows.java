package io.entrain.migration;

import io.entrain.files.DataFileException;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.NumericDataset;
import io.entrain.hdf5.Shapes;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A table of TrainSpikingNet.jl with a row for each neuron, open for reading. Rows are stored in one of three ways: one after the other, as
 * {@code tools/export-jld2.jl} writes them; as an array that is padded with zeros; or as a matrix for each neuron, of which the lower
 * triangle is the row. Julia stores the first dimension last.
 */
final class NeuronRows implements AutoCloseable {
  private final Hdf5File file;
  private final String name;
  private final NumericDataset values;
  /** Boundaries of the rows; null if all rows have the same length in the file. */
  private final long @Nullable [] offsets;
  private final long[] shape;
  private final int neurons;

  private NeuronRows(Hdf5File file, String name, int neurons) {
    this.file = file;
    this.name = name;
    this.neurons = neurons;
    boolean exported = file.exists(name + "/offsets");
    values = numbers(file, exported ? name + "/values" : name);
    shape = values.shape();
    offsets = exported ? file.longs(name + "/offsets") : null;
    boolean fits = offsets == null ? shape.length > 1 && (shape[0] == neurons || isTransposed()) : isAscending(offsets, values.length());
    if (!fits) {
      throw refuse("must have a row for each of the " + neurons + " neurons");
    }
  }

  /**
   * Opens a table.
   *
   * @throws DataFileException if it has another size, or contains objects of Julia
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

  /** A dataset of plain numbers. */
  static NumericDataset numbers(Hdf5File file, String name) {
    return file.numeric(name)
        .orElseThrow(
            () -> new DataFileException(
                file.path(), name + " contains objects of Julia",
                "convert the directory with tools/export-jld2.jl, and import the result"));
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
    if (offsets != null) {
      return read(offsets[neuron], Math.toIntExact(offsets[neuron + 1] - offsets[neuron]));
    }
    if (isTransposed()) {
      double[] row = new double[Math.toIntExact(shape[0])];
      for (int i = 0; i < row.length; i++) {
        values.read((long) i * neurons + neuron, row, i, 1);
      }
      return row;
    }
    int length = Math.toIntExact(values.length() / neurons);
    return read((long) neuron * length, length);
  }

  /**
   * Reads the row of a neuron without its padding.
   *
   * @param length expected number of values
   */
  double[] row(int neuron, int length) {
    double[] row = row(neuron);
    if (row.length < length || offsets != null && row.length != length) {
      throw refuse("neuron " + (neuron + 1) + " has " + row.length + " values: must have " + length);
    }
    return Arrays.copyOf(row, length);
  }

  /** Reads the lower triangle of the symmetric matrix of a neuron, row by row. {@code size}: number of its rows. */
  double[] triangle(int neuron, int size) {
    if (shape.length != 3) {
      return row(neuron, size * (size + 1) / 2);
    }
    int width = Math.toIntExact(shape[2]);
    if (shape[1] != width || width < size) {
      throw refuse("neuron " + (neuron + 1) + " must have a matrix with " + size + " rows");
    }
    double[] matrix = row(neuron);
    double[] triangle = new double[size * (size + 1) / 2];
    for (int row = 0, at = 0; row < size; at += ++row) {
      System.arraycopy(matrix, row * width, triangle, at, row + 1);
    }
    return triangle;
  }

  private double[] read(long from, int count) {
    double[] row = new double[count];
    values.read(from, row, 0, count);
    return row;
  }

  DataFileException refuse(String rule) {
    return new DataFileException(file.path(), "dataset " + name + " (" + Shapes.describe(shape) + ")", rule);
  }

  @Override
  public void close() {
    file.close();
  }
}
