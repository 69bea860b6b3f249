package io.entrain.fit.glm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.entrain.comparison.SpikeTrains;
import io.entrain.engine.linalg.Vectors;
import io.entrain.recordings.ConvertedRecording.Timing;
import io.entrain.recordings.SignalLayout;
import io.entrain.recordings.TrialSignals;
import io.entrain.training.experiment.Lags;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two units at about 30 Hz follow a signal with opposite signs, in consecutive trials of 1 s with bins of 20 ms. */
class FilterChoiceIT {
  private static final int TRIALS = 60;
  private static final int HELD_OUT = 15;
  private static final int STEPS = 200;
  private static final int STEPS_IN_BIN = 4;
  private static final int LENGTH = (TRIALS + 2) * STEPS;
  private static final double MEAN_HZ = 30;

  private final SplittableRandom random = new SplittableRandom(1);

  /** Trials take the conditions in turn. */
  private int conditions = 1;

  /** A fitted model, and its share of the log-likelihood that the true rates gain over the mean ones in held-out trials. */
  private record Fit(SignalModel model, double share) {
    double weight(int unit, int lag) {
      return model.filters().getFirst().weights()[unit][SignalLayout.MARGIN + lag];
    }

    /** The lag of the largest weight in the direction of the unit's sign. */
    int peak(int unit) {
      return lags().boxed().max(Comparator.comparingDouble(lag -> (1 - 2 * unit) * weight(unit, lag))).orElseThrow();
    }

    /** The largest size of a weight at some lags, as a share of that at the peak. */
    double largest(int unit, IntPredicate chosen) {
      return lags().filter(chosen).mapToDouble(lag -> Math.abs(weight(unit, lag) / weight(unit, peak(unit)))).max().orElseThrow();
    }

    List<Lags> inputLags() {
      return model.copies().features().stream().flatMap(each -> each.filter().stream()).toList();
    }
  }

  private static IntStream lags() {
    return IntStream.rangeClosed(-SignalLayout.MARGIN, SignalLayout.MARGIN);
  }

  /** Noise with a standard deviation of about 1, which changes within some hundred ms. */
  private double[] slow() {
    double[] flicker = flicker();
    double[] once = Vectors.of(LENGTH, step -> mean(flicker, step, 0, 40));
    return Vectors.of(LENGTH, step -> 5.5 * mean(once, step, 0, 40));
  }

  /** Frames of 10 ms that are -1 or 1. */
  private double[] flicker() {
    double[] frames = Vectors.of(LENGTH / 2, _ -> random.nextBoolean() ? 1 : -1);
    return Vectors.of(LENGTH, step -> frames[step / 2]);
  }

  /** The mean of a signal at some consecutive lags before a step. */
  private static double mean(double[] signal, int step, int firstLag, int lags) {
    return Vectors.mean(Vectors.of(lags, lag -> signal[Math.floorMod(step - firstLag - lag, signal.length)]));
  }

  /** {@code drive}: the change of the log rate of the first unit in a step of the signal. */
  private Fit fit(double[] signal, boolean events, IntToDoubleFunction drive) {
    return fit(signal, events, drive, step -> -drive.applyAsDouble(step));
  }

  private Fit fit(double[] signal, boolean events, IntToDoubleFunction drive, IntToDoubleFunction second) {
    SignalLayout layout = new SignalLayout(List.of(new SignalLayout.Signal("signal", events, List.of("x"))), new Timing(0, 0.02, 50));
    double[][] ratesHz = IntStream.range(0, LENGTH)
        .mapToObj(step -> new double[] {MEAN_HZ * Math.exp(drive.applyAsDouble(step)), MEAN_HZ * Math.exp(second.applyAsDouble(step))})
        .toArray(double[][]::new);
    List<SignalTrial> trials = IntStream.range(0, TRIALS).mapToObj(row -> trial(row, layout, signal, ratesHz)).toList();
    List<SignalTrial> training = trials.subList(HELD_OUT, TRIALS);
    Glm unfiltered = new Glm(FeatureChoice.of(layout, training, conditions), List.of(training), List.of(new int[] {0, 1}));
    SignalModel model = new SignalModel(FilterChoice.addFilters(unfiltered), 2);
    double ofModel = 0;
    double ofTruth = 0;
    for (SignalTrial trial : trials.subList(0, HELD_OUT)) {
      double[][] predictedHz = model.ratesHz(trial, trial.task());
      double[] counts = trial.counts(layout.timing(), 0, 2, 2);
      for (int i = 0; i < counts.length; i++) {
        int first = (trial.row() + 1) * STEPS + i / 2 * STEPS_IN_BIN;
        double meanHz = model.meanRatesHz()[i % 2];
        ofModel += nats(counts[i], predictedHz[i / 2][i % 2], meanHz);
        ofTruth += nats(counts[i], Vectors.meanRow(Arrays.copyOfRange(ratesHz, first, first + STEPS_IN_BIN))[i % 2], meanHz);
      }
    }
    return new Fit(model, ofModel / ofTruth);
  }

  private static double nats(double count, double rateHz, double meanHz) {
    return count * Math.log(rateHz / meanHz) - (rateHz - meanHz) * STEPS_IN_BIN * SignalLayout.STEP_S;
  }

  private SignalTrial trial(int row, SignalLayout layout, double[] signal, double[][] ratesHz) {
    int first = (row + 1) * STEPS;
    float[] values = new float[layout.steps()];
    IntStream.range(0, values.length).forEach(step -> values[step] = (float) signal[first + step - SignalLayout.MARGIN]);
    int[] fired = IntStream.range(0, 2000).filter(i -> 1000 * random.nextDouble() < ratesHz[first + i / 10][i % 2]).toArray();
    double[] timesMs = Arrays.stream(fired).map(i -> i / 2).mapToDouble(ms -> ms + 0.5).toArray();
    SpikeTrains.Trial spikes = new SpikeTrains.Trial(row % conditions, 0, timesMs, Arrays.stream(fired).map(i -> i % 2).toArray());
    return new SignalTrial(row, new TrialSignals.Trial(values), spikes.startingAt(row));
  }

  /** The latencies of 60 and 125 ms are those of delayed copies, which hide them from the residuals. */
  @ParameterizedTest
  @ValueSource(ints = {10, 30, 60, 125, 180, 240, 285})
  void shouldFindAResponseAtAnyLatencyWithoutReadingAhead(int latencyMs) {
    double[] flicker = flicker();
    Fit fit = fit(flicker, false, step -> 1.5 * mean(flicker, step, latencyMs / 5 - 2, 4));
    assertThat(fit.share).isGreaterThan(0.88);
    assertThat(fit.model.signalsAhead()).isEmpty();
  }

  @Test
  void shouldReadASignalAheadIfTheUnitsLeadIt() {
    double[] flicker = flicker();
    Fit fit = fit(flicker, false, step -> 1.5 * mean(flicker, step, -20, 4));
    assertThat(fit.share).isGreaterThan(0.88);
    assertThat(fit.model.signalsAhead()).containsExactly("signal");
  }

  @ParameterizedTest
  @ValueSource(ints = {80, 180})
  void shouldFindHowFarTheUnitsLeadASmoothSignal(int leadMs) {
    double[] slow = slow();
    SignalModel model = fit(slow, false, step -> slow[Math.min(LENGTH - 1, step + leadMs / 5)]).model;
    assertThat(model.leadMs(0)).isBetween(leadMs - 20, leadMs + 20);
    assertThat(model.presentValues(0.05).aheadS(0)).isEqualTo(model.leadMs(0) / 1000.0 + 0.05);
  }

  @Test
  void shouldGiveTheLobesOfABiphasicFilterInLogRatePerStandardDeviation() {
    double[] flicker = flicker();
    Fit fit = fit(flicker, false, step -> 1.2 * mean(flicker, step, 6, 4) - 0.8 * mean(flicker, step, 14, 4));
    assertThat(Vectors.sum(Vectors.of(8, lag -> fit.weight(0, 4 + lag)))).isCloseTo(1.2, within(0.2));
    assertThat(Vectors.sum(Vectors.of(8, lag -> fit.weight(1, 12 + lag)))).isCloseTo(0.8, within(0.2));
    assertThat(fit.weight(0, -10)).isZero();
    assertThat(fit.model.filters().getFirst().lagsMs()[SignalLayout.MARGIN + 6]).isEqualTo(30);
  }

  @Test
  void shouldFindAResponseToBothSignsOfASignal() {
    double[] noise = Vectors.of(LENGTH, _ -> random.nextDouble(-1, 1));
    double[] squares = Vectors.of(LENGTH, step -> noise[step] * noise[step]);
    assertThat(fit(noise, false, step -> 5 * (mean(squares, step, 6, 4) - 1.0 / 3)).share).isGreaterThan(0.8);
  }

  @Test
  void shouldFindAFastResponseToASignalThatDrifts() {
    double[] changes = flicker();
    double[] drift = new double[LENGTH];
    IntStream.range(1, LENGTH).forEach(step -> drift[step] = 0.99 * drift[step - 1] + changes[step]);
    assertThat(fit(drift, false, step -> 0.3 * (mean(drift, step, 6, 1) - mean(drift, step, 10, 1))).share).isGreaterThan(0.8);
  }

  @Test
  void shouldResolveABriefResponseLongAfterAnEvent() {
    double[] clicks = Vectors.of(LENGTH, _ -> random.nextDouble() < 0.05 ? 1 : 0);
    Fit fit = fit(clicks, true, step -> 3 * mean(clicks, step, 30, 2));
    assertThat(fit.share).isGreaterThan(0.8);
    assertThat(fit.weight(0, 30) + fit.weight(0, 31)).isGreaterThan(2);
  }

  @Test
  void shouldSpaceTheCosinesOfASmoothSignalMoreWidely() {
    double[] flicker = flicker();
    double[] once = Vectors.of(LENGTH, step -> mean(flicker, step, 0, 12));
    double[] smooth = Vectors.of(LENGTH, step -> mean(once, step, 0, 12));
    Fit fit = fit(smooth, false, step -> 2.5 * mean(smooth, step, 37, 1));
    assertThat(fit.share).isGreaterThan(0.88);
    assertThat(fit.inputLags()).isNotEmpty().allMatch(lags -> lags.spacing() > 1);
  }

  @Test
  void shouldShowNoPeakAtTheLagOfAnotherUnit() {
    double[] flicker = flicker();
    Fit fit = fit(flicker, false, step -> 1.2 * mean(flicker, step, -1, 4), step -> -1.2 * mean(flicker, step, 30, 4));
    assertThat(fit.largest(0, lag -> Math.abs(lag) > 8)).isLessThan(0.05);
    assertThat(fit.largest(1, lag -> Math.abs(lag - 31) > 8)).isLessThan(0.05);
  }

  @Test
  void shouldShowNothingForAUnitThatIgnoresEventsButChangesSlowly() {
    double[] clicks = Vectors.of(LENGTH, _ -> random.nextDouble() < 0.015 ? 1 : 0);
    double[] slow = slow();
    Fit fit = fit(clicks, true, step -> 8 * mean(clicks, step, 40, 5), step -> 0.5 * slow[step]);
    assertThat(fit.peak(0)).isBetween(40, 44);
    assertThat(lags().mapToDouble(lag -> fit.weight(1, lag))).containsOnly(0.0);
  }

  @ParameterizedTest
  @ValueSource(ints = {-18, 6, 34})
  void shouldShowOnePeakAtTheLatencyOfASlowSignal(int latency) {
    double[] slow = slow();
    Fit fit = fit(slow, false, step -> 0.7 * mean(slow, step, latency, 1));
    for (int unit : new int[] {0, 1}) {
      int peak = fit.peak(unit);
      assertThat(peak).isCloseTo(latency, within(4));
      assertThat(lags().skip(1)).allMatch(
          lag -> (lag <= peak ? 1 : -1) * (Math.abs(fit.weight(unit, lag)) - Math.abs(fit.weight(unit, lag - 1))) >= 0);
      assertThat(Math.abs(lags().mapToDouble(lag -> fit.weight(unit, lag)).sum())).isCloseTo(0.75, within(0.2));
    }
  }

  @Test
  void shouldShowNothingForASilentUnit() {
    double[] flicker = flicker();
    Fit fit = fit(flicker, false, step -> 1.2 * mean(flicker, step, 6, 4), _ -> -30);
    assertThat(lags().mapToDouble(lag -> fit.weight(1, lag))).containsOnly(0.0);
  }

  @Test
  void shouldShowNoLeadForUnitsThatCountEventsWhoseRateDiffersBetweenTrials() {
    double[] clicks = Vectors.of(LENGTH, step -> random.nextDouble() < (step / STEPS % 4 < 2 ? 0.02 : 0.12) ? 1 : 0);
    Fit fit = fit(clicks, true, step -> 0.12 * 120 * (mean(clicks, step, 1, 120) - 0.07));
    assertThat(fit.weight(0, 40)).isCloseTo(0.12, within(0.04));
    assertThat(fit.largest(0, lag -> lag < -20)).isLessThan(0.15);
  }

  @Test
  void shouldShowBothLobesOfAResponseToTheChangesOfASlowSignal() {
    double[] slow = slow();
    Fit fit = fit(slow, false, step -> mean(slow, step, 10, 1) - mean(slow, step, 30, 1));
    assertThat(fit.weight(0, 5)).isPositive();
    assertThat(fit.weight(0, 35)).isCloseTo(-fit.weight(0, 5), withinPercentage(40));
  }

  @Test
  void shouldFindAResponseWhoseSignDependsOnTheCondition() {
    conditions = 2;
    double[] flicker = flicker();
    assertThat(fit(flicker, false, step -> (step / STEPS % 2 == 0 ? 1.5 : -1.5) * mean(flicker, step, 16, 4)).share).isGreaterThan(0.8);
  }

  @Test
  void shouldGiveConditionsNoFiltersOfTheirOwnIfTheyRespondAlike() {
    conditions = 2;
    double[] flicker = flicker();
    assertThat(fit(flicker, false, step -> 1.5 * mean(flicker, step, 16, 4)).inputLags()).hasSize(1);
  }

  @Test
  void shouldGiveNoFilterToASignalThatTheUnitsIgnore() {
    double[] other = flicker();
    assertThat(fit(flicker(), false, step -> 8 * mean(other, step, 0, 200)).inputLags()).isEmpty();
  }
}
