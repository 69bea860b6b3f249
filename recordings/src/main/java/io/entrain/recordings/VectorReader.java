package io.entrain.recordings;

import io.entrain.config.DatasetReference;
import io.entrain.files.DataFileException;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.NumericDataset;
import io.entrain.hdf5.Shapes;
import io.entrain.recordings.session.storage.AxisOrder;
import java.nio.file.Path;

/** Reads vectors, with one number per neuron or per target column. */
public final class VectorReader {
  private VectorReader() {}

  /** As {@link #read(Path, String, int)}. */
  public static double[] read(DatasetReference reference, int length) {
    return read(reference.file(), reference.dataset(), length);
  }

  /**
   * Reads a vector of {@code length} numbers. Additional dimensions of size 1, as MATLAB writes them, are allowed.
   *
   * @throws DataFileException if the file or dataset does not exist, has another shape, or contains NaN or an infinite number
   */
  public static double[] read(Path path, String name, int length) {
    try (Hdf5File file = Hdf5File.open(path)) {
      NumericDataset dataset = file.dataset(name);
      long[] shape = dataset.shape();
      if (!AxisOrder.isVector(shape) || dataset.length() != length) {
        throw new DataFileException(path, "dataset " + name + " (" + Shapes.describe(shape) + ")", "must be a vector of length " + length);
      }
      double[] values = dataset.doubles();
      for (int i = 0; i < length; i++) {
        if (!Double.isFinite(values[i])) {
          throw new DataFileException(
              path, "dataset " + name + " contains " + values[i] + " at index " + i + " (counted from 0)", "must be a finite number");
        }
      }
      return values;
    }
  }
}
