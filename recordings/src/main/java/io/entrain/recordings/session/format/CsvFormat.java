package io.entrain.recordings.session.format;

import io.entrain.attributes.TableFiles;
import io.entrain.attributes.TableReader;
import io.entrain.attributes.TableReader.Row;
import io.entrain.files.DataFileException;
import io.entrain.files.SafeText;
import io.entrain.recordings.session.KeyColumns;
import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.Spelling;
import io.entrain.recordings.session.reading.ColumnNames;
import io.entrain.recordings.session.reading.Identifiers;
import io.entrain.recordings.session.reading.Layout;
import io.entrain.recordings.session.reading.Question;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.Role;
import io.entrain.recordings.session.reading.SourceOption;
import io.entrain.recordings.session.rows.CsvRows;
import io.entrain.recordings.session.rows.LongRows;
import io.entrain.recordings.session.rows.SpikeColumns;
import io.entrain.recordings.session.rows.SpikeLines;
import io.entrain.recordings.session.rows.WideRows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A table with a header: a text, a workbook, a Parquet file, or the folder into which the threads of NEST write. Either each line has a
 * time and a unit ({@link LongRows}), or it is a time with a column for each unit ({@link WideRows}). See also {@link SpikeColumns} and
 * {@link SpikeLines}.
 */
final class CsvFormat implements RecordingFormat {
  /** Words of names that are certainly those of units. */
  private static final Set<String> UNITS = Set.of("unit", "cluster", "neuron", "cell", "node", "sender");

  private static final int MAX_LISTED = 20;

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
    return layout(source, options, log).read(log);
  }

  private static Layout layout(Path source, ReadingOptions options, ReadingLog log) throws IOException {
    String sheet = sheet(source, options, log);
    Optional<Layout> trains = SpikeColumns.layout(source, sheet, options, log);
    if (trains.isEmpty() && sheet.isEmpty() && SpikeLines.areIn(source)) {
      trains = Optional.of(SpikeLines.read(source, log).layout(options, log));
    }
    if (trains.isPresent()) {
      withColumns(source, List.of(), options, log);
      return trains.get();
    }
    try (TableReader lines = TableReader.openSheet(source, sheet, log::note)) {
      CsvRows table = CsvRows.of(lines);
      Optional<Row> status = status(table);
      int time = status.isPresent() ? 0 : time(source, table);
      ReadingOptions known =
          withColumns(source, table.header(), options, log).inUnitOf(status.map(row -> "time (s)").orElse(table.header().get(time)), log);
      Optional<Integer> unit = status.isPresent() || options.ids().deniesUnits() ? Optional.empty() : unit(source, table, time, options);
      boolean isLong = unit.isPresent() || options.ids().deniesUnits();
      log.use(table.header().get(time), isLong ? Role.SPIKE_TIMES : Role.SETTING);
      return isLong
          ? new LongRows(source, table, time, unit, known).layout(() -> TableReader.openSheet(source, sheet, _ -> {}), log)
          : new WideRows(source, status.isPresent() ? table.withoutFirst() : table, time, known).layout(status, log);
    }
  }

  /** The options with a dataset only if it names columns, as in {@code count} or {@code Sheet2/count}. */
  private static ReadingOptions withColumns(Path source, List<String> header, ReadingOptions options, ReadingLog log) {
    if (options.dataset().isEmpty()) {
      return options;
    }
    String dataset = options.dataset().get();
    List<String> sheets = TableFiles.sheets(source);
    String columns =
        namedSheet(sheets, options).map(sheet -> dataset.substring(Math.min(dataset.length(), sheet.length() + 1))).orElse(dataset);
    if (columns.isEmpty() || Stream.of(columns.split(",")).noneMatch(name -> ColumnNames.matching(name, header).isEmpty())) {
      log.markDatasetFound();
      return columns.isEmpty() ? SourceOption.DATASET.removeFrom(options) : options.withDataset(columns);
    } else if (sheets.size() > 1 && columns.equals(dataset)) {
      throw new DataFileException(
          source, "has no sheet " + SafeText.quoted(dataset), "it has " + SafeText.list(sheets, sheets.size(), SafeText::quoted));
    }
    log.contradict(SourceOption.DATASET, "no column " + SafeText.quoted(columns));
    throw new DataFileException(
        source, "has no columns " + SafeText.quoted(columns) + " for --dataset",
        header.isEmpty()
            ? "it lists the spike times of each unit; leave the option out"
            : "it has " + SafeText.list(header, MAX_LISTED, SafeText::quoted));
  }

  private static Optional<String> namedSheet(List<String> sheets, ReadingOptions options) {
    return options.dataset().map(dataset -> dataset.replaceFirst("/.*", "")).filter(sheets::contains);
  }

  /** The sheet that the user names, or else the only one with activity. An empty text stands for the first sheet. */
  private static String sheet(Path source, ReadingOptions options, ReadingLog log) {
    List<String> names = TableFiles.sheets(source);
    if (names.size() < 2) {
      return "";
    } else if (namedSheet(names, options).isPresent()) {
      return namedSheet(names, options).get();
    }
    List<String> found = Stream.<Predicate<String>>of(
        name -> hasHeader(
            source, name, header -> hasTimes(header) && Meaning.SPIKE_UNIT.all(header).stream().anyMatch(CsvFormat::isOfUnits)),
        name -> hasHeader(source, name, CsvFormat::hasTimes),
        name -> SpikeColumns.layout(source, name, options, new ReadingLog()).isPresent())
        .map(test -> names.stream().filter(test).toList()).filter(sheets -> !sheets.isEmpty()).findFirst().orElse(List.of());
    if (found.size() > 1) {
      throw Question.refusal(
          "several sheets have activity; choose one with --dataset. To read them together, give each a row with its source, dataset and "
              + "session in a table for --sessions",
          "--dataset", found.stream().map(name -> name + options.dataset().map("/"::concat).orElse("")).toList());
    } else if (found.isEmpty() || found.getFirst().equals(names.getFirst())) {
      return "";
    }
    log.note(source + " has " + names.size() + " sheets; the spikes are read from " + SafeText.quoted(found.getFirst()));
    return found.getFirst();
  }

  private static boolean hasTimes(List<String> header) {
    return Stream.of(Meaning.SPIKE_TIME, Meaning.BIN_TIME, Meaning.BIN).anyMatch(meaning -> meaning.in(header).isPresent());
  }

  private static boolean hasHeader(Path source, String sheet, Predicate<List<String>> test) {
    try (TableReader reader = TableReader.openSheet(source, sheet, _ -> {})) {
      return test.test(reader.header());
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
    List<Integer> named = Stream.of(Meaning.SPIKE_TIME, Meaning.BIN_TIME, Meaning.BIN).flatMap(meaning -> meaning.all(header).stream())
        .map(header::indexOf).distinct().toList();
    // A column "spikes" has their times if no other column has times, and otherwise their number in each bin.
    return named.stream().filter(column -> !Meaning.COUNTS.fits(header.get(column))).findFirst()
        .or(() -> named.stream().findFirst())
        .or(
            () -> Optional.of(0)
                .filter(
                    column -> header.getFirst().equals(CsvRows.UNNAMED) && table.hasMainlyEqualSteps(column) && !table.countsRows(column)))
        .orElseThrow(
            () -> new DataFileException(
                source, "has the columns " + String.join(", ", header),
                "one must be the time, called spike_time or time in the header. Each line must be a spike with a column unit, a bin of one "
                    + "unit with a column of values, too, or a bin with a column for each unit"));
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
    if (columns.isEmpty()) {
      return IntStream.range(0, header.size()).boxed()
          .filter(column -> Meaning.SPIKE_UNIT.fits(KeyColumns.stem(header.get(column))) && isOfUnits(header.get(column))).findFirst();
    }
    // Beside further columns, a name such as index may also number the rows of a wide table.
    boolean mayBeWide = header.stream().filter(name -> !Meaning.SPIKE_UNIT.fits(name) && !Meaning.SPIKE_TRIAL.fits(name)).count() > 1;
    if (!certain.isEmpty() || mayBeWide && table.hasMainlyEqualSteps(time)) {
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
}
