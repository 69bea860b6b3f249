package io.entrain.recordings;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.config.expression.Condition;
import io.entrain.engine.linalg.Quantiles;
import io.entrain.engine.linalg.Vectors;
import io.entrain.files.JsonFields;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.ConvertedRecording.Timing;
import io.entrain.recordings.session.Trials;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the events that happened during the recorded trials: columns of the table of trials with times. */
public final class TrialEvents {
  /** Column with the beginning of each trial, s. */
  public static final String START = Trials.START;

  /** Settings in the provenance: the event that trials are aligned to, the unit of the times in the table of trials, s, and the kernel. */
  public static final String ALIGNMENT = "align";
  public static final String TIME_UNIT = "time_unit_s";
  public static final String SMOOTHING = "smooth";

  /** Setting in the provenance of rates to be learned: the columns that were taken for events, separated by line breaks. */
  public static final String CHOSEN = "events";

  /** Setting there, too: says that the neurons follow another event than the one that trials are aligned to. */
  public static final String ALIGNMENT_NOTE = "alignment_note";

  /** An event counts if it lies in the window in at least this share of the trials. */
  private static final double MIN_TRIAL_SHARE = 0.8;

  private static final Set<String> NO_EVENTS = Set.of(
      ConvertedRecording.TASK, Trials.RECORDED_TASK, ConvertedRecording.FOLD, "trial", "id", Trials.STOP, SessionPart.COLUMN, TIME_UNIT,
      SessionPart.REPLACED_COLUMN);
  private static final String UNIT = "(?i)_+(m?s|m?secs?|(milli)?seconds?)_*$";

  private final AttributeTable trials;
  private final Timing timing;
  private final JsonFields settings;
  private final String alignment;

  /** The trials of each task, and all of them task by task. */
  private final List<int[]> tasks;
  private final int[] used;

  /**
   * An event.
   *
   * @param column its column in the table of trials
   * @param timesMs its mean time in each task, ms after the beginning of the window
   * @param earliestMs its earliest time in any trial, ms after the beginning of the window; 0 if it is before the window
   */
  public record Event(String column, double[] timesMs, double earliestMs) {
    /** An event that has the same times in all trials of a task. */
    public Event(String column, double... timesMs) {
      this(column, timesMs, Arrays.stream(timesMs).min().orElse(0));
    }

    public double meanMs() {
      return Arrays.stream(timesMs).average().orElseThrow();
    }
  }

  /**
   * A column that may have the times of an event.
   *
   * @param certain whether it is one; empty: only the activity can tell, because the column divides the trials into tasks
   * @param timesMs its time in each trial that is used, in the order of the converted trials: task by task; ms after the beginning of the
   *        window
   */
  public record Candidate(String column, Optional<Boolean> certain, double[] timesMs) {}

  private TrialEvents(Path file, Session session) {
    trials = session.trials();
    timing = session.timing();
    settings = session.settings(file);
    alignment = trials.has(settings.text(ALIGNMENT)) ? settings.text(ALIGNMENT) : START;
    double[] task = trials.texts(ConvertedRecording.TASK).stream().mapToDouble(Condition::number).toArray();
    tasks = IntStream.rangeClosed(1, session.tasks().size()).mapToObj(own -> Indices.where(task.length, row -> task[row] == own)).toList();
    used = tasks.stream().flatMapToInt(Arrays::stream).toArray();
  }

  /** A text of the settings; empty if they lack it. */
  private String setting(String name) {
    return settings.node().path(name).asText();
  }

  /** The unit of the times of each trial, s. If pooled sessions differ in it, the trials have a column with the name of the setting. */
  public static double[] secondsPerUnit(AttributeTable trials, JsonFields settings) {
    double common = settings.has(TIME_UNIT) ? settings.real(TIME_UNIT) : 1;
    return trials.has(TIME_UNIT) ? trials.numbers(TIME_UNIT) : DoubleStream.generate(() -> common).limit(trials.rows()).toArray();
  }

  /**
   * The events in the window of a recording, in order of time; events at the same time count once.
   *
   * @param file the file that describes the recording, for messages
   */
  public static List<Event> of(Path file, Session session) {
    return new TrialEvents(file, session).all();
  }

  /**
   * The same, but only those that are chosen.
   *
   * @param isEvent called for each column whose numbers are times in the window
   */
  public static List<Event> of(Path file, Session session, Predicate<Candidate> isEvent) {
    return new TrialEvents(file, session).events(isEvent);
  }

  /** All columns whose numbers are times in the window. */
  public static List<Candidate> candidates(Path file, Session session) {
    return new TrialEvents(file, session).candidates().toList();
  }

  /** Without the activity, a column in doubt is no event. */
  private List<Event> all() {
    List<String> chosen = List.of(setting(CHOSEN).split("\n"));
    return events(candidate -> settings.has(CHOSEN) ? chosen.contains(candidate.column) : candidate.certain.orElse(false));
  }

  private List<Event> events(Predicate<Candidate> isEvent) {
    List<Event> found = new ArrayList<>();
    candidates().filter(isEvent).map(candidate -> event(candidate.column)).sorted(Comparator.comparingDouble(Event::meanMs))
        .forEach(event -> {
          if (found.isEmpty() || event.meanMs() - found.getLast().meanMs() >= 1000 * timing.binWidthS()) {
            found.add(event);
          }
        });
    return List.copyOf(found);
  }

  private Stream<Candidate> candidates() {
    return trials.columns().stream()
        .filter(column -> trials.has(alignment) && !NO_EVENTS.contains(column) && (!column.equals(START) || column.equals(alignment)))
        .filter(column -> !setting("folds").equals("column " + column) && isInWindow(timesS(column))).map(this::candidate);
  }

  private Candidate candidate(String column) {
    ColumnMeaning meaning =
        column.equals(alignment) ? ColumnMeaning.EVENT : ColumnMeaning.of(column, Vectors.select(trials.numbers(column), used));
    boolean open = meaning == ColumnMeaning.UNKNOWN && List.of(setting("by").split(",")).contains(column);
    double[] timesMs = Arrays.stream(Vectors.select(timesS(column), used)).map(timeS -> 1000 * timeS).toArray();
    return new Candidate(column, open ? Optional.empty() : Optional.of(meaning != ColumnMeaning.CONDITION), timesMs);
  }

  private boolean isInWindow(double[] timesS) {
    return inside(timesS, used).length >= MIN_TRIAL_SHARE * used.length && tasks.stream().allMatch(own -> inside(timesS, own).length > 0);
  }

  /** The times of some trials that lie in the window. */
  private double[] inside(double[] timesS, int[] some) {
    return Arrays.stream(Vectors.select(timesS, some)).filter(timeS -> timeS > -1e-6 && timeS < timing.lengthS()).toArray();
  }

  private Event event(String column) {
    double[] timesS = timesS(column);
    double[] meansMs = new double[tasks.size()];
    for (int task = 0; task < meansMs.length; task++) {
      double[] own = inside(timesS, tasks.get(task));
      meansMs[task] = 1000 * Math.max(0, Arrays.stream(own).reduce(0, Double::sum) / own.length);
    }
    double earliestS = Arrays.stream(Vectors.select(timesS, used)).filter(timeS -> timeS < timing.lengthS()).min().orElseThrow();
    return new Event(column, meansMs, 1000 * Math.max(0, earliestS));
  }

  /** Time of a column in each trial, s after the beginning of the window. */
  private double[] timesS(String column) {
    double[] unitsS = secondsPerUnit(trials, settings);
    double[] zero = trials.numbers(alignment);
    double[] times = trials.numbers(column);
    Arrays.setAll(times, trial -> unitsS[trial] * (times[trial] - zero[trial]) - timing.startS());
    return times;
  }

  /** Says that the neurons follow another event than the one that trials are aligned to; empty if they do not, or if it is not known. */
  public static Optional<String> alignmentNote(Path file, Session session) {
    return Optional.ofNullable(session.settings(file).node().path(ALIGNMENT_NOTE).textValue());
  }

  /** What figures say of the trials of a recording. {@code file}: the file that describes it, for messages. */
  public static RecordedTrials describe(Path file, Session session) {
    TrialEvents events = new TrialEvents(file, session);
    Map<String, double[]> times = new LinkedHashMap<>();
    events.all().forEach(event -> times.put(name(event.column()), event.timesMs()));
    return new RecordedTrials(
        session.tasks().stream().map(task -> task.replaceAll("(^|, )([\\p{L}\\p{Nd}_]+)=", "$1$2 = ")).toList(), name(events.alignment),
        1000 * session.timing().startS(), SmoothingKernel.parse(events.setting(SMOOTHING)), times, events.endsMs());
  }

  /** When half of the trials of each task have ended, ms after the beginning of the window; empty if it is not known. */
  private double[] endsMs() {
    if (!trials.has(Trials.STOP) || !trials.has(alignment)) {
      return new double[0];
    }
    double[] stopsS = timesS(Trials.STOP);
    return tasks.stream().mapToDouble(own -> 1000 * Quantiles.of(Vectors.select(stopsS, own)).median()).toArray();
  }

  /**
   * The median time of an event in the earliest and in the latest of the pooled sessions, ms after the event that trials are aligned to.
   * There is a range for each event and each task.
   */
  public static Map<String, List<DoubleSummaryStatistics>> inSessions(Path file, Session session) {
    TrialEvents events = new TrialEvents(file, session);
    List<SessionPart> parts = SessionPart.of(session);
    Map<String, List<DoubleSummaryStatistics>> ranges = new LinkedHashMap<>();
    for (Event event : events.all()) {
      double[] timesS = events.timesS(event.column());
      ranges.put(name(event.column()), events.tasks.stream().map(own -> events.range(timesS, own, parts)).toList());
    }
    return ranges;
  }

  private DoubleSummaryStatistics range(double[] timesS, int[] ofTask, List<SessionPart> parts) {
    return parts.stream()
        .map(part -> Indices.where(part.trials(), trial -> Arrays.binarySearch(ofTask, trial) >= 0 && Double.isFinite(timesS[trial])))
        .filter(own -> own.length > 0).mapToDouble(own -> 1000 * (Quantiles.of(Vectors.select(timesS, own)).median() + timing.startS()))
        .summaryStatistics();
  }

  /** The column in words, without the unit of its times. */
  private static String name(String column) {
    String name = column.replaceFirst(UNIT, "").replaceFirst("(?i)[_ ]?times?$", "").replace('_', ' ').strip();
    return column.equals(START) ? "start of trial" : name.isEmpty() ? column : name;
  }
}
