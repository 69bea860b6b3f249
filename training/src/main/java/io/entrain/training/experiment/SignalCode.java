package io.entrain.training.experiment;

import io.entrain.config.ConfigException;
import io.entrain.files.SafeText;
import io.entrain.recordings.SignalLayout;
import io.entrain.training.experiment.SignalFeatures.Kind;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Turns the signals of a trial into a row of features for each time. */
public record SignalCode(SignalLayout layout, List<SignalFeatures> features) {
  /** The tuning curves end with the values of the training trials. New ones may lie outside by this share of their range. */
  private static final double MAX_EXCESS = 0.5;

  /** New events may come this many times as often as in any training trial. */
  private static final double MAX_DENSITY = 3;

  public int size() {
    return features.stream().mapToInt(SignalFeatures::size).sum();
  }

  /** Whether a signal has a temporal filter. */
  public boolean hasFilters() {
    return features.stream().anyMatch(each -> each.filter().isPresent());
  }

  /** How far a signal is read ahead. */
  public double aheadS(int signal) {
    return features.stream().filter(each -> each.signal() == signal)
        .mapToDouble(each -> each.filter().map(lags -> -lags.first() * SignalLayout.STEP_S).orElse(each.aheadS())).reduce(0, Math::max);
  }

  public SignalCode select(Predicate<SignalFeatures> chosen) {
    return new SignalCode(layout, features.stream().filter(chosen).toList());
  }

  public SignalCode plus(List<SignalFeatures> more) {
    return new SignalCode(layout, Stream.concat(features.stream(), more.stream()).toList());
  }

  /** The features at ascending times after the beginning of the window, {@code [time][feature]}. */
  public double[][] encode(float[] trial, int condition, double[] timesS) {
    double[][] rows = new double[timesS.length][size()];
    int first = 0;
    for (SignalFeatures each : features) {
      each.addTo(rows, first, timesS, layout, trial, condition);
      first += each.size();
    }
    return rows;
  }

  /** The largest value of any feature in a trial. */
  public double largest(float[] trial, double[] timesS) {
    return Arrays.stream(encode(trial, 0, timesS)).flatMapToDouble(Arrays::stream).max().orElse(0);
  }

  /** Refuses new values of a signal that the input neurons cannot tell from other ones, as happens if they have another unit. */
  void requireKnown(int signal, float[] trial) {
    String start = "`signals` " + SafeText.printable(layout.signals().get(signal).name()) + ": ";
    double[] timesS = IntStream.range(SignalLayout.MARGIN, layout.steps() - SignalLayout.MARGIN).mapToDouble(SignalLayout::timeS).toArray();
    SignalCode events = select(each -> each.signal() == signal && each.kind() != Kind.VALUE && each.kind() != Kind.RECTIFIED);
    if (events.largest(trial, timesS) > MAX_DENSITY) {
      throw new ConfigException(start + "has over three times as many events at once as any trial that the network has learned");
    }
    requireKnownValues(start, signal, trial);
  }

  /** The part of {@link #requireKnown} for time series. {@code start}: that of the message. {@code trial}: any number of steps. */
  void requireKnownValues(String start, int signal, float[] trial) {
    int width = layout.width();
    for (SignalFeatures each : select(some -> some.signal() == signal).features) {
      boolean rectified = each.kind() == Kind.RECTIFIED; // no neuron stands for a sign that the training trials lack
      for (int axis = 0; axis < each.knots().size(); axis++) {
        double lowest = each.knots().get(axis).getFirst();
        double highest = each.knots().get(axis).getLast();
        double excess = MAX_EXCESS * (highest - lowest);
        double min = rectified && lowest == 0 ? 0 : lowest - excess;
        double max = rectified && highest == 0 ? 0 : highest + excess;
        for (int at = each.columns().get(axis); at < trial.length; at += width) {
          if (trial[at] < min || trial[at] > max) {
            String name = layout.signals().get(signal).channels().get(at % width - layout.firstColumn(signal));
            String channel = rectified ? "channel " + SafeText.printable(name) + ": " : "";
            String problem = "has the value %.4g, but the network has learned values from %.4g to %.4g; is its unit the same?";
            throw new ConfigException(start + channel + String.format(Locale.ROOT, problem, trial[at], lowest, highest));
          }
        }
      }
    }
  }
}
