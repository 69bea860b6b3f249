package io.entrain.session.format;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.TableLimits;
import io.entrain.attributes.TableReader.Row;
import io.entrain.files.DataFileException;
import io.entrain.session.Meaning;
import io.entrain.session.Recording;
import io.entrain.session.Trials;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** A table with a row for each spike. Columns that have the same value for all spikes of a unit are its attributes. */
final class SpikeRows {
  private static final int MIN_CAPACITY = 1 << 12;

  private final Path file;
  private final CsvRows table;
  private final List<String> header;
  private final int time;
  private final Optional<Integer> trial;
  private final ReadingOptions options;
  /** The columns that may be parts of the id of a unit. The last one is that of the unit. */
  private final int[] parts;
  private final UnitIds ids;
  /** The first row of each combination of these parts, and the columns that vary within any combination. */
  private final List<Row> firstRows = new ArrayList<>();
  private final boolean[] varies;

  private double[] times = new double[0];
  private double[] trials = new double[0];
  private int[] combinations = new int[0];
  private int count;

  /** {@code time}, {@code unit}: the columns with the time and the unit of each spike. */
  SpikeRows(Path file, CsvRows table, int time, int unit, ReadingOptions options) {
    this.file = file;
    this.table = table;
    this.time = time;
    this.options = options;
    header = table.header();
    trial = Meaning.SPIKE_TRIAL.in(header).map(header::indexOf).filter(column -> column != time && column != unit);
    ids = new UnitIds(header, header.get(unit), options);
    parts = ids.columns().stream().mapToInt(header::indexOf).toArray();
    varies = new boolean[header.size()];
    IntStream.of(time, unit, trial.orElse(time)).forEach(column -> varies[column] = true);
  }

  Recording read(ReadingLog log) {
    table.rows().forEachRemaining(this::add);
    if (count == 0) {
      throw new DataFileException(file, "has no spikes", "must have a line for each");
    }
    resize(count);
    options.toSeconds(times);
    UnitLabels labels = ids.units(combinations, times, false, log);
    ids.chosen().forEach(column -> log.use(column, Role.SPIKE_UNITS));
    trial.ifPresent(column -> log.use(header.get(column), Role.SPIKE_TRIALS));
    AttributeTable units = attributes(labels.units(), log);
    if (trial.isPresent()) {
      TrialNames names = TrialNames.of(
          header.get(trial.get()), trials, AttributeTable.ofRows(0), new Numbering(Optional.empty(), false), options.trials().numbers());
      SpikesOfTrials spikes = new SpikesOfTrials(times, labels.unitOfSpike(), names.trialOfSpike());
      if (!spikes.followEachOther()) {
        return spikes.recording(units, new Trials(names.table()), false, log);
      }
    }
    return SpikesOfUnits.group(times, labels.unitOfSpike(), units, Trials.none(), log);
  }

  private void add(Row row) {
    if (count == times.length) {
      long known = Math.max(count, table.reader().minRows());
      TableLimits.requireValues(file, known, "spikes");
      resize(Math.clamp(Math.max(known, count + count / 4L), MIN_CAPACITY, Integer.MAX_VALUE - MIN_CAPACITY));
    }
    times[count] = CsvFormat.number(file, row, time);
    if (trial.isPresent()) {
      trials[count] = CsvFormat.number(file, row, trial.get());
    }
    int combination = ids.combination(part -> row.values().get(parts[part]));
    if (combination == firstRows.size()) {
      firstRows.add(row);
    }
    noteDifferences(row, firstRows.get(combination));
    combinations[count++] = combination;
  }

  private void resize(int capacity) {
    if (capacity != times.length) {
      times = Arrays.copyOf(times, capacity);
      trials = Arrays.copyOf(trials, trial.isPresent() ? capacity : 0);
      combinations = Arrays.copyOf(combinations, capacity);
    }
  }

  private void noteDifferences(Row row, Row other) {
    for (int column = 0; column < varies.length; column++) {
      if (!varies[column] && !row.values().get(column).equals(other.values().get(column))) {
        varies[column] = !row.text(column).equals(other.text(column));
      }
    }
  }

  private AttributeTable attributes(AttributeTable named, ReadingLog log) {
    Map<Integer, Row> ofUnits = new TreeMap<>();
    for (int combination = 0; combination < firstRows.size(); combination++) {
      Row row = firstRows.get(combination);
      noteDifferences(row, ofUnits.computeIfAbsent(ids.unitOf(combination), _ -> row));
    }
    AttributeTable units = named;
    for (int column : IntStream.range(0, varies.length).filter(i -> !ids.chosen().contains(header.get(i))).toArray()) {
      if (!varies[column]) {
        log.use(header.get(column), Role.UNIT_COLUMN);
        units = units.with(header.get(column), ofUnits.values().stream().map(row -> row.text(column)).toArray(String[]::new));
      } else if (header.get(column).equals(CsvRows.UNNAMED)) {
        log.ignore(List.of(header.get(column)), "it has no name");
      } else if (!log.knows(header.get(column))) {
        log.leaveOut(header.get(column), "it differs between the spikes of a unit");
      }
    }
    return AreaColumn.added(units);
  }
}
