package io.entrain.recordings.signal;

import static io.entrain.recordings.signal.Track.seconds;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.recordings.SignalKind;
import io.entrain.recordings.SignalLayout;
import io.entrain.recordings.SignalLayout.Reading;
import io.entrain.recordings.SignalLayout.Signal;
import io.entrain.recordings.signal.Series.Cause;
import io.entrain.recordings.signal.Series.Gap;
import io.entrain.recordings.signal.SignalRows.Form;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Cuts the rows of a signal into the steps of the windows, as a signal of a given kind. Windows count among those that are used. */
record SignalCutter(SignalSource source, SignalRows rows, SignalWindows windows) {
  /** With events in a smaller share of the trials, they are probably on another clock. */
  private static final double MIN_SHARE_WITH_EVENTS = 0.1;

  /** A signal that lasts so many times as long as its trials has its times in ms, or in samples. */
  private static final int MAX_SPAN = 500;

  /** A signal, and its values in each window, {@code [step * channels + channel]}. */
  record Cut(Signal signal, Reading reading, List<float[]> values) {
    long windowsWithValues() {
      return values.stream().filter(each -> IntStream.range(0, each.length).anyMatch(i -> each[i] != 0)).count();
    }
  }

  Cut as(SignalKind kind) {
    if (rows.form().isBoxes()) {
      return intervals(kind);
    } else if (kind == SignalKind.EVENTS) {
      return events();
    } else if (rows.form() == Form.TIMES || rows.form() == Form.LABELS && kind != SignalKind.HELD) {
      throw source.refusal("has no numbers beside its times, so it cannot be " + kind.text());
    }
    return kind == SignalKind.INTERVALS ? new SignalCutter(source, Intervals.ofEdges(source, rows), windows).as(kind) : series(kind);
  }

  private int count() {
    return rows.tracks().size();
  }

  private int steps() {
    return new SignalLayout(List.of(), windows.timing()).steps();
  }

  private Cut cut(SignalKind kind, double largestSize, BiFunction<Integer, Integer, double[]> ofWindowAndChannel) {
    int channels = rows.channels().size();
    List<float[]> values = IntStream.range(0, count()).mapToObj(window -> {
      float[] all = new float[steps() * channels];
      for (int channel = 0; channel < channels; channel++) {
        double[] own = ofWindowAndChannel.apply(window, channel);
        for (int step = 0; step < own.length; step++) {
          all[step * channels + channel] = (float) own[step];
        }
      }
      return all;
    }).toList();
    return new Cut(new Signal(source.name(), kind == SignalKind.EVENTS, rows.channels()), new Reading(kind, largestSize), values);
  }

  /** 0 if the rows have no sizes but only marks. */
  private double largestSize() {
    return rows.values().allMatch(value -> value == 0 || value == 1) ? 0 : rows.values().map(Math::abs).max().orElseThrow();
  }

  private Cut events() {
    if (rows.form() == Form.NUMBERS) {
      rows.values().filter(size -> size < 0 || !Track.isKnown(size)).findFirst().ifPresent(size -> {
        throw source.refusal(
            (size < 0 ? "has the size " + AttributeTable.cell(size) : "lacks a size") + ", but that of an event must be 0 or more. Name "
                + "kinds of events in a column of texts, or give only the times, as in FILE:time or NAME/timestamps");
      });
      requireSeconds();
    }
    return inManyWindows(
        cut(SignalKind.EVENTS, largestSize(), (window, channel) -> rows.tracks().get(window).sums(channel, rows.fromS()[window], steps())));
  }

  private Cut intervals(SignalKind kind) {
    if (kind != SignalKind.INTERVALS && kind != SignalKind.HELD) {
      throw source.refusal("has intervals, so it cannot be " + kind.text());
    }
    IntFunction<List<Series>> series = seriesOfWindows(SignalKind.HELD);
    return inManyWindows(
        cut(
            SignalKind.INTERVALS, largestSize(),
            (window, channel) -> series.apply(window).get(channel).steps(rows.fromS()[window], steps())));
  }

  private Cut inManyWindows(Cut cut) {
    long found = cut.windowsWithValues();
    if (count() > 1 && found < MIN_SHARE_WITH_EVENTS * count()) {
      throw source.refusal("has %s in only %d of %d windows. %s".formatted(cut.reading.kind().word(), found, count(), windows.clockRule()));
    }
    return cut;
  }

  /** The channels in each window. Those of a track are prepared once. */
  private IntFunction<List<Series>> seriesOfWindows(SignalKind kind) {
    Map<Track, List<Series>> prepared = new HashMap<>();
    return window -> prepared.computeIfAbsent(
        rows.tracks().get(window),
        track -> IntStream.range(0, track.channels().size())
            .<Series>mapToObj(
                channel -> kind == SignalKind.HELD ? new HeldSeries(track, channel) : new SmoothSeries(track, channel, kind.turn()))
            .toList());
  }

  private Optional<Gap> gap(IntFunction<List<Series>> series, int window) {
    double fromS = rows.fromS()[window];
    return series.apply(window).stream().flatMap(each -> each.gap(fromS, fromS + windows.timing().lengthS()).stream()).findFirst();
  }

  /** Why windows are not covered if the signal is smooth. */
  List<Cause> causesOfGaps() {
    IntFunction<List<Series>> series = seriesOfWindows(SignalKind.SMOOTH);
    return IntStream.range(0, count()).mapToObj(window -> gap(series, window)).flatMap(Optional::stream).map(Gap::cause).toList();
  }

  private Cut series(SignalKind kind) {
    rows.distinctTracks().forEach(track -> requireDistinctTimes(track.timesS(), kind == SignalKind.HELD ? 2 : 1));
    IntFunction<List<Series>> series = seriesOfWindows(kind);
    int[] uncovered = Indices.where(count(), window -> gap(series, window).isPresent());
    if (uncovered.length > 0) {
      int window = uncovered[0];
      double fromS = rows.fromS()[window];
      Gap gap = gap(series, window).orElseThrow();
      throw source.refusal(
          "does not cover %d of %d windows. That of trial %d goes from %s to %s, but %s. %s".formatted(
              uncovered.length, count(), windows.used()[window] + 1, seconds(fromS), seconds(fromS + windows.timing().lengthS()),
              gap.text(),
              advice(kind, gap, uncovered.length)));
    }
    requireSeconds();
    if (kind == SignalKind.HELD && rows.distinctTracks().size() < count() && IntStream.range(0, count()).allMatch(this::isAfterAllRows)) {
      throw source.refusal("ends before the first window. " + windows.clockRule());
    }
    return cut(kind, 0, (window, channel) -> series.apply(window).get(channel).steps(rows.fromS()[window], steps()));
  }

  private boolean isAfterAllRows(int window) {
    Track track = rows.tracks().get(window);
    return track.timesS()[track.rows() - 1] < rows.fromS()[window];
  }

  private String advice(SignalKind kind, Gap gap, int uncovered) {
    String without = count() > uncovered ? ", or leave these trials out with `keep_trials`" : "";
    if (kind == SignalKind.HELD && gap.cause() == Cause.NO_ROWS) {
      return "Add a row with the value at the beginning" + without;
    }
    return gap.cause() == Cause.OUTSIDE && 2 * uncovered > count() ? windows.clockRule() : "Fill the gaps" + without;
  }

  /** A held value may have two rows at the time of a change: the old value and the new one. */
  private void requireDistinctTimes(double[] timesS, int most) {
    for (int row = most; row < timesS.length; row++) {
      if (timesS[row] == timesS[row - most]) {
        throw source.refusal(
            "its times must ascend, but several are " + seconds(timesS[row])
                + "; if the times count anew in each trial, give a table with the column trial");
      }
    }
  }

  /** Times in a smaller unit may well cover the windows, with their first few rows. */
  private void requireSeconds() {
    Map<Track, DoubleSummaryStatistics> beginnings = new HashMap<>();
    for (int window = 0; window < count(); window++) {
      beginnings.computeIfAbsent(rows.tracks().get(window), _ -> new DoubleSummaryStatistics()).accept(rows.fromS()[window]);
    }
    if (beginnings.entrySet().stream().anyMatch(
        own -> own.getKey().spanS() > MAX_SPAN * (own.getValue().getMax() - own.getValue().getMin() + windows.timing().lengthS()))) {
      throw source.refusal("lasts over " + MAX_SPAN + " times as long as its trials. " + windows.clockRule());
    }
  }
}
