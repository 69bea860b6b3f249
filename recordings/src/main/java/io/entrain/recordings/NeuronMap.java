package io.entrain.recordings;

import io.entrain.config.DatasetReference;
import io.entrain.files.DataFileException;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The target column of each neuron.
 *
 * @param columns column of each neuron; -1 if it is not trained
 * @param complete whether neuron i has column i; then there must be as many columns as neurons
 */
record NeuronMap(int[] columns, boolean complete) {
  static NeuronMap identity(int neurons) {
    return new NeuronMap(IntStream.range(0, neurons).toArray(), true);
  }

  /**
   * Reads the map from a dataset.
   *
   * @throws DataFileException if the number of entries is not {@code neurons}, or an entry is not a column number
   */
  static NeuronMap read(DatasetReference reference, int neurons) {
    double[] values = VectorReader.read(reference, neurons);
    int[] columns = new int[neurons];
    for (int i = 0; i < neurons; i++) {
      columns[i] = (int) values[i];
      if (columns[i] != values[i] || columns[i] < -1) {
        String found = "neuron map " + reference.dataset() + " has " + values[i] + " for neuron " + (i + 1);
        throw new DataFileException(reference.file(), found, "must be a column (counted from 0) or -1");
      }
    }
    if (Arrays.stream(columns).allMatch(column -> column < 0)) {
      throw new DataFileException(
          reference.file(), "neuron map " + reference.dataset() + " has -1 for every neuron",
          "at least one neuron must have a target column");
    }
    return new NeuronMap(columns, false);
  }

  /** Minimum number of target columns. */
  int columnsNeeded() {
    return 1 + Arrays.stream(columns).max().orElse(-1);
  }

  boolean fits(long columnsFound) {
    return complete ? columnsFound == columns.length : columnsFound >= columnsNeeded();
  }

  /** The columns that are a target of at least one neuron, ascending. */
  int[] used() {
    return Arrays.stream(columns).filter(column -> column >= 0).sorted().distinct().toArray();
  }
}
