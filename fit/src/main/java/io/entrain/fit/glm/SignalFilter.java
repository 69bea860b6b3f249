package io.entrain.fit.glm;

import io.entrain.engine.linalg.Vectors;
import io.entrain.recordings.SignalLayout;
import io.entrain.training.experiment.Lags;
import io.entrain.training.experiment.SignalCode;
import io.entrain.training.experiment.SignalFeatures;
import io.entrain.training.experiment.SignalFeatures.Kind;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * How the units follow one channel of a signal over time, in the mean of all conditions, as far as the training trials show it.
 *
 * @param lagsMs the times after the signal, ascending; below 0, the units lead it
 * @param weights {@code [unit][lag]}: the change of the natural logarithm of the rate after one event, or after a time series was higher by
 *     one standard deviation for one step. This is the linear part of the tuning. It is 0 where no response stands out of the noise.
 */
public record SignalFilter(String signal, String channel, boolean events, double[] lagsMs, double[][] weights) {
  private static final int LAGS = 2 * SignalLayout.MARGIN + 1;

  /** The filters of all channels that a GLM reads. {@code units}: the number of those in all sessions. */
  static List<SignalFilter> all(Glm glm, int units) {
    return glm.code.features().stream().map(SignalFeatures::signal).filter(signal -> signal >= 0).distinct()
        .flatMap(signal -> ofSignal(glm, signal, units)).toList();
  }

  /** Channels that share their tuning curves are regressed together. */
  private static Stream<SignalFilter> ofSignal(Glm glm, int signal, int units) {
    SignalLayout layout = glm.code.layout();
    FilterChoice choice = new FilterChoice(glm);
    int spacing = choice.spacing(signal);
    // The sum of overlapping cosines falls towards the last one, which would turn a plateau into a peak.
    int reach = spacing == 1 ? SignalLayout.MARGIN : (Math.ceilDiv(SignalLayout.MARGIN, spacing) + 1) * spacing;
    Lags lags = new Lags(-reach, reach, spacing);
    return glm.code.select(each -> each.signal() == signal && each.filter().isEmpty()).features().stream().map(SignalFeatures::columns)
        .distinct().flatMap(columns -> {
          SignalCode cosines = new SignalCode(layout, columns.stream().map(column -> {
            double size = layout.signals().get(signal).events() ? layout.reading(signal).eventSize() : choice.deviation(column);
            return new SignalFeatures(Kind.FILTER, signal, List.of(column), List.of(), 0, 0, 1, size > 0 ? 1 / size : 1, lags);
          }).toList());
          double[][] weights = new double[units][cosines.size()];
          for (int session = 0; session < glm.sessions.size(); session++) {
            int[] neurons = glm.sessions.get(session).neurons;
            List<double[]> own = new FilterRegression(glm, session, cosines).weights();
            IntStream.range(0, neurons.length).forEach(unit -> weights[neurons[unit]] = own.get(unit));
          }
          return cosines.features().stream().map(channel -> of(cosines, channel, weights));
        });
  }

  /** The response to a pulse in one channel. It lies in the first step of the window, so that the margins hold all lags. */
  private static SignalFilter of(SignalCode cosines, SignalFeatures channel, double[][] weights) {
    SignalLayout layout = cosines.layout();
    int column = channel.columns().getFirst();
    float[] pulse = new float[layout.steps() * layout.width()];
    pulse[SignalLayout.MARGIN * layout.width() + column] = (float) (1 / channel.scale());
    double[][] byLag = cosines.encode(pulse, 0, Vectors.of(LAGS, SignalLayout::timeS));
    SignalLayout.Signal signal = layout.signals().get(channel.signal());
    return new SignalFilter(
        signal.name(), signal.channels().get(column - layout.firstColumn(channel.signal())), signal.events(),
        Vectors.of(LAGS, lag -> (lag - SignalLayout.MARGIN) * (1000 * SignalLayout.STEP_S)),
        Arrays.stream(weights).map(own -> Vectors.dots(byLag, LAGS, own)).toArray(double[][]::new));
  }
}
