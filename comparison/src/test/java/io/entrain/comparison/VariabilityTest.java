package io.entrain.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.comparison.SpikeTrains.Trial;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The neurons fire Poisson spikes, ten in a trial on average. A gain that they share has opposite signs in even and odd neurons. */
class VariabilityTest {
  private static final int NEURONS = 41;
  private static final double PERIOD_MS = 400;

  /** With this change of the mean count, the Fano factor is 1.9, and the noise correlations are 9 / 19 or its negative. */
  private static final double SHARED = 3;

  /** The two tasks differ in their rates, which must not count as variability. */
  private static SpikeTrains trials(long seed, double shared) {
    SplittableRandom random = new SplittableRandom(seed);
    return new SpikeTrains(NEURONS, PERIOD_MS, PERIOD_MS, IntStream.range(0, 1500).mapToObj(trial -> {
      double change = random.nextBoolean() ? shared : -shared;
      double[] counts = new double[NEURONS];
      Arrays.setAll(counts, neuron -> poisson(random, 6 + trial % 2 * 8 + (neuron % 2 == 0 ? change : -change)));
      return new Trial(
          trial % 2, trial % 3, Arrays.stream(counts).map(_ -> PERIOD_MS / 2).toArray(), IntStream.range(0, NEURONS).toArray(), counts);
    }).toList());
  }

  private static long poisson(SplittableRandom random, double mean) {
    return DoubleStream.iterate(random.nextExponential(), sum -> sum < mean, sum -> sum + random.nextExponential()).count();
  }

  @Test
  void shouldRecoverAKnownSharedVarianceAndShowThatIndependentNeuronsMissIt() {
    Variability measured = Variability.of(trials(1, 0), trials(2, SHARED), 1).orElseThrow();
    // The first component has 40 times the correlation in excess, and each of the next four lacks it once.
    assertThat(measured.heldOut().sharedVariance()).isCloseTo(36 * 9 / 19.0 / NEURONS, within(0.02));
    assertThat(measured.heldOut().fanoFactor()).isCloseTo(1.9, within(0.08));
    assertThat(measured.training().noiseCorrelationMatch()).isGreaterThan(0.95);
    assertThat(measured.network().sharedVariance()).isCloseTo(0, within(0.01));
    assertThat(measured.network().fanoFactor()).isCloseTo(1, within(0.03));
    assertThat(measured.network().noiseCorrelationMatch()).isCloseTo(0, within(0.1));
  }

  @Test
  void shouldShowAMatchIfTheNetworkSharesTheSameGain() {
    Variability measured = Variability.of(trials(1, SHARED), trials(2, SHARED), 1).orElseThrow();
    assertThat(measured.network().noiseCorrelationMatch()).isGreaterThan(0.95);
    assertThat(measured.network().sharedVariance()).isCloseTo(measured.heldOut().sharedVariance(), within(0.02));
  }

  @Test
  void shouldFindNoSharedVarianceWhereThereIsNone() {
    assertThat(Variability.of(trials(1, 0), trials(2, 0), 1).orElseThrow().heldOut().sharedVariance()).isCloseTo(0, within(0.01));
    assertThat(Variability.of(trials(1, 0), trials(2, 0), 0)).isEmpty();
  }

  @Test
  void shouldCountASessionWithASingleNeuronForTheFanoFactorOnly() {
    Variability large = Variability.of(trials(1, 0), trials(2, 0), 1).orElseThrow();
    Variability single = Variability.of(trials(1, 0).everyNth(NEURONS), trials(2, SHARED).everyNth(NEURONS), 1).orElseThrow();
    Variability pooled = Variability.mean(List.of(large, single)).orElseThrow();

    assertThat(single.heldOut().fanoFactor()).isCloseTo(1.9, within(0.3));
    assertThat(pooled.neurons()).isEqualTo(NEURONS + 1);
    assertThat(pooled.heldOut().sharedVariance()).isCloseTo(large.heldOut().sharedVariance(), within(1e-12));
  }

  @Test
  void shouldLeaveOutTheTrialsInWhichANeuronWasNotObserved() {
    double[] withoutFirst = IntStream.range(0, 2 * NEURONS).mapToDouble(i -> i > 1 ? i % 2 * PERIOD_MS : 0).toArray();
    List<Trial> gaps = trials(1, 0).trials().stream().map(trial -> trial.fold() == 0 ? trial.observedOnly(withoutFirst) : trial).toList();

    CountResiduals counts = CountResiduals.of(new SpikeTrains(NEURONS, PERIOD_MS, PERIOD_MS, gaps), new int[] {0}, PERIOD_MS, PERIOD_MS);

    assertThat(counts.means()[0]).isCloseTo(10, within(0.3));
    assertThat(counts.fano()[0]).isCloseTo(1, within(0.15));
  }
}
