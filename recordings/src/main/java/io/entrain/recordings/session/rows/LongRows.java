package io.entrain.recordings.session.rows;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.TableLimits;
import io.entrain.attributes.TableReader;
import io.entrain.attributes.TableReader.Row;
import io.entrain.config.ConfigException;
import io.entrain.config.expression.Condition;
import io.entrain.files.DataFileException;
import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.bins.LongTable;
import io.entrain.recordings.session.reading.Layout;
import io.entrain.recordings.session.reading.Numbering;
import io.entrain.recordings.session.reading.Question;
import io.entrain.recordings.session.reading.Question.Answer;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.spikes.LabelledSpikes;
import io.entrain.recordings.session.spikes.SpikeLabels;
import io.entrain.recordings.session.spikes.SpikeRows;
import io.entrain.recordings.session.storage.Descriptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntToDoubleFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A table with a time and a unit in each row. {@link LongTable} decides whether the rows are spikes or bins. */
public final class LongRows {
  private static final int MIN_CAPACITY = 1 << 12;

  private final Path file;
  private final CsvRows table;
  private final List<String> header;
  private final int time;
  private final Optional<Integer> unit;
  private final Optional<Integer> trial;
  private final ReadingOptions options;
  private final SpikeLabels.Builder units;
  private final List<SpikeLabels.Builder> builders;
  private double[] times = new double[0];
  private int count;
  private boolean numberedTrials;
  private Optional<Row> firstNamedTrial = Optional.empty();

  /** {@code time}, {@code unit}: the columns with the time and the unit of each row. Without the latter, there is one unit. */
  public LongRows(Path file, CsvRows table, int time, Optional<Integer> unit, ReadingOptions options) {
    this.file = file;
    this.table = table;
    this.time = time;
    this.unit = unit;
    this.options = options;
    header = table.header();
    trial = table.trialColumn(options.ids())
        .filter(column -> !options.ids().trial().isEmpty() || column != time && !unit.equals(Optional.of(column)));
    if (unit.equals(Optional.of(time)) || trial.equals(Optional.of(time))) {
      throw new ConfigException("--unit-id, --trial-id: " + header.get(time) + " has the times of the spikes; name another column");
    }
    units = new SpikeLabels.Builder(unit.map(header::get).orElse("none"), true, _ -> 0);
    builders = IntStream.range(0, header.size()).mapToObj(
        i -> unit.equals(Optional.of(i)) ? units : new SpikeLabels.Builder(header.get(i), trial.equals(Optional.of(i)), units::code))
        .toList();
  }

  /** {@code reopen}: opens the table again, for a column of numbers that is too large to keep unasked. */
  public Layout layout(Supplier<TableReader> reopen, ReadingLog log) throws IOException {
    int unitColumn = unit.orElse(-1);
    table.forEach(row -> add(row, unitColumn));
    if (count == 0) {
      throw new DataFileException(file, "has no spikes", "must have a line for each");
    }
    times = count == times.length ? times : Arrays.copyOf(times, count);
    List<SpikeLabels> all = builders.stream().map(SpikeLabels.Builder::build).toList();
    List<SpikeLabels> columns = IntStream.range(0, all.size())
        .filter(i -> i != time && builders.get(i).isCategorical() && !(header.get(i).equals(CsvRows.UNNAMED) && isIndex(all.get(i))))
        .mapToObj(all::get).toList();
    List<String> continuous = IntStream.range(0, all.size())
        .filter(i -> !builders.get(i).isCategorical() && LongTable.hasNumbers(all.get(i).values())).mapToObj(header::get).toList();
    LabelledSpikes rows = new LabelledSpikes(times, columns, unit.map(all::get).orElseGet(units::build), trial.map(all::get), "", false);
    Map<String, IntToDoubleFunction> numbers = new HashMap<>();
    Function<String, IntToDoubleFunction> reader = name -> numbers(all.get(header.indexOf(name)), header.indexOf(name), reopen);
    Optional<Layout> bins =
        new LongTable(file, rows, header.get(time), continuous, name -> numbers.computeIfAbsent(name, reader)).bins(options, log);
    Layout layout = bins.isPresent() ? bins.get() : spikes(rows, log);
    log.ignore(header.stream().filter(CsvRows.UNNAMED::equals).toList(), "it has no name");
    String reason = "it differs between the " + (bins.isPresent() ? "bins" : "spikes") + " of a unit";
    header.stream().filter(name -> !log.knows(name)).forEach(name -> log.leaveOut(name, reason));
    return layout;
  }

  /** The numbers of a column. The table is read again if they were not kept, or to find the line of a text among them. */
  private IntToDoubleFunction numbers(SpikeLabels labels, int column, Supplier<TableReader> reopen) {
    Predicate<String> isText = cell -> Double.isNaN(Condition.numberOrTruth(cell)) && !AttributeTable.isMissing(cell);
    if (builders.get(column).isCategorical() && labels.values().stream().noneMatch(isText)) {
      double[] ofCodes = labels.values().stream().mapToDouble(Condition::numberOrTruth).toArray();
      return row -> ofCodes[labels.code(row)];
    }
    double[] values = new double[count];
    try (TableReader again = reopen.get()) {
      for (int at = 0; at < count; at++) {
        Row row = again.next().orElseThrow(() -> new DataFileException(file, "has changed while it was read", "convert it again"));
        values[at] = row.number(column);
        if (Double.isNaN(values[at]) && !AttributeTable.isMissing(row.text(column))) {
          CsvRows.number(file, row, column);
        }
      }
    }
    return row -> values[row];
  }

  /** The index of pandas begins anew in each table that was concatenated. */
  private static boolean isIndex(SpikeLabels column) {
    return 2 * IntStream.range(1, column.spikes()).filter(row -> column.code(row) == column.code(row - 1) + 1).count() > column.spikes();
  }

  private Layout spikes(LabelledSpikes rows, ReadingLog log) throws IOException {
    boolean whole = Arrays.stream(times).allMatch(each -> each % 1 == 0);
    if (whole && Meaning.COUNTS.fits(header.get(time))
        && rows.combine(Stream.concat(Stream.of(rows.unit()), rows.trial().stream()).toList()).values().size() == count) {
      throw new DataFileException(
          file, "has one row for each unit and trial, so " + header.get(time) + " seems to count the spikes",
          "must have their times in a column spike_time, or bins in a column time");
    } else if (whole && Meaning.BIN.fits(header.get(time)) && options.samplingHz().isEmpty()) {
      throw Question.refusal(
          "--sampling-rate: must be given, such as 30, because each row is a spike, and " + header.get(time) + " only numbers its time",
          List.of(Answer.open("--sampling-rate", "HZ", count + " spikes")));
    }
    options.toSeconds(times, log);
    Descriptions none = new Descriptions(List.of(), "", options.trialUnit(), log);
    return new SpikeRows(none, new Numbering(options.firstNumber(), false), options, log).layout(rows);
  }

  private void add(Row row, int unitColumn) {
    if (count == times.length) {
      long known = Math.max(count, table.reader().minRows());
      TableLimits.requireValues(file, known, "spikes");
      times = Arrays.copyOf(times, Math.clamp(Math.max(known, count + count / 4L), MIN_CAPACITY, Integer.MAX_VALUE - MIN_CAPACITY));
    }
    times[count++] = CsvRows.number(file, row, time);
    trial.ifPresent(column -> checkTrial(row, column));
    units.add(unitColumn < 0 ? "1" : row.values().get(unitColumn));
    for (int column = 0; column < builders.size(); column++) {
      if (column != time && column != unitColumn) {
        builders.get(column).add(row.values().get(column));
      }
    }
  }

  /** Trials can have names, but a text among numbers is a mistake. */
  private void checkTrial(Row row, int column) {
    if (!Double.isNaN(row.number(column))) {
      numberedTrials = true;
    } else if (firstNamedTrial.isEmpty() && !AttributeTable.isMissing(row.text(column))) {
      firstNamedTrial = Optional.of(row);
    }
    firstNamedTrial.filter(_ -> numberedTrials)
        .ifPresent(named -> CsvRows.number(file, named, column, "must be the number of a trial"));
  }
}
