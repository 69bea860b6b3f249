package io.entrain.training.experiment;

import io.entrain.engine.learning.ChangePenalty;
import io.entrain.engine.linalg.SparseMatrix;
import io.entrain.files.DataFileException;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.hdf5.NumericDataset;
import java.util.Arrays;
import java.util.stream.IntStream;

/** The datasets of a {@link ChangePenalty}: two tables with its columns and values, row by row. A dense matrix is also read. */
final class ChangePenaltyFile {
  private static final String DENSE = "wpPenalty";
  private static final String COLUMNS = "wpPenaltyIndex";
  private static final String VALUES = "wpPenaltyValues";
  private static final String FACTOR = "feedforward_factor";

  private ChangePenaltyFile() {}

  static Hdf5Writer add(Hdf5Writer writer, ChangePenalty penalty) {
    SparseMatrix elements = penalty.elements();
    return writer.attribute("/", FACTOR, penalty.feedForwardFactor()).ragged(COLUMNS, elements.columns()).ragged(VALUES, elements.values());
  }

  /** @throws DataFileException if the file does not contain a penalty for so many neurons */
  static ChangePenalty read(Hdf5File file, int neurons) {
    double factor = file.hasAttribute("/", FACTOR) ? file.number("/", FACTOR) : 1;
    if (!(factor > 0 && Double.isFinite(factor))) {
      throw new DataFileException(file.path(), "attribute " + FACTOR + " = " + factor, "must be a number above 0; run init again");
    }
    if (file.exists(COLUMNS + "/offsets")) {
      return new ChangePenalty(sparse(file, neurons), factor);
    }
    if (!Arrays.equals(file.shape(DENSE), new long[] {neurons, neurons})) {
      throw invalid(file, DENSE, "must have the shape " + neurons + " x " + neurons);
    }
    return new ChangePenalty(SparseMatrix.dense(file.array(double[][].class, DENSE, neurons, neurons)), factor);
  }

  private static SparseMatrix sparse(Hdf5File file, int neurons) {
    long[] offsets = file.longs(COLUMNS + "/offsets");
    NumericDataset columns = file.dataset(COLUMNS + "/values");
    NumericDataset values = file.dataset(VALUES + "/values");
    boolean valid = offsets.length == neurons + 1 && offsets[0] == 0 && offsets[neurons] == columns.length()
        && IntStream.range(0, neurons).allMatch(row -> offsets[row] <= offsets[row + 1] && offsets[row + 1] - offsets[row] <= neurons);
    if (!valid || values.length() != columns.length() || !Arrays.equals(offsets, file.longs(VALUES + "/offsets"))) {
      throw invalid(file, COLUMNS, "must have " + neurons + " rows, which are as long as those of " + VALUES);
    }
    SparseMatrix matrix = new SparseMatrix(new int[neurons][], new double[neurons][]);
    for (int row = 0; row < neurons; row++) {
      int length = (int) (offsets[row + 1] - offsets[row]);
      matrix.columns()[row] = new int[length];
      matrix.values()[row] = new double[length];
      columns.read(offsets[row], matrix.columns()[row], 0, length);
      values.read(offsets[row], matrix.values()[row], 0, length);
      if (!ascends(matrix.columns()[row], neurons)) {
        throw invalid(file, COLUMNS, "row " + row + " must have numbers from 0 to " + (neurons - 1) + " in ascending order");
      }
    }
    return matrix;
  }

  private static boolean ascends(int[] columns, int bound) {
    int previous = -1;
    for (int column : columns) {
      if (column <= previous) {
        return false;
      }
      previous = column;
    }
    return previous < bound;
  }

  private static DataFileException invalid(Hdf5File file, String dataset, String rule) {
    return new DataFileException(file.path(), "dataset " + dataset, rule + "; run init again");
  }
}
