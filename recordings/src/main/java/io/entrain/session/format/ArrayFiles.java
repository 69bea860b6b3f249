package io.entrain.session.format;

import io.entrain.hdf5.Hdf5File;
import io.entrain.session.Recording;
import io.entrain.session.arrays.ArrayReader;
import io.entrain.session.reading.ReadingLog;
import io.entrain.session.reading.ReadingOptions;
import io.entrain.session.storage.ArrayFile;
import io.entrain.session.storage.Hdf5Arrays;
import io.entrain.session.storage.NumpyArchive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Opens files with named arrays: HDF5, MATLAB and {@code .npz}. */
final class ArrayFiles {
  private ArrayFiles() {}

  /** What is done with an open file. */
  @FunctionalInterface
  interface Reading<T> {
    T read(ArrayFile file) throws IOException;
  }

  /** Whether a file has named arrays. */
  static boolean recognises(Path path) throws IOException {
    return Files.isRegularFile(path) && (Hdf5File.isHdf5(path) || MatlabFormat.isMatlab(path) || isArchive(path));
  }

  private static boolean isArchive(Path path) {
    return path.toString().matches("(?i).*\\.npz");
  }

  /** Reads the recording in an open file. */
  static Recording recording(ArrayFile file, ReadingOptions options, ReadingLog log) throws IOException {
    Optional<Recording> imaged = Suite2pFormat.readMatlab(file, options, log);
    return imaged.isPresent() ? imaged.get() : ArrayReader.read(file, options, log);
  }

  /** Opens a file, reads from it and closes it. */
  static <T> T read(Path path, ReadingLog log, Reading<T> reading) throws IOException {
    log.read(path);
    if (Hdf5File.isHdf5(path)) {
      try (Hdf5File file = Hdf5File.open(path)) {
        return reading.read(Hdf5Arrays.of(file, log));
      }
    } else if (MatlabFormat.isMatlab(path)) {
      return reading.read(MatlabFormat.variables(path));
    }
    try (NumpyArchive archive = NumpyArchive.open(path)) {
      return reading.read(archive);
    }
  }
}
