package io.entrain.recordings.session;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.config.ConfigException;
import io.entrain.engine.linalg.Vectors;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The trials of a session.
 *
 * @param table a row for each trial. Columns are events (times on the clock of the spikes) and conditions. {@value #START} and {@value
 *     #STOP} are the beginning and the end of the trial, if they are known
 * @param secondsPerUnit unit of the times in the table, s
 * @param clockS if each trial has its own clock: when it shows 0, on the clock of the recording, s. Otherwise without elements. Not
 *     copied
 */
public record Trials(AttributeTable table, double secondsPerUnit, double[] clockS) {
  /** Column with the beginning of each trial, s. */
  public static final String START = "start_time";

  /** Column with the end of each trial, s. */
  public static final String STOP = "stop_time";

  /** Column of a converted recording that keeps the user's column {@code task}, whose place the numbers of the conditions take. */
  public static final String RECORDED_TASK = "recorded_task";

  /** Column with the stimulation that an earlier conversion knew of a trial; empty if it was undisturbed. */
  public static final String RECORDED_STIMULATION = "recorded_stimulation";

  /** Share of the trials in which a time must be in its trial for a reading of it to be believed. */
  private static final double MOST = 0.9;
  /** With fewer different times of an event, a 0 may be one of them. */
  private static final int MIN_TIMES = 4;
  private static final Set<String> EVENT_WORDS = Set.of("time", "onset");

  /** Trials on the clock of the recording. */
  public Trials(AttributeTable table, double secondsPerUnit) {
    this(table, secondsPerUnit, new double[0]);
  }

  /** Trials with times in seconds. */
  public Trials(AttributeTable table) {
    this(table, 1);
  }

  /** Trials of a table in which the columns of beginning and end may have other common names, and a unit in their name. */
  public static Trials of(AttributeTable written, double secondsPerUnit) {
    AttributeTable table = Durations.toNumbers(written, secondsPerUnit);
    AttributeTable started =
        named(table, Meaning.BEGINNING_OF_TRIAL.in(table.columns()), Meaning.BEGINNING_OF_TRIAL, START, secondsPerUnit);
    AttributeTable named = named(started, end(started, secondsPerUnit), Meaning.END_OF_TRIAL, STOP, secondsPerUnit);
    Optional<String> duration = Meaning.DURATION_OF_TRIAL.in(table.columns());
    if (!named.has(START) || named.has(STOP) || duration.isEmpty()) {
      return new Trials(named, secondsPerUnit);
    }
    double factor = Spelling.secondsPerUnit(duration.get(), secondsPerUnit) / secondsPerUnit;
    double[] stops = Vectors.of(table.rows(), trial -> named.number(START, trial) + table.number(duration.get(), trial) * factor);
    return new Trials(named.with(STOP, stops), secondsPerUnit);
  }

  /** The column with the ends: the first with such a name whose times are after the beginnings. A column {@code stop} may be a signal. */
  private static Optional<String> end(AttributeTable table, double secondsPerUnit) {
    List<String> names = Meaning.END_OF_TRIAL.all(table.columns());
    return names.stream().filter(column -> {
      double factor = Spelling.secondsPerUnit(column, secondsPerUnit) / secondsPerUnit;
      long before = !table.has(START)
          ? 0
          : IntStream.range(0, table.rows()).filter(trial -> table.number(column, trial) * factor <= table.number(START, trial)).count();
      return 2 * before <= table.rows() && IntStream.range(0, table.rows()).anyMatch(trial -> !Double.isNaN(table.number(column, trial)));
    }).findFirst().or(() -> names.stream().filter(STOP::equals).findFirst());
  }

  /** The table with a column of this name, copied from one with another common name. Columns that users may know by that name stay. */
  private static AttributeTable named(
      AttributeTable table, Optional<String> found, Meaning meaning, String name, double secondsPerUnit) {
    if (table.has(name) || found.isEmpty()) {
      return table;
    }
    String column = found.get();
    double factor = Spelling.secondsPerUnit(column, secondsPerUnit) / secondsPerUnit;
    String[] cells = IntStream.range(0, table.rows())
        .mapToObj(trial -> factor == 1 ? table.text(column, trial) : AttributeTable.cell(rounded(table.number(column, trial) * factor)))
        .toArray(String[]::new);
    return (meaning.isPlain(column) ? table.without(column) : table).with(name, cells);
  }

  /** A time without the rounding error of a conversion, which would be shown as 2.3000000000000003. */
  private static double rounded(double time) {
    return Math.rint(time * 1e9) / 1e9;
  }

  /** One trial between two times, s. */
  public static Trials single(double startS, double stopS) {
    return new Trials(AttributeTable.ofRows(1).with(START, new double[] {startS}).with(STOP, new double[] {stopS}));
  }

  public static Trials none() {
    return new Trials(AttributeTable.ofRows(0));
  }

  public Trials select(int[] rows) {
    double[] clocks = clockS.length == 0 ? clockS : Vectors.select(clockS, rows);
    return new Trials(table.select(rows), secondsPerUnit, clocks);
  }

  /** The same trials with other columns. */
  public Trials withTable(AttributeTable other) {
    return new Trials(other, secondsPerUnit, clockS);
  }

  double clockS(int trial) {
    return clockS.length == 0 ? 0 : clockS[trial];
  }

  public int count() {
    return table.rows();
  }

  /**
   * An event of each trial, s; NaN where it did not happen, and everywhere if there is no such column. The end of a name such as {@code
   * t_us} is its unit, unless the times are in their trials only without it.
   */
  public double[] event(String column) {
    return times(column, unit(column));
  }

  /** The unit of the times in a column, s. */
  private double unit(String column) {
    Spelling name = Spelling.of(column);
    double unit = name.unit().orElse(secondsPerUnit);
    boolean sure = name.marked() || unit == secondsPerUnit || column.equals(START) || column.equals(STOP);
    return sure || inTrials(times(column, unit)) >= MOST || inTrials(times(column, secondsPerUnit)) < MOST ? unit : secondsPerUnit;
  }

  private double[] times(String column, double unit) {
    return Vectors.of(
        count(), trial -> table.has(column)
            ? table.number(column, trial) * unit + clockS(trial)
            : Double.NaN);
  }

  /** The share of times that are between the beginning and the end of their trial; 0 if these are not known. */
  private double inTrials(double[] times) {
    double[] starts = times(START, secondsPerUnit);
    double[] stops = times(STOP, secondsPerUnit);
    long inside = IntStream.range(0, times.length).filter(trial -> times[trial] >= starts[trial] && times[trial] <= stops[trial]).count();
    return (double) inside / Math.max(1, Arrays.stream(times).filter(Double::isFinite).count());
  }

  /**
   * These trials with empty cells where an event has a placeholder, such as 0 or -1, that means "did not happen"; empty if it has none. A
   * placeholder is a whole number that is not above 0, among times that vary and are all clearly later.
   */
  public Optional<Trials> withoutPlaceholders(String column) {
    double[] values = table.has(column) ? table.numbers(column) : new double[0];
    double[] marks = Arrays.stream(values).filter(value -> value <= 0).distinct().toArray();
    double[] times = Arrays.stream(values).filter(value -> value > 0).sorted().distinct().toArray();
    if (marks.length != 1 || marks[0] != Math.rint(marks[0]) || times.length < MIN_TIMES) {
      return Optional.empty();
    }
    // Times on the clock of a session may begin with 0, but then only the first trial can have it.
    boolean outOfOrder = IntStream.range(1, values.length).anyMatch(
        trial -> values[trial] <= 0 && values[trial - 1] != 0
            || values[trial] == 0 && values[0] == 0);
    boolean ascending = isAscending(Arrays.stream(values).filter(value -> value > 0).toArray());
    boolean beforeItsTrial = !column.equals(START) && table.has(START) && values[0] <= 0 && table.number(START, 0) > 0;
    boolean found = ascending ? outOfOrder || beforeItsTrial : times[0] - marks[0] > times[times.length - 1] - times[0];
    double[] cleared = Arrays.stream(values).map(value -> value <= 0 ? Double.NaN : value).toArray();
    return found ? Optional.of(new Trials(table.with(column, cleared), secondsPerUnit, clockS)) : Optional.empty();
  }

  private static boolean isAscending(double[] times) {
    return IntStream.range(1, times.length).allMatch(i -> times[i] > times[i - 1]);
  }

  /** Whether a table describes trials: it has their beginnings, or a column of ascending times that is called so. */
  public static boolean areIn(AttributeTable table) {
    return of(table, 1).table().has(START) || table.columns().stream().anyMatch(
        column -> Spelling.of(column).words().size() > 1 && !Collections.disjoint(Spelling.of(column).words(), EVENT_WORDS)
            && !Meaning.SPIKE_TIME.fits(column) && isAscending(Arrays.stream(table.numbers(column)).filter(Double::isFinite).toArray()));
  }

  /**
   * These trials with an event on the clock of the session, if its times count from the beginning of each trial. That is so if they are in
   * their trials only when the beginnings are added.
   */
  public Optional<Trials> withBeginnings(String column) {
    double[] starts = event(START);
    double[] times = event(column);
    double[] sums = Vectors.of(times.length, trial -> times[trial] + starts[trial] - clockS(trial));
    if (column.equals(START) || !(inTrials(sums) >= MOST && inTrials(times) < 1 - MOST + 1.0 / Math.max(1, count()))) {
      return Optional.empty();
    }
    double unit = unit(column);
    AttributeTable moved =
        table.with(column, Vectors.of(count(), i -> rounded((sums[i] - clockS(i)) / unit)));
    return Optional.of(new Trials(moved, secondsPerUnit, clockS));
  }

  /** Number of trials from whose beginning a time is further away than twice the length of a usual trial; 0 if that is not known. */
  public int farFromTrials(double[] times) {
    double[] starts = event(START);
    double[] stops = event(STOP);
    double[] lengths = IntStream.range(0, count()).mapToDouble(trial -> stops[trial] - starts[trial]).filter(length -> length > 0).sorted()
        .toArray();
    double far = lengths.length == 0 ? Double.POSITIVE_INFINITY : 2 * lengths[lengths.length / 2];
    return (int) IntStream.range(0, times.length).filter(trial -> Math.abs(times[trial] - starts[trial]) > far).count();
  }

  /**
   * These trials in the order of their numbers, if they have different ones.
   *
   * @param parts number of trials with activity
   * @throws ConfigException if there are not as many trials
   */
  public Trials describing(int parts) {
    if (count() != parts) {
      throw new ConfigException("there are " + parts + " trials with activity, but attributes of " + count());
    }
    for (String column : Meaning.TRIAL.all(table.columns())) {
      double[] numbers = table.numbers(column);
      if (Arrays.stream(numbers).allMatch(number -> number == Math.rint(number)) && Arrays.stream(numbers).distinct().count() == parts) {
        int[] order =
            Indices.sortedBy(Indices.all(parts), trial -> numbers[trial]);
        return new Trials(table.select(order), secondsPerUnit, clockS);
      }
    }
    return this;
  }
}
