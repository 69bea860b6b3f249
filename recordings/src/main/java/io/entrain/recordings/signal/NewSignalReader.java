package io.entrain.recordings.signal;

import io.entrain.attributes.AttributeTable;
import io.entrain.files.SafeText;
import io.entrain.recordings.ConvertedRecording.Timing;
import io.entrain.recordings.SignalKind;
import io.entrain.recordings.SignalLayout;
import io.entrain.recordings.SignalLayout.Reading;
import io.entrain.recordings.SignalLayout.Signal;
import io.entrain.recordings.signal.SignalCutter.Cut;
import io.entrain.recordings.signal.SignalRows.Form;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Reads other values of the signals of a network, for one trial, in the way in which the learned ones were read.
 *
 * @param learned the arrays of the trials that the network has learned
 */
public record NewSignalReader(SignalLayout layout, List<float[]> learned) {
  /** An event that is so far from the beginning of a short trial does not belong to it, s. */
  private static final double FAR_S = 20;

  /** Returns the values by the index of their signal. {@code texts}: the values of the option. */
  public Map<Integer, float[]> read(List<String> texts) {
    SignalWindows window =
        new SignalWindows(AttributeTable.ofRows(1).withConstant("zero", "0"), new double[] {1}, "zero", layout.timing(), new int[1], 0);
    List<String> names = layout.signals().stream().map(Signal::name).toList();
    Map<Integer, float[]> values = new TreeMap<>();
    for (SignalSource source : SignalSource.parseAll(texts)) {
      int index = names.indexOf(source.name());
      if (index < 0 || source.file().isEmpty()) {
        throw source.refusal(
            "must be NAME=FILE, with a file that exists, and one of the signals that the network has learned: "
                + SafeText.list(names, SignalReader.MAX_CHANNELS, SafeText::printable));
      }
      Reading reading = layout.reading(index);
      SignalCutter cutter = new SignalFile(source, source.file().get(), window, Optional.of(reading.kind()), _ -> {}).read();
      float[] own = inOrderOf(layout.signals().get(index), cut(cutter, reading), source);
      values.put(index, reading.kind().isAngle() ? inLearnedTurn(own, index) : own);
    }
    return values;
  }

  /** A source may state another kind of time series than the learned one, such as intervals for a held value. */
  private static Cut cut(SignalCutter cutter, Reading learned) {
    SignalRows rows = cutter.rows();
    boolean edges = rows.values().allMatch(value -> value == 0 || Math.abs(value) == 1) && rows.values().anyMatch(value -> value <= 0);
    SignalKind usual = learned.kind() == SignalKind.INTERVALS && !edges ? SignalKind.HELD : learned.kind();
    SignalKind kind = rows.stated().filter(stated -> rows.form() != Form.LABELS && stated != rows.continuous()).orElse(usual);
    boolean events = learned.kind() == SignalKind.EVENTS;
    boolean otherUnit = learned.kind().isAngle() && rows.continuous().isAngle() && rows.continuous() != learned.kind();
    if (otherUnit || events != (kind == SignalKind.EVENTS) || events && rows.stated().equals(Optional.of(rows.continuous()))) {
      String given = (otherUnit ? rows.continuous() : rows.stated().orElse(kind)).text();
      throw cutter.source().refusal("has " + given + ", but the network has learned " + learned.text());
    }
    Cut cut = cutter.as(kind);
    boolean lacksSizes = rows.form() != Form.NUMBERS && rows.form() != Form.SIZED_BOXES && rows.values().anyMatch(value -> value != 0);
    if (learned.hasSizes() ? lacksSizes : events && cut.reading().hasSizes()) {
      throw cutter.source().refusal(
          learned.hasSizes()
              ? "needs a column of numbers, because the network has learned " + learned.text()
              : "has numbers, but the network has learned events without sizes; give only their times and kinds");
    }
    requireInTrial(cutter, cut);
    return cut;
  }

  /** Times on another clock, or in another unit, would count as no events or intervals. */
  private static void requireInTrial(SignalCutter cutter, Cut cut) {
    SignalKind kind = cut.reading().kind();
    Timing timing = cutter.windows().timing();
    boolean lost = (kind == SignalKind.EVENTS || kind == SignalKind.INTERVALS) && cut.windowsWithValues() == 0
        && cutter.rows().values().anyMatch(value -> value != 0);
    boolean far = kind == SignalKind.EVENTS && Arrays.stream(cutter.rows().tracks().getFirst().timesS())
        .anyMatch(timeS -> Math.abs(timeS - timing.startS()) > Math.max(FAR_S, 2 * timing.lengthS()));
    if (lost || far) {
      throw cutter.source().refusal(
          "has %s %s outside the trial, which goes from %s to %s. %s, or in ms if the name of their column ends with _ms"
              .formatted(
                  kind.word(), lost ? "only" : "far", Track.seconds(timing.startS()), Track.seconds(timing.startS() + timing.lengthS()),
                  cutter.windows().clockRule()));
    }
  }

  /** Channels with names are matched by them, and kinds of events may be missing. Those without names must be all, in their order. */
  private float[] inOrderOf(Signal signal, Cut cut, SignalSource source) {
    List<String> given = cut.signal().channels();
    List<String> wanted = signal.channels();
    float[] values = cut.values().getFirst();
    SignalKind kind = cut.reading().kind();
    boolean eventsOrIntervals = kind == SignalKind.EVENTS || kind == SignalKind.INTERVALS;
    boolean none = eventsOrIntervals && IntStream.range(0, values.length).allMatch(i -> values[i] == 0);
    boolean unnamed = given.size() == wanted.size() && (given.size() == 1 || isNumbered(given) || isNumbered(wanted));
    boolean named = wanted.containsAll(given) && (eventsOrIntervals || given.size() == wanted.size());
    if (!none && !unnamed && !named) {
      throw source.refusal(
          (signal.events() ? "must be a list of events of these kinds: " : "must be a time series with these channels: ")
              + SafeText.list(wanted, SignalReader.MAX_CHANNELS, SafeText::printable));
    }
    float[] ordered = new float[layout.steps() * wanted.size()];
    for (int channel = 0; !none && channel < given.size(); channel++) {
      int column = named ? wanted.indexOf(given.get(channel)) : channel;
      for (int step = 0; step < layout.steps(); step++) {
        ordered[step * wanted.size() + column] = values[step * given.size() + channel];
      }
    }
    return ordered;
  }

  /** A table calls a column 1 by the name _1. */
  private static boolean isNumbered(List<String> channels) {
    return channels.getFirst().matches("_?1");
  }

  /** Moves an angle by one turn if only this brings it among the learned ones. Further turns would hide a wrong unit. */
  private float[] inLearnedTurn(float[] values, int signal) {
    double turn = layout.reading(signal).kind().turn();
    int channels = layout.signals().get(signal).channels().size();
    int width = layout.width();
    for (int channel = 0; channel < channels; channel++) {
      int column = layout.firstColumn(signal) + channel;
      DoubleSummaryStatistics range = learned.stream()
          .flatMapToDouble(trial -> IntStream.range(0, layout.steps()).mapToDouble(step -> trial[step * width + column]))
          .summaryStatistics();
      for (int at = channel; range.getMax() - range.getMin() <= SmoothSeries.MAX_TURNS * turn && at < values.length; at += channels) {
        double turns = Math.rint((values[at] - (range.getMin() + range.getMax()) / 2) / turn);
        if (Math.abs(turns) == 1 && (values[at] < range.getMin() || values[at] > range.getMax())) {
          values[at] -= (float) (turns * turn);
        }
      }
    }
    return values;
  }
}
