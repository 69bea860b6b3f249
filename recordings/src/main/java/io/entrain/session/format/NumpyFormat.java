package io.entrain.session.format;

import io.entrain.files.DataFileException;
import io.entrain.session.Recording;
import io.entrain.session.arrays.ArrayReader;
import io.entrain.session.reading.ReadingLog;
import io.entrain.session.reading.ReadingOptions;
import io.entrain.session.storage.NumpyArchive;
import io.entrain.session.storage.NumpyArray;
import io.entrain.session.storage.NumpyFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A NumPy file: {@code .npz} with named arrays (see {@link ArrayReader}), or {@code .npy} with binned activity. */
final class NumpyFormat implements RecordingFormat {
  @Override
  public String name() {
    return "NumPy file (.npy, .npz)";
  }

  @Override
  public boolean recognises(Path source) {
    return Files.isRegularFile(source) && source.toString().matches("(?i).*\\.np[yz]");
  }

  @Override
  public Recording read(Path source, ReadingOptions options, ReadingLog log) throws IOException {
    log.read(source);
    if (source.toString().matches("(?i).*z")) {
      try (NumpyArchive archive = NumpyArchive.open(source)) {
        return ArrayFiles.recording(archive, options, log);
      }
    }
    NumpyArray array = NumpyArray.read(source);
    if (array.shape().length < 2 || array.shape().length > 3) {
      throw new DataFileException(
          source, "has " + array.shape().length + " dimensions",
          "must have 2 (time, units) or 3 (trials, time, units); spike times need an .npz file with spike_times and spike_clusters");
    }
    return ArrayFiles.recording(new NumpyFile(source, array), options, log);
  }
}
