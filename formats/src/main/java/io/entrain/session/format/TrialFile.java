package io.entrain.session.format;

import io.entrain.attributes.AttributeCsv;
import io.entrain.attributes.AttributeTable;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import io.entrain.session.Trials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the trials of a session from another file than its spikes: a table as text, or any file or folder with trials. */
public final class TrialFile {
  private TrialFile() {}

  /**
   * Reads trials.
   *
   * @throws DataFileException if there are none
   */
  public static Trials read(Path path, ReadingOptions options, ReadingLog log) {
    try {
      Trials trials = trials(path, options, log);
      if (trials.count() == 0) {
        throw new DataFileException(path, "has no trials", "must have a line for each, or arrays such as trials/start_time");
      }
      return trials;
    } catch (IOException e) {
      throw IoFailures.reading(path, e);
    }
  }

  private static Trials trials(Path path, ReadingOptions options, ReadingLog log) throws IOException {
    if (Files.isDirectory(path)) {
      return RecordingFormat.of(path).open(path, options, log).trials();
    } else if (path.toString().matches("(?i).*\\.npy")) {
      NumpyFile file = new NumpyFile(path, NumpyArray.read(log.read(path)), "trials");
      return Trials.of(new Descriptions(NamedArray.of(file), options.secondsPerUnit(), log).trials(), options.secondsPerUnit());
    } else if (!Files.exists(path) || !ArrayFiles.recognises(path)) {
      return Trials.of(AttributeCsv.read(log.read(path), log::note), options.secondsPerUnit());
    }
    return ArrayFiles.read(path, log, file -> {
      if (file instanceof Hdf5Arrays arrays && (options.trialTable().isPresent() || !NwbIntervals.tables(arrays).isEmpty())) {
        return NwbIntervals.read(arrays, options, log);
      }
      Descriptions descriptions = new Descriptions(NamedArray.of(file), options.secondsPerUnit(), log);
      AttributeTable named = descriptions.trials();
      return Trials.of(named.rows() > 0 ? named : descriptions.onlyTrials(), options.secondsPerUnit());
    });
  }
}
