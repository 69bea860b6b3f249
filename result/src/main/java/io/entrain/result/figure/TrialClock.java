package io.entrain.result.figure;

import io.entrain.perturbation.PerturbationResults;
import io.entrain.recordings.RecordedTrials;
import io.entrain.result.Axis;
import io.entrain.result.Series;
import io.entrain.training.metrics.TestResults;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The times and conditions of trials in figures. Time counts from the event that recorded trials are aligned to, or else from the end of
 * the stimulus: in seconds, or in milliseconds for trials shorter than a second.
 *
 * @param firstMs where the axis begins, ms after the end of the stimulus
 * @param lastMs where it ends
 * @param ofTask whether the network has learned a task, whose trials have no stimulus and begin at 0
 */
record TrialClock(Optional<RecordedTrials> recorded, double firstMs, double lastMs, boolean ofTask) {
  private static final double MS_PER_SECOND = 1000;

  TrialClock(Optional<RecordedTrials> recorded, double firstMs, double lastMs) {
    this(recorded, firstMs, lastMs, false);
  }

  /** The part of a trial in which the effects of a perturbation are measured. */
  static TrialClock of(PerturbationResults results, Optional<RecordedTrials> recorded) {
    return new TrialClock(recorded, 0, results.bins().edgeMs(results.bins().count()), results.isOfTask());
  }

  /** The part of a trial that has targets. */
  static TrialClock ofTraining(TestResults results) {
    TestResults.Timing timing = results.timing();
    return new TrialClock(results.overview().recorded(), 0, timing.steps() * timing.dtMs() - timing.stimOffMs());
  }

  /** A whole trial, with the stimulus or the lead-in of a task. */
  static TrialClock ofTrial(TestResults results, boolean ofTask) {
    return new TrialClock(results.overview().recorded(), -results.timing().stimOffMs(), ofTraining(results).lastMs, ofTask);
  }

  Axis axis() {
    String origin = recorded.map(trials -> "time from " + trials.event()).orElse(ofTask ? "time" : "time after end of stimulus");
    return Axis.of(origin + (inSeconds() ? " (s)" : " (ms)"), time(firstMs), time(lastMs));
  }

  /** Converts a time after the end of the stimulus. */
  double time(double ms) {
    return (ms + recorded.map(RecordedTrials::startMs).orElse(0.0)) / (inSeconds() ? MS_PER_SECOND : 1);
  }

  double[] times(double[] ms) {
    return Arrays.stream(ms).map(this::time).toArray();
  }

  /** The series, and marks for the events of a condition. Events at the beginning of the targets are left out: the y axis is there. */
  List<Series> marked(List<Series> series, int task) {
    Map<String, double[]> events = new LinkedHashMap<>(recorded.map(RecordedTrials::events).orElse(Map.of()));
    events.values().removeIf(times -> Arrays.stream(times).allMatch(time -> time <= 0));
    List<Series> all = new ArrayList<>(series);
    if (!events.isEmpty()) {
      all.add(Series.marks(String.join(", ", events.keySet()), events.values().stream().mapToDouble(ms -> time(ms[task])).toArray()));
    }
    return all;
  }

  /** What the recorded trials of a condition have in common, or its number; empty if it is the only one and has no name. */
  String condition(int task, int tasks) {
    String name = recorded.map(RecordedTrials::conditions).filter(names -> task < names.size()).map(names -> names.get(task)).orElse("");
    return name.isEmpty() && tasks > 1 ? "condition " + (task + 1) : name;
  }

  /** A title, followed by the name of the condition if it has one. */
  String withCondition(String title, int task, int tasks) {
    String name = condition(task, tasks);
    return name.isEmpty() ? title : title + ", " + name;
  }

  private boolean inSeconds() {
    return lastMs - firstMs >= MS_PER_SECOND;
  }
}
