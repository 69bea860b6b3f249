package io.entrain.plot;

import io.entrain.metrics.TestResults;
import io.entrain.recording.RecordedTrials;
import java.awt.Color;
import java.awt.Stroke;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jfree.chart.plot.ValueMarker;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.ui.Layer;

/**
 * Time from the event that recorded trials are aligned to, or else from the end of the stimulus: in seconds, or in milliseconds for
 * trials shorter than a second.
 *
 * @param startMs time of the end of the stimulus
 * @param recorded what is known of the recorded trials
 */
record TimeAxis(NiceScale scale, double msPerUnit, String unit, double startMs, Optional<RecordedTrials> recorded) {
  private static final int MAX_TICKS = 5;
  private static final double MS_PER_SECOND = 1000;

  static TimeAxis ofTraining(TestResults results) {
    return of(results, 0);
  }

  /** A whole trial, with the stimulus. */
  static TimeAxis ofTrial(TestResults results) {
    return of(results, -results.timing().stimOffMs());
  }

  String label() {
    return label(recorded, unit);
  }

  /** Says from when time counts, in this unit. */
  static String label(Optional<RecordedTrials> recorded, String unit) {
    return recorded.map(trials -> "time from " + trials.event()).orElse("time after end of stimulus") + " (" + unit + ")";
  }

  /** Converts times after the end of the stimulus. */
  double[] fromMs(double... ms) {
    return Arrays.stream(ms).map(time -> (time + startMs) / msPerUnit).toArray();
  }

  /** Marks the events of the recorded trials. */
  void mark(XYPlot plot, int task) {
    mark(plot, task, Theme.DARK_GREY, Theme.DASHED_LINE);
  }

  /** Marks the events of the recorded trials on a heat map, with pale edges that are seen on dark colours. */
  void markOnColours(XYPlot plot, int task) {
    mark(plot, task, Theme.WHITE, Theme.HALO);
    mark(plot, task, Theme.BLACK, Theme.DASHED_LINE);
  }

  private void mark(XYPlot plot, int task, Color colour, Stroke stroke) {
    events().values().forEach(times -> plot.addDomainMarker(new ValueMarker(fromMs(times[task])[0], colour, stroke), Layer.BACKGROUND));
  }

  /** The events that are not at the beginning of the targets, where the y axis is. */
  private Map<String, double[]> events() {
    Map<String, double[]> events = new LinkedHashMap<>(recorded.map(RecordedTrials::events).orElse(Map.of()));
    events.values().removeIf(times -> Arrays.stream(times).allMatch(time -> time <= 0));
    return events;
  }

  /** Names the marks. */
  List<Legend.Entry> legend() {
    Map<String, double[]> events = events();
    return events.isEmpty()
        ? List.of()
        : List.of(Legend.Entry.line(String.join(", ", events.keySet()), Theme.DASHED_LINE, Theme.DARK_GREY));
  }

  private static TimeAxis of(TestResults results, double firstMs) {
    Optional<RecordedTrials> recorded = results.overview().recorded();
    double startMs = recorded.map(RecordedTrials::startMs).orElse(0.0);
    double lastMs = results.timing().steps() * results.timing().dtMs() - results.timing().stimOffMs();
    boolean inSeconds = lastMs - firstMs >= MS_PER_SECOND;
    double msPerUnit = inSeconds ? MS_PER_SECOND : 1;
    NiceScale scale = NiceScale.exactly((firstMs + startMs) / msPerUnit, (lastMs + startMs) / msPerUnit, MAX_TICKS);
    return new TimeAxis(scale, msPerUnit, inSeconds ? "s" : "ms", startMs, recorded);
  }
}
