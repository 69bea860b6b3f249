package io.entrain.recordings.session.format;

import io.entrain.attributes.TableFiles;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import io.entrain.hdf5.Hdf5File;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.arrays.ArrayReader;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.storage.ArrayFile;
import io.entrain.recordings.session.storage.Hdf5Arrays;
import io.entrain.recordings.session.storage.NumpyArchive;
import io.entrain.recordings.session.storage.NumpyArray;
import io.entrain.recordings.session.storage.NumpyFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** A file with named arrays (see {@link ArrayReader}): MATLAB, NumPy or HDF5. JLD, JLD2 and MATLAB v7.3 files are HDF5 files, too. */
public final class ArrayFiles implements RecordingFormat {
  /** What is done with an open file. */
  @FunctionalInterface
  public interface Reading<T> {
    T read(ArrayFile file) throws IOException;
  }

  @Override
  public String name() {
    return "HDF5, JLD2, MATLAB or NumPy file";
  }

  @Override
  public String nameOf(Path source) {
    try {
      return Hdf5File.isHdf5(source)
          ? "HDF5, JLD2 or MATLAB v7.3 file"
          : MatlabFiles.isMatlab(source) ? "MATLAB file" : "NumPy file (.npy, .npz)";
    } catch (IOException e) {
      throw IoFailures.reading(source, e);
    }
  }

  @Override
  public boolean recognises(Path source) throws IOException {
    return hasArrays(source);
  }

  public static boolean hasArrays(Path path) throws IOException {
    return Files.isRegularFile(path) && (Hdf5File.isHdf5(path) || MatlabFiles.isMatlab(path) || path.toString().matches("(?i).*\\.np[yz]"));
  }

  /** Whether a file has a single array without a name. */
  static boolean isBare(Path path) {
    return path.toString().matches("(?i).*\\.npy");
  }

  @Override
  public Recording read(Path source, ReadingOptions options, ReadingLog log) throws IOException {
    return read(source, log, file -> {
      if (options.dataset().isEmpty()) {
        refusePandas(file);
      }
      int fewest = options.ids().deniesUnits() ? 1 : 2;
      if (file instanceof NumpyFile bare && (bare.array().shape().length < fewest || bare.array().shape().length > 3)) {
        throw new DataFileException(
            source, "has " + bare.array().shape().length + " dimensions",
            "must have 2 (time, units) or 3 (trials, time, units); spike times need an .npz file with spike_times and spike_clusters, "
                + "or --unit-id none if they are those of one unit");
      }
      return recording(file, options, log);
    });
  }

  /** Opens a file, reads from it and closes it. */
  public static <T> T read(Path path, ReadingLog log, Reading<T> reading) throws IOException {
    log.read(path);
    if (Hdf5File.isHdf5(path)) {
      try (Hdf5File file = Hdf5File.open(path)) {
        return reading.read(Hdf5Arrays.of(file, log));
      }
    } else if (MatlabFiles.isMatlab(path)) {
      return reading.read(MatlabFiles.variables(path));
    } else if (isBare(path)) {
      return reading.read(new NumpyFile(path, NumpyArray.read(path)));
    }
    try (NumpyArchive archive = NumpyArchive.open(path)) {
      return reading.read(archive);
    }
  }

  /** Reads the recording in an open file. */
  static Recording recording(ArrayFile file, ReadingOptions options, ReadingLog log) throws IOException {
    Optional<Recording> imaged = Suite2pFormat.readMatlab(file, options, log);
    return imaged.isPresent() ? imaged.get() : ArrayReader.read(file, options, log);
  }

  static void refusePandas(ArrayFile file) {
    if (file instanceof Hdf5Arrays arrays && arrays.isOfPandas()) {
      throw TableFiles.notRead(arrays.path(), "a table of pandas", "read_hdf");
    }
  }
}
