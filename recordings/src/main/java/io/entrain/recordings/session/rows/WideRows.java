package io.entrain.recordings.session.rows;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.TableReader.Row;
import io.entrain.files.DataFileException;
import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.bins.BinLayout;
import io.entrain.recordings.session.bins.BinnedTable;
import io.entrain.recordings.session.bins.LongTable;
import io.entrain.recordings.session.bins.RowTimes;
import io.entrain.recordings.session.bins.StatedValues;
import io.entrain.recordings.session.bins.WideTrials;
import io.entrain.recordings.session.reading.BinTimes;
import io.entrain.recordings.session.reading.ColumnNames;
import io.entrain.recordings.session.reading.Identifiers;
import io.entrain.recordings.session.reading.Question;
import io.entrain.recordings.session.reading.Question.Answer;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.Role;
import io.entrain.recordings.session.spikes.LabelledSpikes;
import io.entrain.recordings.session.spikes.SpikeLabels;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A table with a row for each bin and a column for each unit. Other columns may describe trials or behaviour. */
public final class WideRows {
  private static final String NUMBER = "must be a number, because each column but the time has the activity of a unit";
  private static final String LACK_OF_UNITS =
      "if each line is a spike or a bin of one unit, name the column of the units with --unit-id, or call it unit";
  private static final int MAX_LISTED = 5;

  private final Path file;
  private final CsvRows table;
  private final List<String> header;
  private final int time;
  private final ReadingOptions options;
  private final NumberColumns lines;
  /** The column that the user or its name gives for the trials. */
  private final Optional<Integer> trial;

  /** {@code time}: the column with the times. */
  public WideRows(Path file, CsvRows table, int time, ReadingOptions options) {
    this.file = file;
    this.table = table;
    this.time = time;
    this.options = options;
    header = table.header();
    trial = table.trialColumn(options.ids()).filter(column -> column != time);
    lines = new NumberColumns(file, table, time);
    if (lines.size() < 2) {
      throw new DataFileException(file, "has " + lines.size() + " lines of data", "must have at least 2");
    }
  }

  /** {@code status}: a row with a text for each unit. */
  public BinLayout layout(Optional<Row> status, ReadingLog log) {
    double[] times = lines.values(List.of(time), "must be a number");
    List<Integer> columns = IntStream.range(0, header.size()).filter(column -> column != time && !isIndex(column)).boxed().toList();
    // A unit whose cells cannot be read must be refused, and not left out.
    List<Integer> numbers = columns.stream()
        .filter(column -> (lines.hasNumbers(column) || isNumbered(column) && lines.hasNumberInText(column)) && !isNamed(column)).toList();
    if (options.dataset().isPresent()) {
      List<String> chosen = ColumnNames.matching(options.dataset().get(), header);
      return layout(times, columns, named(chosen.size() == 1 ? columns : numbers, chosen), true, status, log);
    }
    UnitColumns candidates = new UnitColumns(withoutColumnsOfTrials(numbers).stream().map(header::get).toList());
    Optional<List<String>> stated = candidates.stated();
    if (stated.isPresent() && stated.get().size() > 1) {
      return layout(times, columns, named(numbers, stated.get()), true, status, log);
    } else if (stated.isEmpty() && !candidates.candidates().isEmpty()) {
      throw Question.refusal(
          "the names of the columns do not say which of them are units. If each line is a bin with a column for each unit, list these "
              + "with --dataset; " + LACK_OF_UNITS,
          Stream.concat(candidates.choices().stream().map(choice -> Answer.of("--dataset", choice)), columnsOfIds().stream()).toList());
    }
    try {
      return layout(times, columns, named(numbers, stated.orElse(List.of())), false, status, log);
    } catch (DataFileException e) {
      throw new DataFileException(file, e.what(), e.rule() + "; " + LACK_OF_UNITS, new Question(LACK_OF_UNITS, columnsOfIds()));
    }
  }

  private List<Integer> named(List<Integer> columns, List<String> names) {
    Set<String> wanted = Set.copyOf(names);
    return columns.stream().filter(column -> wanted.contains(header.get(column))).toList();
  }

  /** A column with one value in each trial describes the trials. That of a silent unit does so too, but has a number in its name. */
  private List<Integer> withoutColumnsOfTrials(List<Integer> columns) {
    Optional<SpikeLabels> trials = trial.flatMap(column -> lines.labels(header.get(column), column));
    return columns.stream().filter(
        column -> trials.isEmpty() || isNumbered(column)
            || lines.labels(header.get(column), column).filter(trials.get()::determines).isEmpty())
        .toList();
  }

  /** {@code activity}: those of the columns that are units. {@code certain}: whether the rows must therefore be bins. */
  private BinLayout layout(
      double[] times, List<Integer> columns, List<Integer> activity, boolean certain, Optional<Row> status, ReadingLog log) {
    boolean ascending = IntStream.range(1, times.length).allMatch(row -> times[row] > times[row - 1]);
    double[] values = lines.values(activity.isEmpty() ? columns : activity, NUMBER);
    if (activity.isEmpty()) {
      throw new DataFileException(file, "has no column with activity", "binned activity needs one for each unit");
    }
    activity.forEach(column -> log.use(header.get(column), Role.ACTIVITY));
    AttributeTable units = AttributeTable.ofRows(activity.size()).with("id", activity.stream().map(header::get).toArray(String[]::new));
    if (status.isPresent()) {
      units = units.with("status", activity.stream().map(column -> status.get().cells().get(column)).toArray(String[]::new));
    }
    RowTimes.noteUnused(times, header.get(time), options, log);
    List<Integer> others = columns.stream().filter(column -> !log.knows(header.get(column))).toList();
    Optional<LabelledSpikes> rows = withTrials(times, ascending, others, certain, log);
    ReadingOptions known = StatedValues.ofWideTable(file, units.texts("id"), values, options, log);
    BinLayout layout = rows.isPresent()
        ? new WideTrials(file, rows.get(), header.get(time)).layout(values, units, certain, known, log)
        : session(times, values, units, known, log);
    for (int column : others.stream().filter(each -> !log.knows(header.get(each))).toList()) {
      log.leaveOut(
          header.get(column), lines.hasNumbers(column) ? "it is not named as a unit; --dataset lists the units" : "it has no numbers");
    }
    log.ignore(header, "it counts the lines");
    return layout;
  }

  private boolean isNumbered(int column) {
    return header.get(column).chars().anyMatch(Character::isDigit);
  }

  /** The index of pandas has no name. */
  private boolean isIndex(int column) {
    return header.get(column).equals(CsvRows.UNNAMED) && (column == 0 || table.countsRows(column));
  }

  /** Whether an option or its name says that a column describes the trials or the bins. */
  private boolean isNamed(int column) {
    String name = header.get(column);
    Identifiers given = options.ids();
    return trial.equals(Optional.of(column)) || given.isCondition(name) || given.isSession(name) || name.equals(given.alignment())
        || given.trial().stream().anyMatch(name::equalsIgnoreCase)
        || Stream.of(Meaning.BIN, Meaning.BEGINNING_OF_TRIAL, Meaning.END_OF_TRIAL).anyMatch(meaning -> meaning.fits(name));
  }

  /** The rows with the columns that may describe trials; empty for a session without any. {@code certain}: the units are numbered. */
  private Optional<LabelledSpikes> withTrials(double[] times, boolean ascending, List<Integer> others, boolean certain, ReadingLog log) {
    if (trial.isEmpty() && ascending && !Meaning.BIN.fits(header.get(time)) && !RowTimes.countFrames(times, options)) {
      return Optional.empty();
    }
    List<SpikeLabels> labels =
        new ArrayList<>(others.stream().flatMap(column -> lines.labels(header.get(column), column).stream()).toList());
    Optional<SpikeLabels> trials =
        trial.flatMap(column -> labels.stream().filter(each -> each.name().equals(header.get(column))).findFirst());
    boolean mayNameUnits =
        !certain && labels.stream().anyMatch(each -> each.values().size() > 1 && !options.ids().isCondition(each.name()));
    if (trials.isEmpty() && !mayNameUnits) {
      trials = WideTrials.restarts(times);
      trials.ifPresent(found -> log.note("the times begin anew, so the table is read as " + found.values().size() + " trials"));
      trials.ifPresent(labels::add);
    }
    if (trials.isEmpty() && labels.isEmpty() && !ascending) {
      return Optional.empty();
    }
    log.markLabelledSpikes();
    return Optional.of(new LabelledSpikes(times, labels, SpikeLabels.combine(List.of(), times.length), trials, "", false));
  }

  private BinLayout session(double[] times, double[] values, AttributeTable units, ReadingOptions known, ReadingLog log) {
    double unitS = options.secondsPerUnit();
    double[] timesS = Arrays.stream(times).map(value -> value * unitS).toArray();
    BinTimes stored = BinTimes.of(file, timesS, row -> "line " + lines.line(row), StrictMath.pow(10, -lines.decimals()) * unitS, log);
    BinTimes bins = stored.withWidth(options, times.length, header.get(time), log);
    if (Meaning.BIN_TIME.fits(header.get(time)) && !Meaning.SPIKE_TIME.fits(header.get(time))) {
      bins = bins.beginnings(header.get(time), log);
    } else if (bins.areOffsetByHalfABin() && options.trials().clockOffset().isEmpty()) {
      throw Question.refusal(
          header.get(time) + " is offset by half a bin, so it may have the centres of the bins, or their beginnings; say which with "
              + "--clock-offset",
          "--clock-offset", List.of("-" + AttributeTable.cell(Math.rint(bins.binWidthS() * 5e5) / 1e3) + "ms", "0s"));
    }
    BinnedTable activity = new BinnedTable(file.getFileName().toString(), new long[] {lines.size(), units.rows()}, values);
    return BinLayout.of(activity, units, Trials.none(), Optional.of(bins), known.withAxes("time,unit"));
  }

  /** The columns that could name the unit of each line. There may also be a single unit. */
  private List<Answer> columnsOfIds() {
    Stream<String> names = IntStream.range(0, header.size()).filter(column -> column != time && !isNamed(column) && !isIndex(column))
        .filter(column -> !LongTable.isCalledActivity(header.get(column)) && !isNumbered(column)).limit(MAX_LISTED).boxed()
        .flatMap(column -> lines.labels(header.get(column), column).stream()).filter(labels -> 2 * labels.values().size() <= lines.size())
        .map(SpikeLabels::name);
    return Stream.concat(names, Stream.of("none")).map(name -> Answer.of("--unit-id", name)).toList();
  }
}
