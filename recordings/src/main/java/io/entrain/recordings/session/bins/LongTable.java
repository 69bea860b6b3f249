package io.entrain.recordings.session.bins;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.config.expression.Condition;
import io.entrain.files.SafeText;
import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.reading.ColumnNames;
import io.entrain.recordings.session.reading.Identifiers;
import io.entrain.recordings.session.reading.Layout;
import io.entrain.recordings.session.reading.Question;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.Role;
import io.entrain.recordings.session.reading.SourceOption;
import io.entrain.recordings.session.spikes.LabelledSpikes;
import io.entrain.recordings.session.spikes.SpikeIds;
import io.entrain.recordings.session.spikes.SpikeLabels;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A table with a time and a unit in each row. Its rows are bins of that unit if an option or a name says that a column has their activity,
 * or if each unit has one row for each time of a grid. Otherwise they are spikes. The values can only refuse either reading.
 *
 * @param rows with the times as the file has them
 * @param time the name of their column
 * @param continuous the columns of numbers that have too many values to be among the labels of the rows
 * @param numbers reads the column with a name; a missing value is NaN
 */
public record LongTable(
    Path file, LabelledSpikes rows, String time, List<String> continuous, Function<String, IntToDoubleFunction> numbers) {
  /** A neuron can fire twice in a bin of this length, s. */
  private static final double MIN_COARSE_STEP_S = 0.0099;
  /** A grid that is filled to this share is coarse in any unit of time. */
  private static final double MIN_COARSE_FILL = 0.25;
  /** No measure of spikes is 0 in so many rows. */
  private static final double MIN_ZEROS = 0.2;
  /** If zeros are omitted, this share of the rows has a single spike: on a coarse grid, and on a fine one. */
  private static final double MIN_SINGLE_SPIKES = 0.2;
  private static final double MIN_SINGLE_SPIKES_IF_FINE = 0.75;
  private static final String SPARSE = "few points of the grid of times have a row";
  private static final List<Meaning> ACTIVITY = List.of(Meaning.COUNTS, Meaning.RATES, Meaning.DECONVOLVED, Meaning.ACTIVITY);

  /** Whether a column or an array is called as binned activity is. */
  public static boolean isCalledActivity(String name) {
    return ACTIVITY.stream().anyMatch(meaning -> meaning.fits(name));
  }

  /**
   * The meaning of the rows as bins; empty if they are spikes.
   *
   * @param options their dataset may name the column of the values, or that of the times if the rows are spikes
   * @throws ConfigException if the data or the options speak against spikes, but do not suffice for bins
   */
  public Optional<Layout> bins(ReadingOptions options, ReadingLog log) {
    List<String> chosen =
        options.dataset().map(text -> ColumnNames.matching(text.substring(text.lastIndexOf('/') + 1), names())).orElse(List.of());
    List<String> candidates = chosen.isEmpty() ? measured(options.ids()) : chosen;
    if (chosen.contains(time) || candidates.isEmpty()) {
      return Optional.empty();
    }
    LabelledSpikes scaled = RowTimes.inSeconds(rows, options);
    int sample = Math.min(scaled.timesS().length, Occupancy.SAMPLE);
    OptionalDouble stepS = new ClockTimes(scaled.timesS(), sample, rows.combine(rows.trial().stream().toList())).stepS();
    boolean expected = !chosen.isEmpty() || Meaning.BIN.fits(time) && !candidates.stream().allMatch(Meaning.SPIKE_FEATURE::occursIn);
    if (stepS.isEmpty()) {
      return asSpikes(candidates, expected, "the times are no multiples of a bin width", options, log);
    }
    Occupancy first = Occupancy.of(scaled.timesS(), sample, rows.combine(known(options.ids())), stepS.getAsDouble());
    boolean named = candidates.stream().anyMatch(LongTable::isCalledActivity);
    return expected || named || isCoarse(stepS.getAsDouble(), first)
        ? onGrid(scaled, stepS.getAsDouble(), candidates, expected, options, log)
        : asSpikes(candidates, false, SPARSE, options, log);
  }

  private Optional<Layout> onGrid(
      LabelledSpikes scaled, double stepS, List<String> columns, boolean expected, ReadingOptions options, ReadingLog log) {
    List<SpikeLabels> others = rows.columns().stream()
        .filter(column -> !isCalledActivity(column.name()) && !(expected && List.of(column.name()).equals(columns))).toList();
    RowKey key = RowKey.find(scaled.timesS(), stepS, known(options.ids()), others, options.ids());
    List<String> candidates = columns.stream().filter(name -> !SpikeIds.names(key.added()).contains(name)).toList();
    List<String> named = candidates.stream().filter(LongTable::isCalledActivity).toList();
    List<String> unexplained = candidates.stream().filter(name -> !Meaning.SPIKE_FEATURE.occursIn(name)).toList();
    Occupancy occupancy = key.occupancy();
    boolean coarse = isCoarse(stepS, occupancy);
    boolean counted = named.stream().anyMatch(name -> singleSpikes(name) >= (coarse ? MIN_SINGLE_SPIKES : MIN_SINGLE_SPIKES_IF_FINE));
    boolean deconvolved = coarse && named.stream().anyMatch(Meaning.DECONVOLVED::fits);
    if (candidates.isEmpty()) {
      return Optional.empty();
    } else if (!occupancy.isUnique()) {
      boolean contradicted = expected || occupancy.isComplete() || coarse && counted || deconvolved;
      return asSpikes(candidates, contradicted, repetition(occupancy.repeatedRow()), options, log);
    }
    boolean stated = options.values().isPresent() || options.meanHz().isPresent();
    boolean complete = occupancy.isComplete() && (!unexplained.isEmpty() || hasZeros(candidates.getFirst()));
    if (expected || complete || counted || deconvolved || coarse && stated) {
      String values = valueColumn(named.isEmpty() && unexplained.isEmpty() ? candidates : named.isEmpty() ? unexplained : named, options);
      log.use(rows.group() + values, Role.ACTIVITY);
      log.use(rows.group() + time, Role.BIN_TIMES);
      RowTimes.noteUnused(rows.timesS(), time, options, log);
      log.note("each row is a bin of one unit, with its activity in %s; %s says that it is a spike".formatted(values, option(time)));
      return Optional.of(new UnitBins(file, scaled, key, stepS).layout(values, numbers.apply(values), time, options, log));
    }
    boolean doubtful = coarse && !unexplained.isEmpty() && occupancy.pairs() >= Occupancy.MIN_PAIRS;
    if (doubtful) {
      throw question(
          "the times lie on a grid, and no unit has one of them twice, so the rows may be bins whose zeros are omitted", unexplained);
    }
    return asSpikes(candidates, false, SPARSE, options, log);
  }

  /**
   * Lets the rows be spikes, unless that would ignore an option or the values.
   *
   * @param obstacle why they cannot be bins
   */
  private Optional<Layout> asSpikes(
      List<String> candidates, boolean contradicted, String obstacle, ReadingOptions options, ReadingLog log) {
    List<String> named = candidates.stream().filter(LongTable::isCalledActivity).toList();
    String column = (named.isEmpty() ? candidates : named).getFirst();
    List<SourceOption> ignored = SourceOption.ofBins(options);
    if (contradicted || !named.isEmpty() && ignored.isEmpty()) {
      throw Question.refusal(
          "each row seems to be a bin, with its activity in %s, but %s. If each row is a spike, say so with %s"
              .formatted(column, obstacle, option(time)),
          "--dataset", contradicted ? List.of(rows.group() + time) : List.of(rows.group() + time, rows.group() + column));
    } else if (!ignored.isEmpty()) {
      ignored.forEach(option -> log.contradict(option, "spike times"));
      throw new ConfigException(
          "%s: applies to binned activity, but %s. If each row is a bin, give %s. If it is a spike, leave the option out"
              .formatted(ignored.getFirst().flag(), obstacle, option(column)));
    }
    return Optional.empty();
  }

  /** A step of exactly 1 may be a sample or a millisecond. */
  private static boolean isCoarse(double stepS, Occupancy occupancy) {
    return stepS >= MIN_COARSE_STEP_S && stepS != 1 || occupancy.fill() >= MIN_COARSE_FILL;
  }

  private List<String> names() {
    return Stream.of(List.of(time), SpikeIds.names(rows.columns()), continuous).flatMap(List::stream).toList();
  }

  /** The columns that are known to name the unit and the trial. */
  private List<SpikeLabels> known(Identifiers given) {
    return RowKey.joined(rows.unitParts(given), rows.trialParts(given));
  }

  /** The columns of numbers that describe neither the units nor the trials. */
  private List<String> measured(Identifiers given) {
    Stream<SpikeLabels> labels = rows.columns().stream()
        .filter(column -> !given.isCondition(column.name()) && !known(given).contains(column) && hasNumbers(column.values()))
        .filter(column -> !rows.unit().determines(column) && rows.trial().filter(trial -> trial.determines(column)).isEmpty());
    return Stream.concat(labels.map(SpikeLabels::name), continuous.stream())
        .filter(name -> !name.matches("(?i)_|index|unnamed.*") && !Meaning.BIN.fits(name) && !Meaning.BIN_TIME.fits(name)).toList();
  }

  /** Whether most values are numbers. A few others may be typing errors, which are reported if the column is read. */
  public static boolean hasNumbers(List<String> values) {
    return 2 * values.stream().filter(value -> !Double.isNaN(Condition.numberOrTruth(value))).count() > values.size();
  }

  private boolean hasZeros(String column) {
    return share(column, 0) >= MIN_ZEROS;
  }

  /** The share of the rows with the least value, which is that of one spike if zeros are omitted. */
  private double singleSpikes(String column) {
    IntToDoubleFunction values = numbers.apply(column);
    return share(column, IntStream.range(0, rows.timesS().length).mapToDouble(values).filter(Double::isFinite).min().orElse(0));
  }

  private double share(String column, double value) {
    IntToDoubleFunction values = numbers.apply(column);
    return (double) IntStream.range(0, rows.timesS().length).filter(row -> values.applyAsDouble(row) == value).count()
        / rows.timesS().length;
  }

  /** The only column of the kind that the user gives, or else of the first kind that occurs. */
  private String valueColumn(List<String> candidates, ReadingOptions options) {
    Stream<Meaning> stated = options.values().map(kind -> Meaning.valueOf(kind.name())).stream();
    List<String> best = Stream.concat(stated, ACTIVITY.stream()).map(meaning -> meaning.all(candidates)).filter(found -> !found.isEmpty())
        .findFirst().orElse(candidates);
    if (best.size() > 1) {
      throw question("several columns could have the activity of bins", best);
    }
    return best.getFirst();
  }

  private String repetition(int row) {
    String trial = rows.trial().map(column -> " of " + column.name() + " " + SafeText.quoted(column.value(row))).orElse("");
    return "%s %s has several rows for %s %s%s, and no other column tells them apart"
        .formatted(rows.unit().name(), SafeText.quoted(rows.unit().value(row)), time, AttributeTable.cell(rows.timesS()[row]), trial);
  }

  private ConfigException question(String finding, List<String> columns) {
    return Question.refusal(
        finding + "; name the column of the activity with --dataset, or that of the times if each row is a spike", "--dataset",
        Stream.concat(columns.stream(), Stream.of(time)).map(column -> rows.group() + column).toList());
  }

  private String option(String column) {
    return "--dataset " + SafeText.shellWord(rows.group() + column);
  }
}
