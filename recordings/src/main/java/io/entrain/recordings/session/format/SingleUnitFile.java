package io.entrain.recordings.session.format;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.TableFiles;
import io.entrain.config.expression.Condition;
import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.Spelling;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.arrays.ArrayChoice;
import io.entrain.recordings.session.arrays.SpikeArrays;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.spikes.SpikesOfUnits;
import io.entrain.recordings.session.storage.ArrayFile;
import io.entrain.recordings.session.storage.NamedArray;
import io.entrain.recordings.session.storage.NumpyArray;
import io.entrain.recordings.session.storage.NumpyFile;
import io.entrain.recordings.session.storage.TimeScale;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;

/** A file with the spike times of one unit and no names of units: a table with one column, or a file with one vector of times. */
final class SingleUnitFile {
  private SingleUnitFile() {}

  /** Reads such a file; empty if it is another one. An empty text file is a unit without spikes. */
  static Optional<Recording> read(Path file, ReadingOptions options, ReadingLog log) throws IOException {
    Optional<double[]> timesS = Optional.empty();
    if (RecordingFormat.isTable(file)) {
      timesS = column(file, options, log);
    } else if (ArrayFiles.isBare(file)) {
      timesS = vector(new NumpyFile(file, NumpyArray.read(file), "spike_times"), options, log);
    } else if (ArrayFiles.hasArrays(file) && !new NwbFormat().recognises(file)) {
      timesS = ArrayFiles.read(file, new ReadingLog(), arrays -> vector(arrays, options, log));
    }
    return timesS.map(times -> {
      log.read(file);
      AttributeTable unit = AttributeTable.ofRows(1).withConstant("id", "1");
      return SpikesOfUnits.sorted(times, new int[] {0, times.length}, unit, Trials.none(), log);
    });
  }

  private static Optional<double[]> column(Path file, ReadingOptions options, ReadingLog log) throws IOException {
    DoubleStream.Builder column = DoubleStream.builder();
    ReadingOptions known = options;
    boolean first = true;
    try (BufferedReader reader = TableFiles.open(file, _ -> {})) {
      for (String line = reader.readLine(); line != null; line = reader.readLine()) {
        String cell = line.replace("\"", "").strip();
        if (cell.isEmpty() || cell.startsWith("#")) {
          continue;
        } else if (!Double.isNaN(Condition.number(cell))) {
          column.add(Condition.number(cell));
        } else if (first && !cell.matches(".*[,;\\t].*|[-+.\\d].*|.*\\s[-+.\\d].*")) {
          known = options.inUnitOf(cell, log);
        } else {
          return Optional.empty();
        }
        first = false;
      }
    }
    double[] times = column.build().toArray();
    known.toSeconds(times, log);
    return Optional.of(times);
  }

  /** The only array of a file besides scalars, or the one that is called spike times if nothing says which units they belong to. */
  private static Optional<double[]> vector(ArrayFile file, ReadingOptions options, ReadingLog log) throws IOException {
    List<NamedArray> all = NamedArray.of(file);
    List<NamedArray> arrays = all.stream().filter(array -> array.refusal().isEmpty() && (all.size() == 1 || array.length() != 1)).toList();
    List<NamedArray> found = ArrayChoice.of(file.path(), all, options.dataset()).array().map(List::of).orElseGet(
        () -> arrays.stream().filter(
            array -> arrays.size() == 1 || array.rank(Meaning.SPIKE_TIME) >= 0 && Spelling.of(array.last()).words().contains("spike"))
            .toList());
    if (found.size() != 1 || !found.getFirst().is(NamedArray.Form.NUMBERS) || found.getFirst().isTable()
        || options.dataset().isEmpty() && SpikeArrays.find(file.path(), all).isPresent()
        || SpikeArrays.of(found.getFirst(), all).isPresent()) {
      return Optional.empty();
    }
    double[] times = found.getFirst().length() == 0 ? new double[0] : found.getFirst().numbers();
    if (2 * Arrays.stream(times).distinct().count() < times.length) {
      return Optional.empty(); // these are counts in bins
    }
    TimeScale.of(found.getFirst(), times, all, options, log).toSeconds(times, log);
    return Optional.of(times);
  }
}
