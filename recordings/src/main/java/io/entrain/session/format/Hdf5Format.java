package io.entrain.session.format;

import io.entrain.attributes.TableFiles;
import io.entrain.hdf5.Hdf5File;
import io.entrain.session.Recording;
import io.entrain.session.arrays.ArrayReader;
import io.entrain.session.reading.ReadingLog;
import io.entrain.session.reading.ReadingOptions;
import io.entrain.session.storage.Hdf5Arrays;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** An HDF5 file with named arrays (see {@link ArrayReader}). JLD, JLD2 and MATLAB v7.3 files are HDF5 files, too. */
final class Hdf5Format implements RecordingFormat {
  @Override
  public String name() {
    return "HDF5, JLD2 or MATLAB v7.3 file";
  }

  @Override
  public boolean recognises(Path source) throws IOException {
    return Files.isRegularFile(source) && Hdf5File.isHdf5(source);
  }

  @Override
  public Recording read(Path source, ReadingOptions options, ReadingLog log) throws IOException {
    try (Hdf5File file = Hdf5File.open(log.read(source))) {
      Hdf5Arrays arrays = Hdf5Arrays.of(file, log);
      if (options.dataset().isEmpty()) {
        refusePandas(arrays);
      }
      return ArrayFiles.recording(arrays, options, log);
    }
  }

  static void refusePandas(Hdf5Arrays arrays) {
    if (arrays.isOfPandas()) {
      throw TableFiles.notRead(arrays.path(), "a table of pandas", "read_hdf");
    }
  }
}
