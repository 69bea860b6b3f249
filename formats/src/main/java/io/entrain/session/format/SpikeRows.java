package io.entrain.session.format;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.TableReader.Row;
import io.entrain.files.DataFileException;
import io.entrain.session.Meaning;
import io.entrain.session.Recording;
import io.entrain.session.Trials;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A table with a row for each spike. Columns that have the same value for all spikes of a unit are its attributes.
 *
 * @param header names of all columns
 * @param time column with the time of the spike
 * @param unit column with its unit
 */
record SpikeRows(Path file, List<String> header, int time, int unit) {
  /** A unit that a program has written as a fraction, such as 3.0. */
  private static final Pattern WHOLE = Pattern.compile("^(\\d+)\\.0+$");

  Recording read(Iterator<Row> lines, ReadingOptions options, ReadingLog log) {
    Optional<Integer> trial = Meaning.SPIKE_TRIAL.in(header).map(header::indexOf).filter(column -> column != time && column != unit);
    Map<String, Integer> rows = new LinkedHashMap<>();
    List<String[]> attributes = new ArrayList<>();
    boolean[] varies = new boolean[header.size()];
    double[] times = new double[1 << 12];
    double[] trials = new double[1 << 12];
    int[] units = new int[1 << 12];
    int count = 0;
    while (lines.hasNext()) {
      Row line = lines.next();
      if (count == times.length) {
        times = Arrays.copyOf(times, 2 * count);
        trials = Arrays.copyOf(trials, 2 * count);
        units = Arrays.copyOf(units, 2 * count);
      }
      times[count] = CsvFormat.number(file, line, time);
      trials[count] = trial.isPresent() ? CsvFormat.number(file, line, trial.get()) : 0;
      int row = rows.computeIfAbsent(WHOLE.matcher(line.cells().get(unit)).replaceFirst("$1"), _ -> rows.size());
      if (row == attributes.size()) {
        attributes.add(line.cells().toArray(String[]::new));
      }
      for (int column = 0; column < varies.length; column++) {
        varies[column] |= !line.cells().get(column).equals(attributes.get(row)[column]);
      }
      units[count++] = row;
    }
    if (count == 0) {
      throw new DataFileException(file, "has no spikes", "must have a line for each");
    }
    log.use(header.get(unit), Role.SPIKE_UNITS);
    varies[time] = true;
    varies[unit] = true;
    trial.ifPresent(column -> {
      varies[column] = true;
      log.use(header.get(column), Role.SPIKE_TRIALS);
    });
    UnitLabels labels = UnitLabels.of(rows.keySet().toArray(String[]::new));
    int[] unitOfSpike = Arrays.stream(units, 0, count).map(row -> labels.unitOfSpike()[row]).toArray();
    int[] order = new int[rows.size()];
    for (int row = 0; row < order.length; row++) {
      order[labels.unitOfSpike()[row]] = row;
    }
    AttributeTable known = attributes(rows, attributes, varies, log).select(order);
    double[] timesS = Arrays.copyOf(times, count);
    options.toSeconds(timesS);
    if (trial.isEmpty()) {
      return SpikesOfUnits.group(timesS, unitOfSpike, known, Trials.none(), log);
    }
    TrialNames names = TrialNames.of(
        header.get(trial.get()), Arrays.copyOf(trials, count), AttributeTable.ofRows(0), new Numbering(Optional.empty(), false),
        options.trials().numbers());
    SpikesOfTrials spikes = new SpikesOfTrials(timesS, unitOfSpike, names.trialOfSpike());
    return spikes.followEachOther()
        ? SpikesOfUnits.group(timesS, unitOfSpike, known, Trials.none(), log)
        : spikes.recording(known, new Trials(names.table()), false, log);
  }

  private AttributeTable attributes(Map<String, Integer> rows, List<String[]> attributes, boolean[] varies, ReadingLog log) {
    AttributeTable table = AttributeTable.ofRows(rows.size()).with("id", rows.keySet().toArray(String[]::new));
    for (int column = 0; column < varies.length; column++) {
      int current = column;
      if (!varies[column]) {
        log.use(header.get(column), Role.UNIT_COLUMN);
        table = table.with(header.get(column), attributes.stream().map(cells -> cells[current]).toArray(String[]::new));
      } else if (header.get(column).equals(CsvRows.UNNAMED)) {
        log.ignore(List.of(header.get(column)), "it has no name");
      } else if (!log.knows(header.get(column))) {
        log.leaveOut(header.get(column), "it differs between the spikes of a unit");
      }
    }
    return AreaColumn.added(table);
  }
}
