package io.entrain.fit.glm;

import io.entrain.engine.linalg.Vectors;
import io.entrain.recordings.SignalLayout;
import io.entrain.recordings.TrialSignals;
import io.entrain.training.experiment.SignalCode;
import io.entrain.training.experiment.SignalFeatures;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * How the units of a GLM follow one channel of a signal over time, in the mean of all conditions.
 *
 * @param lagsMs the times after the signal, ascending; below 0, the units lead it
 * @param weights {@code [unit][lag]}: the change of the natural logarithm of the rate after one event, or after a time series was higher by
 *     one standard deviation for one step. This is the linear part of the tuning, while other channels are at their means.
 */
public record SignalFilter(String signal, String channel, boolean events, double[] lagsMs, double[][] weights) {
  /** The values of a time series are represented by the means of so many groups of equal size. */
  private static final int LEVELS = 16;

  private static final int MAX_TRIALS = 200;

  /** A value of the channel in a single step, and the factor of its response in the filter. */
  private record Pulse(double value, double factor) {}

  /** The filters of all channels. {@code drives}: gives the change of each log rate, {@code [row][unit]}, for rows of features. */
  static List<SignalFilter> all(SignalCode code, List<SignalTrial> trials, UnaryOperator<double[][]> drives) {
    SignalLayout layout = code.layout();
    List<SignalTrial> some = Arrays.stream(Vectors.evenlySpaced(trials.size(), MAX_TRIALS)).mapToObj(trials::get).toList();
    TrialSignals.Trial rest = new TrialSignals.Trial(new float[layout.steps() * layout.width()]);
    List<List<Pulse>> pulses = new ArrayList<>();
    for (int signal = 0; signal < layout.signals().size(); signal++) {
      for (int column = layout.firstColumn(signal); column < layout.firstColumn(signal + 1); column++) {
        pulses.add(
            layout.signals().get(signal).events()
                ? List.of(new Pulse(layout.reading(signal).eventSize(), 1))
                : levels(some, layout, column, rest));
      }
    }
    double[] lagsMs = Vectors.of(2 * SignalLayout.MARGIN + 1, lag -> (lag - SignalLayout.MARGIN) * (1000 * SignalLayout.STEP_S));
    List<SignalFilter> filters = new ArrayList<>();
    for (SignalLayout.Signal signal : layout.signals()) {
      for (String channel : signal.channels()) {
        double[][] byLag = drives.apply(response(code, rest, filters.size(), pulses.get(filters.size()), lagsMs.length));
        double[][] weights = IntStream.range(0, byLag[0].length).mapToObj(unit -> Vectors.of(byLag.length, lag -> byLag[lag][unit]))
            .toArray(double[][]::new);
        filters.add(new SignalFilter(signal.name(), channel, signal.events(), lagsMs, weights));
      }
    }
    return filters;
  }

  /** The pulses whose sum is a regression on the standardised values of a time series. Its mean is written into {@code rest}. */
  private static List<Pulse> levels(List<SignalTrial> trials, SignalLayout layout, int column, TrialSignals.Trial rest) {
    double[] values = trials.stream().flatMapToDouble(trial -> Arrays.stream(trial.course(layout, column))).sorted().toArray();
    double[] levels = Vectors.of(
        LEVELS, level -> Vectors.mean(Arrays.copyOfRange(values, level * values.length / LEVELS, (level + 1) * values.length / LEVELS)));
    double mean = Vectors.mean(levels);
    IntStream.range(0, layout.steps()).forEach(step -> rest.values()[step * layout.width() + column] = (float) mean);
    double scatter = Vectors.scatter(levels);
    double scale = scatter > 0 ? Math.sqrt(Vectors.variance(values)) / scatter : 0;
    return Arrays.stream(levels).mapToObj(level -> new Pulse(level, (level - mean) * scale)).toList();
  }

  /** The change of the features at each lag. The pulses lie in the first step of the window, so that the margins hold all lags. */
  private static double[][] response(SignalCode code, TrialSignals.Trial rest, int column, List<Pulse> pulses, int lags) {
    double[] timesS = Vectors.of(lags, SignalLayout::timeS);
    int conditions = code.features().stream().filter(each -> each.columns().contains(column)).mapToInt(SignalFeatures::conditions).max()
        .orElse(1);
    double[][] response = new double[lags][code.size()];
    for (int condition = 0; condition < conditions; condition++) {
      double[][] atRest = code.encode(rest.values(), condition, timesS);
      for (Pulse pulse : pulses) {
        float[] trial = rest.values().clone();
        trial[SignalLayout.MARGIN * code.layout().width() + column] = (float) pulse.value;
        double[][] rows = code.encode(trial, condition, timesS);
        for (int lag = 0; lag < lags; lag++) {
          Vectors.addScaled(response[lag], Vectors.difference(rows[lag], atRest[lag]), pulse.factor / conditions);
        }
      }
    }
    return response;
  }
}
