package io.entrain.recordings;

import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The recorded trials whose mean rates are targets: what figures say of them.
 *
 * @param conditions for each task, what its trials have in common, such as {@code side = left}; may be empty
 * @param event the event at time 0, such as {@code tone}
 * @param startMs beginning of the targets, ms after this event
 * @param smoothing how the rates were smoothed
 * @param events name of each event within the targets, and its mean time in each task, ms after the beginning of the targets
 * @param endsMs when half of the trials of each task have ended, ms after the beginning of the targets; empty if it is not known
 */
public record RecordedTrials(
    List<String> conditions,
    String event,
    double startMs,
    SmoothingKernel smoothing,
    Map<String, double[]> events,
    double[] endsMs) {
  private static final String CONDITIONS = "recorded/conditions";
  private static final String EVENTS = "recorded/events";
  private static final String TIMES = "recorded/event_ms";
  private static final String ENDS = "recorded/end_ms";
  private static final String ALIGNED_TO = "aligned_to";
  private static final String START = "start_ms";
  private static final String SMOOTHING = "smooth";

  public RecordedTrials {
    conditions = List.copyOf(conditions);
  }

  /**
   * A recorded rate without what lies beyond the end of the trials, where the next one may have begun.
   *
   * @param rowMs time between two values, ms
   * @return a copy, with NaN in place of what is left out
   */
  public double[] untilEnd(int task, double[] hz, double rowMs) {
    double[] known = hz.clone();
    int rows = task < endsMs.length && endsMs[task] > 0 ? (int) Math.min(hz.length, Math.ceil(endsMs[task] / rowMs)) : hz.length;
    Arrays.fill(known, rows, hz.length, Double.NaN);
    return known;
  }

  /**
   * The time of an event in each task, ms after the beginning of the targets; empty if there is no such event.
   *
   * @param name such as {@code go cue} or {@code go_cue}
   */
  public Optional<double[]> timesMs(String name) {
    String key = key(name);
    if (key.equals(key(event))) {
      double[] times = new double[Math.max(1, conditions.size())];
      Arrays.fill(times, -startMs);
      return Optional.of(times);
    }
    return events.entrySet().stream().filter(entry -> key(entry.getKey()).equals(key)).map(Map.Entry::getValue).findFirst();
  }

  /** The names of all events, as they can be written in a time such as {@code go_cue+200ms}. */
  public List<String> names() {
    return Stream.concat(Stream.of(event), events.keySet().stream()).map(RecordedTrials::key).distinct().toList();
  }

  /** Whether two names are spellings of one event, as {@code go cue} and {@code go_cue} are. */
  public static boolean isSameEvent(String name, String other) {
    return key(name).equals(key(other));
  }

  private static String key(String name) {
    return name.strip().replaceAll("[^\\p{L}\\p{Nd}]+", "_");
  }

  /** Adds this description to a file. */
  public void addTo(Hdf5Writer writer) {
    writer.texts(CONDITIONS, conditions)
        .attribute(CONDITIONS, ALIGNED_TO, event)
        .attribute(CONDITIONS, START, startMs)
        .attribute(CONDITIONS, SMOOTHING, smoothing.toString());
    if (endsMs.length > 0) {
      writer.doubles(ENDS, endsMs).unit(ENDS, "ms");
    }
    if (!events.isEmpty()) {
      writer.texts(EVENTS, List.copyOf(events.keySet())).array(TIMES, events.values().toArray(double[][]::new));
    }
  }

  /** Reads the description in a file; empty if the file does not exist or has none. */
  public static Optional<RecordedTrials> in(Path rates) {
    if (!Files.exists(rates)) {
      return Optional.empty();
    }
    try (Hdf5File file = Hdf5File.open(rates)) {
      return read(file);
    }
  }

  /** Reads the description; empty if the file has none. */
  public static Optional<RecordedTrials> read(Hdf5File file) {
    if (!file.exists(CONDITIONS)) {
      return Optional.empty();
    }
    List<String> conditions = file.texts(CONDITIONS);
    Map<String, double[]> events = new LinkedHashMap<>();
    if (file.exists(EVENTS)) {
      List<String> names = file.texts(EVENTS);
      double[][] times = file.array(double[][].class, TIMES, names.size(), conditions.size());
      IntStream.range(0, names.size()).forEach(event -> events.put(names.get(event), times[event]));
    }
    return Optional.of(
        new RecordedTrials(
            conditions, file.textAttribute(CONDITIONS, ALIGNED_TO), file.number(CONDITIONS, START),
            SmoothingKernel.parse(file.textAttribute(CONDITIONS, SMOOTHING)), events,
            file.exists(ENDS) ? file.doubles(ENDS) : new double[0]));
  }
}
