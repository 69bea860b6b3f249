package io.entrain.training.checkpoint;

import io.entrain.engine.linalg.RealArray;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.NumericDataset;
import io.entrain.network.NeuronRange;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** An open data file with weights or P: one row of numbers per neuron. Every failure is a {@code DataFileException}. */
final class LearnedFile implements AutoCloseable {
  private final Hdf5File file;
  private final NeuronRange neurons;
  private final long[] offsets;
  private final NumericDataset values;

  /** Row of each neuron; null if they are in order. */
  private final int @Nullable [] storedRow;

  private LearnedFile(Hdf5File file, String requested) {
    this.file = file;
    boolean history = requested.equals(CheckpointWriter.COVARIANCE) && file.exists(CheckpointWriter.HISTORY + "/offsets");
    String table = history ? CheckpointWriter.HISTORY : requested;
    offsets = file.longs(table + "/offsets");
    values = file.dataset(table + "/values");
    storedRow = file.exists(table + CheckpointWriter.STORED_ROW) ? file.ints(table + CheckpointWriter.STORED_ROW) : null;
    int first = (int) file.integer("/", CheckpointWriter.FIRST_NEURON);
    neurons = new NeuronRange(first, first + offsets.length - 1);
  }

  /**
   * Opens a file.
   *
   * @param table {@link CheckpointWriter#WEIGHTS}, or {@link CheckpointWriter#COVARIANCE} also for the history that can replace it
   */
  static LearnedFile open(Path path, String table) {
    Hdf5File file = Hdf5File.open(path);
    boolean complete = false;
    try {
      LearnedFile opened = new LearnedFile(file, table);
      complete = true;
      return opened;
    } finally {
      if (!complete) {
        file.close();
      }
    }
  }

  Path path() {
    return file.path();
  }

  NeuronRange neurons() {
    return neurons;
  }

  String parametersDigest() {
    return file.header().parametersDigest();
  }

  int loop() {
    return (int) file.integer("/", CheckpointWriter.LOOP);
  }

  /** Length of a neuron's row. */
  long length(int neuron) {
    int row = row(neuron);
    return offsets[row + 1] - offsets[row];
  }

  private int row(int neuron) {
    int index = neuron - neurons.from();
    return storedRow == null ? index : storedRow[index];
  }

  /** Reads the row of a neuron to {@code row}, which must be long enough. */
  void read(int neuron, RealArray row) {
    long from = offsets[row(neuron)];
    int count = (int) length(neuron);
    switch (row) {
      case RealArray.Float32 single -> values.read(from, single.values(), 0, count);
      case RealArray.Float64 real -> values.read(from, real.values(), 0, count);
    }
  }

  @Override
  public void close() {
    file.close();
  }
}
