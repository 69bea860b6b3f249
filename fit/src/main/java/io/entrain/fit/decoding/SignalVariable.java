package io.entrain.fit.decoding;

import io.entrain.config.ConfigException;
import io.entrain.fit.decoding.DecodedVariable.Kind;
import io.entrain.recordings.SignalKind;
import io.entrain.recordings.SignalLayout;
import io.entrain.recordings.TrialSignals;
import io.entrain.training.readout.ReadoutWeights.Window;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Makes a {@link DecodedVariable} of a signal. It is decoded in regular steps, wherever its windows lie within the trial. The wanted
 * output is the mean of the signal in the step around that time, or the number of its events. An angle has its cosine and its sine.
 *
 * @param signal the index of the signal
 */
record SignalVariable(DecoderChoices choices, TrialSignals signals, int signal) {
  private static final double STEP_S = 0.05;

  private static final List<Period> DEFAULT_WINDOWS = List.of(new Period(-0.2, -0.1), new Period(-0.1, 0));

  DecodedVariable variable() {
    if (choices.kind() != null) {
      throw new ConfigException("`readout_kind`: is only for a column of the trials, but the `readout` is a signal");
    }
    List<Period> lags = choices.windows().isEmpty() ? DEFAULT_WINDOWS : choices.windows();
    Windows.require(lags);
    Period trial = new Period(0, signals.layout().timing().lengthS());
    double[] timesS = IntStream.rangeClosed(0, (int) Period.rounded(trial.toS() / STEP_S)).mapToDouble(step -> step * STEP_S)
        .filter(timeS -> lags.stream().allMatch(lag -> trial.contains(lag.plus(timeS)))).toArray();
    if (timesS.length == 0) {
      throw DecodedVariable.refusal(
          choices.name(),
          "the `readout_windows` of a signal count from the time at which it is decoded, and these never lie within a trial");
    }
    List<List<Window>> windows = IntStream.range(0, timesS.length)
        .mapToObj(time -> IntStream.range(0, lags.size()).mapToObj(i -> Windows.of(time, i, lags.get(i).plus(timesS[time]))).toList())
        .toList();
    List<String> channels = signals.layout().signals().get(signal).channels().stream()
        .flatMap(name -> kind().isAngle() ? Stream.of("cos " + name, "sin " + name) : Stream.of(name)).toList();
    return new DecodedVariable(
        choices.name(), Kind.SIGNAL, channels, lags, Arrays.stream(timesS).map(Windows::milliseconds).toArray(), windows,
        row -> Optional.of(
            Arrays.stream(timesS).mapToObj(timeS -> values(signals.of(row).values(), timeS, channels.size()))
                .toArray(float[][]::new)),
        List.of());
  }

  /** Whether the signal keeps one value throughout each of these trials, as a column of the trials does. */
  boolean isConstantIn(int[] rows) {
    SignalLayout layout = signals.layout();
    int width = layout.width();
    return Arrays.stream(rows).mapToObj(row -> signals.of(row).values()).allMatch(
        trial -> IntStream.range(layout.firstColumn(signal), layout.firstColumn(signal + 1))
            .allMatch(column -> IntStream.range(1, layout.steps()).allMatch(step -> trial[step * width + column] == trial[column])));
  }

  private SignalKind kind() {
    return signals.layout().reading(signal).kind();
  }

  private float[] values(float[] trial, double timeS, int channels) {
    SignalLayout layout = signals.layout();
    SignalKind kind = kind();
    int width = layout.width();
    int firstColumn = layout.firstColumn(signal);
    int first = SignalLayout.step(timeS - STEP_S / 2);
    int end = SignalLayout.step(timeS + STEP_S / 2);
    float[] values = new float[channels];
    for (int channel = 0; channel < channels; channel++) {
      double sum = 0;
      for (int step = first; step < end; step++) {
        double value = trial[step * width + firstColumn + (kind.isAngle() ? channel / 2 : channel)];
        sum += kind.isAngle() ? StrictMath.cos(2 * Math.PI * value / kind.turn() - channel % 2 * Math.PI / 2) : value;
      }
      values[channel] = (float) (kind == SignalKind.EVENTS ? sum : sum / (end - first));
    }
    return values;
  }
}
