package io.entrain.session.format;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.TableFiles;
import io.entrain.attributes.TableReader;
import io.entrain.attributes.TableReader.Row;
import io.entrain.files.DataFileException;
import io.entrain.files.SafeText;
import io.entrain.session.Meaning;
import io.entrain.session.Recording;
import io.entrain.session.Spelling;
import io.entrain.session.Trials;
import io.entrain.session.bins.BinnedTable;
import io.entrain.session.reading.BinTimes;
import io.entrain.session.reading.Identifiers;
import io.entrain.session.reading.ReadingLog;
import io.entrain.session.reading.ReadingOptions;
import io.entrain.session.reading.Role;
import io.entrain.session.rows.CsvRows;
import io.entrain.session.rows.NumberColumns;
import io.entrain.session.rows.SpikeColumns;
import io.entrain.session.rows.SpikeLines;
import io.entrain.session.rows.SpikeRows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A table with a header: a text, a workbook, a Parquet file, or the folder into which the threads of NEST write. Either each line is a
 * spike, with columns for its time and unit; other columns describe the unit. Or each line is a time, with a column for each unit. See also
 * {@link SpikeColumns} and {@link SpikeLines}.
 */
final class CsvFormat implements RecordingFormat {
  /** Words of names that are certainly those of units. */
  private static final Set<String> UNITS = Set.of("unit", "cluster", "neuron", "cell", "node", "sender");

  /** The rule for the cells of a table without a column of units. */
  private static final String NO_UNITS =
      "must be a number, because each column but the time has the activity of a unit; if each line is a spike, call the column that names"
          + " its unit: unit";

  @Override
  public String name() {
    return "CSV table";
  }

  @Override
  public String nameOf(Path source) {
    return TableFiles.formatOf(source);
  }

  @Override
  public boolean recognises(Path source) throws IOException {
    return Files.isRegularFile(source) ? TableFiles.isTable(source) : !TableFiles.partsIn(source).isEmpty();
  }

  @Override
  public Recording read(Path source, ReadingOptions options, ReadingLog log) throws IOException {
    (Files.isDirectory(source) ? TableFiles.partsIn(source) : List.of(source)).forEach(log::read);
    String sheet = sheet(source, options, log);
    Optional<Recording> columns = SpikeColumns.read(source, sheet, options, log);
    if (columns.isPresent()) {
      return columns.get();
    } else if (sheet.isEmpty() && SpikeLines.areIn(source)) {
      return SpikeLines.read(source, log).recording(options, log);
    }
    try (TableReader lines = TableReader.openSheet(source, sheet, log::note)) {
      CsvRows table = CsvRows.of(lines);
      Optional<Row> status = status(table);
      int time = status.isPresent() ? 0 : time(source, table);
      ReadingOptions known = options.inUnitOf(status.map(row -> "time (s)").orElse(table.header().get(time)), log);
      Optional<Integer> unit = status.isPresent() ? Optional.empty() : unit(source, table, time, options);
      log.use(table.header().get(time), unit.isPresent() ? Role.SPIKE_TIMES : Role.SETTING);
      return unit.isPresent()
          ? new SpikeRows(source, table, time, unit.get(), known).read(log)
          : binned(source, status.isPresent() ? table.withoutFirst() : table, time, status, known, log);
    }
  }

  /** The sheet that the user names, or else the first one with a row for each spike. An empty text stands for the first sheet. */
  private static String sheet(Path source, ReadingOptions options, ReadingLog log) {
    List<String> names = TableFiles.sheets(source);
    if (options.dataset().isPresent() && names.size() < 2 && !names.contains(options.dataset().get())) {
      log.note("--dataset has no effect: the file has only one table");
    }
    if (names.size() < 2) {
      return "";
    } else if (options.dataset().isPresent()) {
      return options.dataset().filter(names::contains).orElseThrow(
          () -> new DataFileException(
              source, "has no sheet " + SafeText.quoted(options.dataset().get()),
              "it has " + SafeText.list(names, names.size(), SafeText::quoted)));
    }
    List<String> withSpikes = names.stream().filter(name -> hasSpikeRows(source, name)).toList();
    withSpikes.stream().skip(1).forEach(
        name -> log.leaveOut("sheet " + SafeText.quoted(name), "it has spikes, too; --dataset " + SafeText.shellWord(name) + " reads it"));
    if (withSpikes.isEmpty() || withSpikes.getFirst().equals(names.getFirst())) {
      return "";
    }
    log.note(source + " has " + names.size() + " sheets; the spikes are read from " + SafeText.quoted(withSpikes.getFirst()));
    return withSpikes.getFirst();
  }

  private static boolean hasSpikeRows(Path source, String sheet) {
    try (TableReader reader = TableReader.openSheet(source, sheet, _ -> {})) {
      return Meaning.SPIKE_TIME.in(reader.header()).isPresent()
          && Meaning.SPIKE_UNIT.all(reader.header()).stream().anyMatch(CsvFormat::isOfUnits);
    } catch (DataFileException _) {
      return false; // a sheet may have remarks, or nothing
    }
  }

  /** The second line of a table of Inscopix, which says which cells the user has accepted. */
  private static Optional<Row> status(CsvRows table) {
    return table.start().stream().findFirst().filter(
        row -> table.header().getFirst().equals(CsvRows.UNNAMED) && row.cells().getFirst().toLowerCase(Locale.ROOT).startsWith("time"));
  }

  /** The column with the times. One without a name counts if it ascends in equal steps: pandas writes the index of a table so. */
  private static int time(Path source, CsvRows table) {
    List<String> header = table.header();
    return Meaning.SPIKE_TIME.in(header).map(header::indexOf)
        .or(
            () -> Optional.of(0)
                .filter(column -> header.getFirst().equals(CsvRows.UNNAMED) && table.hasEqualSteps(column) && !table.countsRows(column)))
        .orElseThrow(
            () -> new DataFileException(
                source, "has the columns " + String.join(", ", header), "one must be the time, called spike_time or time"));
  }

  /**
   * The column with the unit of each spike; empty if each line is a time.
   *
   * @throws DataFileException if the only such column counts the spikes
   */
  private static Optional<Integer> unit(Path source, CsvRows table, int time, ReadingOptions options) {
    List<String> header = table.header();
    if (!options.ids().unit().isEmpty()) {
      return Optional.of(Identifiers.indexOf("--unit-id", options.ids().unit().getLast(), header));
    }
    List<Integer> columns = Meaning.SPIKE_UNIT.all(header).stream().map(header::indexOf).filter(column -> column != time).toList();
    List<Integer> certain = columns.stream().filter(column -> isOfUnits(header.get(column))).toList();
    if (!certain.isEmpty() || columns.isEmpty() || table.hasEqualSteps(time)) {
      return certain.stream().findFirst();
    }
    Optional<Integer> found = columns.stream().filter(column -> !table.countsRows(column)).findFirst();
    if (found.isEmpty()) {
      throw new DataFileException(
          source, header.get(columns.getFirst()) + " counts the lines, so it does not name the unit of each spike",
          "call the column that does: unit; the columns are " + String.join(", ", header));
    }
    return found;
  }

  private static boolean isOfUnits(String name) {
    return !Collections.disjoint(Spelling.of(name).words(), UNITS);
  }

  /** The columns with the activity of units. If the times ascend in equal steps, so that no line is a spike, remarks are left out. */
  private static List<Integer> activity(CsvRows table, int time, NumberColumns lines, ReadingLog log) {
    List<String> header = table.header();
    List<Integer> columns = IntStream.range(0, header.size())
        .filter(column -> column != time && !(header.get(column).equals(CsvRows.UNNAMED) && table.countsRows(column))).boxed().toList();
    List<Integer> numbers = columns.stream().filter(lines::hasNumbers).toList();
    if (numbers.isEmpty() || !table.hasEqualSteps(time)) {
      return columns;
    }
    columns.stream().filter(column -> !numbers.contains(column)).forEach(column -> log.leaveOut(header.get(column), "it has no numbers"));
    return numbers;
  }

  private static Recording binned(
      Path source, CsvRows table, int time, Optional<Row> status, ReadingOptions options, ReadingLog log) {
    List<String> header = table.header();
    NumberColumns lines = new NumberColumns(source, table, time);
    if (lines.size() < 2) {
      throw new DataFileException(source, "has " + lines.size() + " lines of data", "must have at least 2");
    }
    List<Integer> columns = activity(table, time, lines, log);
    double[] values = lines.values(columns, NO_UNITS);
    double unit = options.secondsPerUnit();
    double[] times = Arrays.stream(lines.values(List.of(time), "must be a number")).map(value -> value * unit).toArray();
    BinTimes stored = BinTimes.of(source, times, row -> "line " + lines.line(row), StrictMath.pow(10, -lines.decimals()) * unit, log);
    BinTimes bins = options.binWidthS().map(given -> stored.withWidth(given, times.length, header.get(time), log)).orElse(stored);
    columns.forEach(column -> log.use(header.get(column), Role.ACTIVITY));
    log.ignore(header, "it counts the lines");
    String[] ids = columns.stream().map(header::get).toArray(String[]::new);
    AttributeTable units = AttributeTable.ofRows(ids.length).with("id", ids);
    if (status.isPresent()) {
      units = units.with("status", columns.stream().map(column -> status.get().cells().get(column)).toArray(String[]::new));
    }
    return new BinnedTable(source.getFileName().toString(), new long[] {lines.size(), ids.length}, values)
        .recording(units, Trials.none(), bins.segments(), options.withBin(bins.binWidthS()), log);
  }
}
