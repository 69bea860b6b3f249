package io.entrain.recordings.session.format;

import io.entrain.attributes.AttributeCsv;
import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.TableFiles;
import io.entrain.config.expression.Condition;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import io.entrain.files.SafeText;
import io.entrain.hdf5.Hdf5File;
import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.arrays.ArrayChoice;
import io.entrain.recordings.session.arrays.PynappleFile;
import io.entrain.recordings.session.reading.AxisNames;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.Role;
import io.entrain.recordings.session.rows.SpikeLines;
import io.entrain.recordings.session.storage.Descriptions;
import io.entrain.recordings.session.storage.Hdf5Arrays;
import io.entrain.recordings.session.storage.NamedArray;
import io.entrain.recordings.session.storage.NumberGrid;
import io.entrain.recordings.session.storage.NumpyArray;
import io.entrain.recordings.session.storage.NumpyFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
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
    } else if (ArrayFiles.isBare(path)) {
      NumpyFile file = new NumpyFile(path, NumpyArray.read(log.read(path)), "trials");
      return Trials.of(new Descriptions(NamedArray.of(file), "", options.trialUnit(), log).trials(), options.trialUnit());
    } else if (new ConvertedFormat().recognises(path)) {
      try (Hdf5File file = Hdf5File.open(log.read(path))) {
        return ConvertedFormat.trials(file);
      }
    } else if (!ArrayFiles.hasArrays(path)) {
      Optional<AttributeTable> sheet = sheet(log.read(path), options, log);
      return Trials.of(sheet.isPresent() ? sheet.get() : table(path, log), options.trialUnit());
    }
    return ArrayFiles.read(path, log, file -> {
      if (file instanceof Hdf5Arrays arrays && !NwbIntervals.tables(arrays).isEmpty()) {
        return NwbIntervals.read(arrays, options, log);
      }
      ArrayFiles.refusePandas(file);
      List<NamedArray> all = ofTrials(path, NamedArray.of(file), options);
      PynappleFile.of(all, log);
      Descriptions descriptions = new Descriptions(all, "", options.trialUnit(), log);
      AttributeTable named = descriptions.trials();
      return withTimestamps(Trials.of(named.rows() > 0 ? named : descriptions.onlyTrials(), options.trialUnit()), all, log);
    });
  }

  /** The events and manipulations of CellExplorer have their beginnings and ends in the two columns of {@code timestamps}. */
  private static Trials withTimestamps(Trials trials, List<NamedArray> arrays, ReadingLog log) throws IOException {
    Optional<NamedArray> found = arrays.stream().filter(array -> array.last().equals("timestamps") && array.isTable())
        .filter(array -> Arrays.equals(array.shape(), new long[] {trials.count() > 0 ? trials.count() : array.shape()[0], 2})).findFirst();
    if (found.isEmpty() || trials.table().has(Trials.START)) {
      return trials;
    }
    NumberGrid times = new NumberGrid(found.get().shape(), found.get().numbers());
    log.use(found.get().name(), Role.TRIAL_COLUMN);
    AttributeTable table = trials.count() > 0 ? trials.table() : AttributeTable.ofRows(times.rows());
    return new Trials(table.with(Trials.START, times.column(0)).with(Trials.STOP, times.column(1)), trials.secondsPerUnit());
  }

  /** The arrays of the group that the user names; or else all but those of a structure with the spike times of each unit. */
  private static List<NamedArray> ofTrials(Path path, List<NamedArray> arrays, ReadingOptions options) {
    if (options.trials().table().isPresent()) {
      ArrayChoice choice = ArrayChoice.of(path, arrays, options.trials().table());
      return choice.array().map(List::of).orElse(choice.arrays());
    }
    Set<String> ofUnits = arrays.stream()
        .filter(
            array -> array.is(NamedArray.Form.LIST) && array.rank(Meaning.SPIKE_TIME) >= 0 && !Descriptions.isOf(array, AxisNames.TRIAL))
        .map(NamedArray::group).filter(group -> !group.replace("/", "").isEmpty()).collect(Collectors.toSet());
    List<NamedArray> others =
        arrays.stream().filter(array -> !ofUnits.contains(array.group()) || Descriptions.isOf(array, AxisNames.TRIAL)).toList();
    return others.isEmpty() ? arrays : others;
  }

  /** Of a workbook with several sheets: the one that the user names, or the only one with trials, or else the first one. */
  private static Optional<AttributeTable> sheet(Path path, ReadingOptions options, ReadingLog log) {
    List<String> names = TableFiles.sheets(path);
    Optional<String> given = options.trials().table().map(name -> name.replaceFirst("^/", ""));
    if (given.isPresent() && !names.contains(given.get())) {
      throw new DataFileException(
          path, "has no sheet " + SafeText.quoted(given.get()), "it has " + SafeText.list(names, names.size(), SafeText::quoted));
    } else if (given.isPresent() || names.size() < 2) {
      return given.map(name -> AttributeCsv.readSheet(path, name, log::note));
    }
    Map<String, AttributeTable> tables = new LinkedHashMap<>();
    for (String name : names) {
      try {
        tables.put(name, AttributeCsv.readSheet(path, name, _ -> {}));
      } catch (DataFileException e) {
        log.leaveOut("sheet " + SafeText.quoted(name), e.what());
      }
    }
    List<String> withTrials = tables.entrySet().stream().filter(sheet -> Trials.areIn(sheet.getValue())).map(Map.Entry::getKey).toList();
    String chosen = withTrials.size() == 1 ? withTrials.getFirst() : names.getFirst();
    log.note(path + " has " + names.size() + " sheets; " + SafeText.quoted(chosen) + " is read");
    tables.remove(chosen);
    tables.forEach(
        (name, table) -> log.leaveOut(
            "sheet " + SafeText.quoted(name),
            "it has the columns " + String.join(", ", table.columns()) + "; --trials " + SafeText.shellWord(path + ":/" + name)
                + " reads it"));
    return Optional.of(AttributeCsv.readSheet(path, chosen, log::note));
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
