package io.entrain.perturbation;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.perturbation.TimeBins.Period;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;

/** Computes effects from spikes that are given: four bins of 100 ms, of which the second has the perturbation. */
class EffectTest {
  private static final TimeBins BINS = new TimeBins(1, new int[] {0, 100, 200, 300, 400}, 1, 2);
  private static final int[] BOTH = {0, 1};

  /** A trial in which two neurons fire this many spikes in each bin, except that in the second one, neuron 0 fires {@code second}. */
  private static TrialResponse trial(int spikes, int second) {
    short[][] counts = new short[BINS.count()][2];
    Arrays.stream(counts).forEach(bin -> Arrays.fill(bin, (short) spikes));
    counts[1][0] = (short) second;
    double[] correlations = {spikes / 10.0, spikes / 10.0};
    return new TrialResponse(counts, Map.of(Period.BEFORE, correlations, Period.DURING, correlations, Period.AFTER, correlations));
  }

  private static Effect effect(List<TrialResponse> alone, List<TrialResponse> changed) {
    return Effect.ofTasks(List.of(new TrialPairs(BINS, alone, changed, false)), BOTH).getFirst();
  }

  @Test
  void shouldHaveTheStandardErrorOfTheDifferences() {
    Effect effect = effect(List.of(trial(5, 5), trial(6, 6), trial(5, 5)), List.of(trial(5, 2), trial(6, 2), trial(5, 3)));
    Estimate change = effect.in(Period.DURING).changeHz();
    // Differences of neuron 0 are -3, -4 and -2 spikes in 0.1 s; the other neuron does not change.
    assertThat(change.mean()).isCloseTo(-15, Offset.offset(1e-9));
    assertThat(change.error()).isCloseTo(5 / Math.sqrt(3), Offset.offset(1e-9));
    assertThat(effect.in(Period.BEFORE).changeHz()).isEqualTo(new Estimate(0, 0));
  }

  @Test
  void shouldCountNeuronsBeyondThreeStandardErrors() {
    List<TrialResponse> alone = List.of(trial(5, 5), trial(5, 5), trial(5, 5));
    assertThat(effect(alone, List.of(trial(5, 1), trial(5, 1), trial(5, 2))).beyond()).containsExactly(0, 0.5, 0, 0);
    assertThat(effect(alone, List.of(trial(5, 1), trial(5, 9), trial(5, 2))).beyond()).containsExactly(0, 0, 0, 0);
  }

  @Test
  void shouldKeepPairsWithAPopulationEventApart() {
    List<TrialResponse> alone = List.of(trial(5, 5), trial(5, 5), trial(5, 5));
    Effect effect = effect(alone, List.of(trial(5, 4), trial(15, 15), trial(5, 4)));
    assertThat(effect.pairs()).isEqualTo(2);
    assertThat(effect.events()).isEqualTo(1);
    assertThat(effect.eventChangeHz().mean()).isCloseTo(100, Offset.offset(1e-9));
    assertThat(effect.in(Period.DURING).changeHz().mean()).isCloseTo(-5, Offset.offset(1e-9));
  }

  @Test
  void shouldIncludeTrialsWithManySpikesIfTrialCurrentsCauseThem() {
    List<TrialResponse> trials = List.of(trial(5, 5), trial(15, 15), trial(5, 5));
    assertThat(new TrialPairs(BINS, trials, trials, true).count()).isEqualTo(3);
  }

  @Test
  void shouldExpectNoSquaredChangeFromNoise() {
    // All pairs of differences 1 and -1: on average, the square of the mean equals that of its standard error.
    double sum = 0;
    for (int first : new int[] {4, 6}) {
      for (int second : new int[] {4, 6}) {
        sum += effect(List.of(trial(5, 5), trial(5, 5)), List.of(trial(5, first), trial(5, second))).squaresHz2().get(1).mean();
      }
    }
    assertThat(sum).isCloseTo(0, Offset.offset(1e-9));
  }

  /** Bins of 50 ms; the perturbation ends after 200 ms. */
  private static double halfTime(TimeBins bins, double decayMs, double error) {
    List<Estimate> squares = Arrays.stream(bins.centresMs())
        .mapToObj(time -> new Estimate(Math.exp(-2 * Math.max(0, time - 200) / decayMs), error)).toList();
    TaskPosition none = new TaskPosition(-1, new double[0], List.of(), Map.of(), Double.NaN, Double.NaN);
    return new Effect(2, 9, 0, new Estimate(0, 0), Map.of(), new double[0], squares, none).halfTimeMs(bins);
  }

  @Test
  void shouldFindTheTimeUntilHalfOfAnExponentialDecay() {
    TimeBins bins = new TimeBins(1, IntStream.rangeClosed(0, 20).map(edge -> 50 * edge).toArray(), 2, 4);
    assertThat(halfTime(bins, 150, 0.1)).isCloseTo(150 * Math.log(2), Offset.offset(3.0));
    assertThat(halfTime(bins, 5000, 0.1)).isInfinite();
  }

  @Test
  void shouldHaveNoHalfTimeWithoutAnEffect() {
    assertThat(halfTime(new TimeBins(1, new int[] {0, 100, 200, 300, 400}, 1, 2), 150, 0.5)).isNaN();
  }
}
