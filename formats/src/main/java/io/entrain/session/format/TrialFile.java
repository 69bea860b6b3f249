package io.entrain.session.format;

import io.entrain.attributes.AttributeCsv;
import io.entrain.attributes.AttributeTable;
import io.entrain.config.expression.Condition;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import io.entrain.session.Trials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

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
      return Trials.of(new Descriptions(NamedArray.of(file), options.trialUnit(), log).trials(), options.trialUnit());
    } else if (!Files.exists(path) || !ArrayFiles.recognises(path)) {
      return Trials.of(table(log.read(path), log), options.trialUnit());
    }
    return ArrayFiles.read(path, log, file -> {
      if (file instanceof Hdf5Arrays arrays && (options.trials().table().isPresent() || !NwbIntervals.tables(arrays).isEmpty())) {
        return NwbIntervals.read(arrays, options, log);
      }
      if (file instanceof Hdf5Arrays arrays) {
        Hdf5Format.refusePandas(arrays);
      }
      List<NamedArray> all = NamedArray.of(file);
      PynappleFile.of(all, log);
      Descriptions descriptions = new Descriptions(all, options.trialUnit(), log);
      AttributeTable named = descriptions.trials();
      return Trials.of(named.rows() > 0 ? named : descriptions.onlyTrials(), options.trialUnit());
    });
  }

  /** A table with a header; or a plain list with the beginning, and perhaps the end, of a trial in each line. */
  private static AttributeTable table(Path path, ReadingLog log) throws IOException {
    if (!SpikeLines.areIn(path)) {
      return AttributeCsv.read(path, log::note);
    }
    List<List<String>> lines = SpikeLines.read(path, log).lines().stream().filter(line -> !line.isEmpty()).toList();
    int columns = lines.getFirst().size();
    if (columns > 2 || lines.stream().anyMatch(line -> line.size() != columns)
        || Double.isNaN(Condition.number(lines.getFirst().getFirst()))) {
      return AttributeCsv.read(path, log::note);
    }
    AttributeTable table =
        AttributeTable.ofRows(lines.size()).with(Trials.START, lines.stream().map(List::getFirst).toArray(String[]::new));
    AttributeTable ended = table.with(Trials.STOP, lines.stream().map(List::getLast).toArray(String[]::new));
    if (columns == 2 && IntStream.range(0, lines.size()).anyMatch(i -> !(ended.number(Trials.STOP, i) > ended.number(Trials.START, i)))) {
      return AttributeCsv.read(path, log::note);
    }
    log.note(
        path.getFileName() + " has no header, so each line is taken as the " + Trials.START
            + (columns == 2 ? " and the " + Trials.STOP : "") + " of a trial");
    return columns == 2 ? ended : table;
  }
}
