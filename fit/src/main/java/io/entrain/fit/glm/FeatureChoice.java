package io.entrain.fit.glm;

import io.entrain.config.ConfigException;
import io.entrain.engine.linalg.Quantiles;
import io.entrain.engine.linalg.Vectors;
import io.entrain.files.SafeText;
import io.entrain.recordings.SignalLayout;
import io.entrain.training.experiment.SignalCode;
import io.entrain.training.experiment.SignalFeatures;
import io.entrain.training.experiment.SignalFeatures.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Lists the features that a regression may use. Each comes coarse and fine, so that their penalties choose the resolution.
 *
 * <p>The features are quadratic B-splines. A time series with two channels gets splines of both together, and conditions get their own
 * copies of the smaller sets. A time series also enters with three delays, and with four leads if these add 3 % to what the signals
 * explain.
 */
final class FeatureChoice {
  /** A motor area leads a movement, so a time series is also read ahead. */
  private static final double AHEAD_S = 0.25;
  private static final double[] COPIES_S = {AHEAD_S, 0.1875, 0.125, 0.0625, 0, -0.0625, -0.125, -0.25};

  /** The intervals of the splines of the time. */
  private static final double FINE_BINS = 2;
  private static final int MAX_FINE_INTERVALS = 100;
  private static final int COARSER = 4;

  /** Conditions get their own copies of a set only if these are at most so many features. */
  private static final int MAX_TIME_FEATURES = 400;
  private static final int MAX_SIGNAL_FEATURES = 120;

  /** The numbers of intervals: coarse and fine, for one channel and for a pair. */
  private static final int COARSE = 3;
  private static final int FINE = 24;
  private static final int FINE_PAIR = 8;
  private static final int FINE_HISTORY = 12;

  /** With more channels of time series, each has only coarse features. */
  private static final int MAX_FINE_CHANNELS = 8;

  private static final int KNOT_INTERVALS = 16;

  /** The knots are quantiles of at most so many values. */
  private static final int MAX_VALUES = 100_000;

  private final SignalLayout layout;
  private final List<SignalTrial> trials;
  private final int conditions;
  private final List<SignalFeatures> features = new ArrayList<>();

  private FeatureChoice(SignalLayout layout, List<SignalTrial> trials, int conditions) {
    this.layout = layout;
    this.trials = trials;
    this.conditions = conditions;
  }

  static SignalCode of(SignalLayout layout, List<SignalTrial> trials, int conditions) {
    FeatureChoice choice = new FeatureChoice(layout, trials, conditions);
    choice.addTime();
    for (int signal = 0; signal < layout.signals().size(); signal++) {
      List<Integer> columns = IntStream.range(layout.firstColumn(signal), layout.firstColumn(signal + 1)).boxed().toList();
      boolean events = layout.signals().get(signal).events();
      for (List<Integer> axes : !events && columns.size() == 2 ? List.of(columns) : columns.stream().map(List::of).toList()) {
        if (events) {
          choice.addHistory(signal, axes);
        } else {
          choice.addTuning(signal, axes);
        }
      }
    }
    return new SignalCode(layout, choice.features);
  }

  /** Whether these are the coarse tuning curves for the present value of a time series, which all conditions share. */
  static boolean isCoarseTuning(SignalFeatures features) {
    return features.kind() == Kind.VALUE && features.intervals() == COARSE && features.aheadS() == 0 && features.conditions() == 1;
  }

  static boolean isFineTuning(SignalFeatures features) {
    return features.kind() == Kind.VALUE && features.intervals() > COARSE;
  }

  private void addTime() {
    int fine = Math.min(MAX_FINE_INTERVALS, (int) Math.ceil(layout.timing().rows() / FINE_BINS));
    int affordable = Math.max(1, MAX_TIME_FEATURES / conditions - 2);
    IntStream.of(fine, Math.ceilDiv(fine, COARSER), 1).distinct().forEach(intervals -> features.add(time(intervals, 1)));
    IntStream.of(Math.min(fine, affordable), Math.ceilDiv(Math.min(fine, affordable), COARSER)).distinct().filter(_ -> conditions > 1)
        .forEach(intervals -> features.add(time(intervals, conditions)));
  }

  private static SignalFeatures time(int intervals, int conditions) {
    return new SignalFeatures(Kind.TIME, -1, List.of(), List.of(), intervals, 0, conditions, 1);
  }

  private void addHistory(int signal, List<Integer> column) {
    double[] timesS = Vectors.of(layout.timing().rows(), bin -> (bin + 0.5) * layout.timing().binWidthS());
    for (int intervals : new int[] {COARSE, FINE_HISTORY}) {
      SignalFeatures history = new SignalFeatures(Kind.HISTORY, signal, column, List.of(), intervals, 0, 1, 1);
      addWithConditions(scaledToEvents(history, layout, trials, timesS));
    }
  }

  /** Scales features of events so that they are at most 1 at some times of these trials, and at most 1 after a single event. */
  static SignalFeatures scaledToEvents(SignalFeatures unscaled, SignalLayout layout, List<SignalTrial> trials, double[] timesS) {
    SignalCode alone = new SignalCode(layout, List.of(unscaled));
    double largest = trials.stream().mapToDouble(trial -> alone.largest(trial.signals().values(), timesS)).max().orElseThrow();
    return unscaled.with(0, unscaled.conditions(), 1 / Math.max(layout.reading(unscaled.signal()).eventSize(), largest));
  }

  private void addTuning(int signal, List<Integer> columns) {
    List<List<Double>> knots = columns.stream().map(column -> knots(signal, column)).toList();
    SignalFeatures coarse = new SignalFeatures(Kind.VALUE, signal, columns, knots, COARSE, 0, 1, 1);
    Arrays.stream(COPIES_S).filter(aheadS -> aheadS != 0).forEach(aheadS -> features.add(coarse.with(aheadS, 1, 1)));
    addWithConditions(coarse);
    if (layout.signals().stream().filter(each -> !each.events()).mapToInt(each -> each.channels().size()).sum() <= MAX_FINE_CHANNELS) {
      addWithConditions(new SignalFeatures(Kind.VALUE, signal, columns, knots, columns.size() == 1 ? FINE : FINE_PAIR, 0, 1, 1));
    }
  }

  private void addWithConditions(SignalFeatures shared) {
    features.add(shared);
    if (conditions > 1 && conditions * shared.size() <= MAX_SIGNAL_FEATURES) {
      features.add(shared.with(shared.aheadS(), conditions, shared.scale()));
    }
  }

  /** Halfway between the quantiles of the values and an even division of their range, so that both frequent and rare ones are resolved. */
  private List<Double> knots(int signal, int column) {
    int steps = layout.steps();
    int width = layout.width();
    int count = (int) Math.min(MAX_VALUES, (long) trials.size() * steps);
    Quantiles values = Quantiles.of(Vectors.of(count, i -> {
      long sample = (long) i * trials.size() * steps / count;
      return trials.get((int) (sample / steps)).signals().values()[(int) (sample % steps) * width + column];
    }));
    if (values.at(0) == values.at(1)) {
      throw new ConfigException(
          "the signal %s has a channel that is constant in the training trials; convert the recording without it"
              .formatted(SafeText.printable(layout.signals().get(signal).name())));
    }
    double trimmed = values.at(0.001) < values.at(0.999) ? 0.001 : 0;
    double lowest = values.at(trimmed);
    double highest = values.at(1 - trimmed);
    return IntStream.rangeClosed(0, KNOT_INTERVALS).mapToDouble(knot -> (double) knot / KNOT_INTERVALS)
        .mapToObj(share -> (Math.clamp(values.at(share), lowest, highest) + lowest + share * (highest - lowest)) / 2).toList();
  }
}
