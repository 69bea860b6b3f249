package io.entrain.recording;

import io.entrain.attributes.AttributeTable;
import io.entrain.files.JsonFields;
import io.entrain.linalg.Quantiles;
import io.entrain.metrics.RecordedTrials;
import io.entrain.metrics.SmoothingKernel;
import io.entrain.recording.ConvertedRecording.Session;
import io.entrain.session.Trials;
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
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the events that happened during the recorded trials: columns of the table of trials with times. */
public final class TrialEvents {
  /** Column with the beginning of each trial, s. */
  public static final String START = Trials.START;

  /** Column with the end of each trial, s. */
  public static final String STOP = Trials.STOP;

  /** Settings in the provenance: the event that trials are aligned to, the unit of the times in the table of trials, s, and the kernel. */
  public static final String ALIGNMENT = "align";

  public static final String TIME_UNIT = "time_unit_s";
  public static final String SMOOTHING = "smooth";

  /** Setting in the provenance of rates to be learned: the columns that were taken for events, separated by line breaks. */
  public static final String CHOSEN = "events";

  /** Setting there, too: says that the neurons follow another event than the one that trials are aligned to. */
  public static final String ALIGNMENT_NOTE = "alignment_note";

  private static final String CONDITIONS = "by";

  /** An event counts if it lies in the window in at least this share of the trials. */
  private static final double LEAST_SHARE = 0.8;

  private static final Set<String> NO_EVENTS =
      Set.of(
          ConvertedRecording.TASK, Trials.RECORDED_TASK, "fold", "trial", "id", STOP, SessionPart.COLUMN, TIME_UNIT,
          SessionPart.REPLACED_COLUMN);

  private static final Pattern UNIT = Pattern.compile("(?i)_+(m?s|m?secs?|(milli)?seconds?)_*$");

  private final Session session;
  private final double[] task;
  private final String alignment;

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

  private final double[] secondsPerUnit;
  private final SmoothingKernel smoothing;
  private final Optional<Set<String>> chosen;
  private final Set<String> conditions;

  /** The setting of the folds, which may name a column. */
  private final String folds;

  private TrialEvents(Path file, Session session) {
    this.session = session;
    task = session.trials().has(ConvertedRecording.TASK) ? session.trials().numbers(ConvertedRecording.TASK) : new double[0];
    JsonFields settings = JsonFields.parse(file, session.provenance()).object("settings");
    alignment = session.trials().has(settings.text(ALIGNMENT)) ? settings.text(ALIGNMENT) : START;
    secondsPerUnit = secondsPerUnit(session.trials(), settings);
    smoothing = settings.has(SMOOTHING) ? SmoothingKernel.parse(settings.text(SMOOTHING)) : SmoothingKernel.NONE;
    chosen = settings.has(CHOSEN) ? Optional.of(Set.of(settings.text(CHOSEN).split("\n"))) : Optional.empty();
    conditions = settings.has(CONDITIONS) ? Set.of(settings.text(CONDITIONS).split(",")) : Set.of();
    folds = settings.node().path("folds").asText();
  }

  /** The unit of the times of each trial, s. If pooled sessions differ in it, the trials have a column with the name of the setting. */
  public static double[] secondsPerUnit(AttributeTable trials, JsonFields settings) {
    double common = settings.has(TIME_UNIT) ? settings.real(TIME_UNIT) : 1;
    return trials.has(TIME_UNIT) ? trials.numbers(TIME_UNIT) : IntStream.range(0, trials.rows()).mapToDouble(_ -> common).toArray();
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
    TrialEvents events = new TrialEvents(file, session);
    return events.distinct(events.candidates().filter(event -> isEvent.test(events.candidate(event))));
  }

  /**
   * A column that may have the times of an event.
   *
   * @param certain whether it is one; empty: only the activity can tell, because the column divides the trials into tasks
   * @param timesMs its time in each trial that is used, in the order of the converted trials: task by task; ms after the beginning of the
   *        window
   */
  public record Candidate(String column, Optional<Boolean> certain, double[] timesMs) {}

  /** All columns whose numbers are times in the window. */
  public static List<Candidate> candidates(Path file, Session session) {
    TrialEvents events = new TrialEvents(file, session);
    return events.candidates().map(events::candidate).toList();
  }

  private Candidate candidate(Event event) {
    double[] times = timesS(event.column());
    int[] used =
        IntStream.rangeClosed(1, session.tasks().size())
            .flatMap(own -> IntStream.range(0, task.length).filter(trial -> task[trial] == own)).toArray();
    Optional<Boolean> certain = event.column().equals(alignment) ? Optional.of(true) : switch (meaning(event.column(), used)) {
      case EVENT -> Optional.of(true);
      case CONDITION -> Optional.of(false);
      case UNKNOWN -> conditions.contains(event.column()) ? Optional.empty() : Optional.of(true);
    };
    return new Candidate(event.column(), certain, Arrays.stream(used).mapToDouble(trial -> 1000 * times[trial]).toArray());
  }

  private ColumnMeaning meaning(String column, int[] used) {
    double[] values = session.trials().numbers(column);
    return ColumnMeaning.of(column, Arrays.stream(used).mapToDouble(trial -> values[trial]).toArray());
  }

  /** Without the activity, a column in doubt is an event unless it divides the trials into tasks. */
  private List<Event> all() {
    return distinct(
        candidates().filter(
            event -> chosen.map(columns -> columns.contains(event.column()))
                .orElseGet(() -> candidate(event).certain().orElse(!conditions.contains(event.column())))));
  }

  private Stream<Event> candidates() {
    AttributeTable trials = session.trials();
    return !trials.has(alignment)
        ? Stream.empty()
        : trials.columns().stream()
            .filter(column -> !NO_EVENTS.contains(column) && (!column.equals(START) || column.equals(alignment)))
            .filter(column -> !folds.equals("column " + column))
            .map(this::event)
            .filter(event -> event.timesMs().length > 0);
  }

  private List<Event> distinct(Stream<Event> events) {
    List<Event> found = new ArrayList<>();
    events.sorted(Comparator.comparingDouble(Event::meanMs)).forEach(event -> {
      if (found.isEmpty() || event.meanMs() - found.getLast().meanMs() >= 1000 * session.timing().binWidthS()) {
        found.add(event);
      }
    });
    return List.copyOf(found);
  }

  /** Says that the neurons follow another event than the one that trials are aligned to; empty if they do not, or if it is not known. */
  public static Optional<String> alignmentNote(Path file, Session session) {
    JsonFields settings = JsonFields.parse(file, session.provenance()).object("settings");
    return settings.has(ALIGNMENT_NOTE) ? Optional.of(settings.text(ALIGNMENT_NOTE)) : Optional.empty();
  }

  /** What figures say of the trials of a recording. {@code file}: the file that describes it, for messages. */
  public static RecordedTrials describe(Path file, Session session) {
    TrialEvents events = new TrialEvents(file, session);
    Map<String, double[]> times = new LinkedHashMap<>();
    events.all().forEach(event -> times.put(name(event.column()), event.timesMs()));
    return new RecordedTrials(
        session.tasks().stream().map(task -> task.replaceAll("(^|, )([\\p{L}\\p{Nd}_]+)=", "$1$2 = ")).toList(), name(events.alignment),
        1000 * session.timing().startS(),
        events.smoothing, times, events.endsMs());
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
      double[] times = events.timesS(event.column());
      ranges.put(
          name(event.column()), IntStream.rangeClosed(1, session.tasks().size()).mapToObj(own -> events.range(times, own, parts)).toList());
    }
    return ranges;
  }

  private DoubleSummaryStatistics range(double[] timesS, int own, List<SessionPart> parts) {
    return parts.stream()
        .map(part -> Arrays.stream(part.trials()).filter(trial -> task[trial] == own).mapToDouble(trial -> timesS[trial]))
        .map(times -> times.filter(Double::isFinite).toArray()).filter(times -> times.length > 0)
        .mapToDouble(times -> 1000 * (Quantiles.of(times).median() + session.timing().startS())).summaryStatistics();
  }

  /** When half of the trials of each task have ended, ms after the beginning of the window; empty if it is not known. */
  private double[] endsMs() {
    AttributeTable trials = session.trials();
    if (!trials.has(STOP) || !trials.has(alignment)) {
      return new double[0];
    }
    double[] stops = trials.numbers(STOP);
    double[] zero = trials.numbers(alignment);
    return IntStream.rangeClosed(1, session.tasks().size())
        .mapToDouble(
            own -> 1000 * Quantiles
                .of(
                    IntStream.range(0, task.length).filter(trial -> task[trial] == own)
                        .mapToDouble(trial -> secondsPerUnit[trial] * (stops[trial] - zero[trial]) - session.timing().startS()).toArray())
                .median())
        .toArray();
  }

  /** The column in words, without the unit of its times. */
  private static String name(String column) {
    String name =
        column.equals(START)
            ? "start of trial"
            : UNIT.matcher(column).replaceFirst("").replaceFirst("(?i)[_ ]?times?$", "").replace('_', ' ').strip();
    return name.isEmpty() ? column : name;
  }

  /** Time of a column in each trial, s after the beginning of the window. */
  private double[] timesS(String column) {
    double[] times = session.trials().numbers(column);
    double[] zero = session.trials().numbers(alignment);
    Arrays.setAll(times, trial -> secondsPerUnit[trial] * (times[trial] - zero[trial]) - session.timing().startS());
    return times;
  }

  /** The event of a column; without times if the column has none in the window. */
  private Event event(String column) {
    double[] times = timesS(column);
    double length = session.timing().rows() * session.timing().binWidthS();
    double[] sums = new double[session.tasks().size()];
    int[] counts = new int[sums.length];
    int inside = 0;
    int used = 0;
    double earliest = length;
    for (int trial = 0; trial < task.length; trial++) {
      double time = times[trial];
      used += task[trial] > 0 ? 1 : 0;
      earliest = task[trial] > 0 && time < earliest ? time : earliest;
      if (task[trial] > 0 && time > -1e-6 && time < length) {
        inside++;
        sums[(int) task[trial] - 1] += time;
        counts[(int) task[trial] - 1]++;
      }
    }
    boolean event = inside >= LEAST_SHARE * used && Arrays.stream(counts).allMatch(count -> count > 0);
    return new Event(
        column,
        event ? IntStream.range(0, sums.length).mapToDouble(i -> 1000 * Math.max(0, sums[i] / counts[i])).toArray() : new double[0],
        1000 * Math.max(0, earliest));
  }
}
