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
    if (select(each -> each.signal() == signal && each.kind() != Kind.VALUE).largest(trial, timesS) > MAX_DENSITY) {
      throw new ConfigException(start + "has over three times as many events at once as any trial that the network has learned");
    }
    for (SignalFeatures each : select(some -> some.signal() == signal).features) {
      for (int axis = 0; axis < each.knots().size(); axis++) {
        double lowest = each.knots().get(axis).getFirst();
        double highest = each.knots().get(axis).getLast();
        double excess = MAX_EXCESS * (highest - lowest);
        for (int at = each.columns().get(axis); at < trial.length; at += layout.width()) {
          if (trial[at] < lowest - excess || trial[at] > highest + excess) {
            String problem = "has the value %.4g, but the network has learned values from %.4g to %.4g; is its unit the same?";
            throw new ConfigException(start + String.format(Locale.ROOT, problem, trial[at], lowest, highest));
          }
        }
      }
    }
  }
}
