package io.entrain.recordings.synapse;

import io.entrain.files.DataFileException;
import io.entrain.files.SafeText;
import io.entrain.recordings.session.storage.ArrayFile;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/** Reads what {@code scipy.sparse.save_npz} writes. A stored zero is a synapse, unless it only fills a block or a diagonal. */
final class SciPyMatrix {
  static final String DATA = "data";

  private final ArrayFile file;
  private final int rows;
  private final int columns;
  private final double[] data;
  private final WeightMatrix.Builder elements = new WeightMatrix.Builder();

  private SciPyMatrix(ArrayFile file) throws IOException {
    this.file = file;
    int[] shape = indices("shape");
    require(shape.length == 2);
    rows = shape[0];
    columns = shape[1];
    data = file.numbers(DATA);
  }

  static boolean isIn(ArrayFile file) throws IOException {
    return file.names().containsAll(List.of("format", "shape", DATA));
  }

  static WeightMatrix read(ArrayFile file) throws IOException {
    SciPyMatrix matrix = new SciPyMatrix(file);
    String format = String.join("", file.texts("format"));
    switch (format) {
      case "csr", "csc" -> matrix.readCompressed(format.equals("csr"));
      case "coo" -> matrix.readCoordinates();
      case "bsr" -> matrix.readBlocks();
      case "dia" -> matrix.readDiagonals();
      default -> throw new DataFileException(file.path(), "has the format " + SafeText.quoted(format), "save the matrix with tocsr()");
    }
    return matrix.elements.build(matrix.rows, matrix.columns);
  }

  private void readCompressed(boolean byRow) throws IOException {
    int[] inner = indices("indices");
    int[] outer = outerIndices(inner.length);
    require(inner.length == data.length);
    addAll(byRow ? outer : inner, byRow ? inner : outer);
  }

  private void readCoordinates() throws IOException {
    if (file.names().contains("coords")) {
      int[] both = indices("coords");
      addAll(Arrays.copyOf(both, both.length / 2), Arrays.copyOfRange(both, both.length / 2, both.length));
    } else {
      addAll(indices("row"), indices("col"));
    }
  }

  private void addAll(int[] row, int[] column) {
    require(row.length == data.length && column.length == data.length);
    for (int i = 0; i < data.length; i++) {
      require(row[i] < rows && column[i] < columns);
      elements.add(row[i], column[i], data[i]);
    }
  }

  private void readBlocks() throws IOException {
    int[] blockColumns = indices("indices");
    int[] blockRows = outerIndices(blockColumns.length);
    long[] shape = file.shape(DATA);
    require(shape.length == 3 && shape[0] == blockColumns.length);
    for (int i = 0; i < data.length; i++) {
      int block = (int) (i / (shape[1] * shape[2]));
      long row = blockRows[block] * shape[1] + i / shape[2] % shape[1];
      long column = blockColumns[block] * shape[2] + i % shape[2];
      require(row < rows && column < columns);
      elements.addUnlessZero((int) row, (int) column, data[i]);
    }
  }

  /** Each diagonal has an element for each column, also where it is outside of the matrix. */
  private void readDiagonals() throws IOException {
    double[] offsets = numbers("offsets");
    long[] shape = file.shape(DATA);
    require(shape.length == 2 && shape[0] == offsets.length);
    for (int i = 0; i < data.length; i++) {
      int column = (int) (i % shape[1]);
      double row = column - offsets[(int) (i / shape[1])];
      if (row >= 0 && row < rows && column < columns) {
        elements.addUnlessZero((int) row, column, data[i]);
      }
    }
  }

  /** The row or column of each element, from the positions at which these begin. */
  private int[] outerIndices(int count) throws IOException {
    int[] begins = indices("indptr");
    require(begins.length > 0 && begins[0] == 0 && begins[begins.length - 1] == count);
    int[] outer = new int[count];
    for (int i = 1; i < begins.length; i++) {
      require(begins[i - 1] <= begins[i] && begins[i] <= count);
      Arrays.fill(outer, begins[i - 1], begins[i], i - 1);
    }
    return outer;
  }

  private int[] indices(String name) throws IOException {
    double[] numbers = numbers(name);
    require(Arrays.stream(numbers).allMatch(number -> number >= 0 && number == (int) number));
    return Arrays.stream(numbers).mapToInt(number -> (int) number).toArray();
  }

  private double[] numbers(String name) throws IOException {
    require(file.names().contains(name));
    return file.numbers(name);
  }

  private void require(boolean holds) {
    if (!holds) {
      throw new DataFileException(
          file.path(), "has arrays that do not make a sparse matrix with two axes", "save it with scipy.sparse.save_npz");
    }
  }
}
