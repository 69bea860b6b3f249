package io.entrain.fit.rates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.comparison.SpikeTrains;
import io.entrain.comparison.SpikeTrains.Trial;
import io.entrain.engine.parallel.Parallel;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntBinaryOperator;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Poisson spikes in four tasks. The raw PSTH stands in for the Wiener filter, unless a test passes the true rates. */
class DenoiserTest {
  private static final int TASKS = 4;
  private static final int ROWS = 20;
  private static final int ROW_MS = 20;

  /** Rates from 5 to 45 Hz, which are equal wherever {@code pattern} of row and neuron is, and otherwise independent. */
  private static double[][] ratesHz(int neurons, IntBinaryOperator pattern) {
    return IntStream.range(0, TASKS * ROWS)
        .mapToObj(
            row -> IntStream.range(0, neurons).mapToDouble(i -> new SplittableRandom(pattern.applyAsInt(row, i)).nextDouble(5, 45))
                .toArray())
        .toArray(double[][]::new);
  }

  private static SpikeTrains record(double[][] ratesHz, int repetitions) {
    SplittableRandom random = new SplittableRandom(-1);
    int neurons = ratesHz[0].length;
    return new SpikeTrains(neurons, ROWS * ROW_MS, IntStream.range(0, TASKS * repetitions).mapToObj(trial -> {
      int[] fired = IntStream.range(0, ROWS * ROW_MS * neurons)
          .filter(i -> random.nextDouble(1000) < ratesHz[trial % TASKS * ROWS + i / neurons / ROW_MS][i % neurons]).toArray();
      return new Trial(
          trial % TASKS, 0, Arrays.stream(fired).map(i -> i / neurons).asDoubleStream().toArray(),
          Arrays.stream(fired).map(i -> i % neurons).toArray());
    }).toList());
  }

  private static double[][] raw(SpikeTrains spikes) {
    return Psth.of(spikes.trials(), TASKS, spikes.neurons(), ROWS, ROW_MS).smoothedHz(0);
  }

  private static Denoiser.Result denoise(SpikeTrains spikes) {
    return Denoiser.denoise(spikes, ROWS, ROW_MS, DenoiserTest::raw);
  }

  private static double squaredError(double[][] estimate, double[][] truth) {
    return IntStream.range(0, truth.length)
        .mapToDouble(row -> IntStream.range(0, truth[0].length).mapToDouble(i -> Math.pow(estimate[row][i] - truth[row][i], 2)).sum())
        .sum();
  }

  private static void assertChosen(double[][] truth, String method, double maxOfRawError) {
    SpikeTrains spikes = record(truth, 10);
    Denoiser.Result result = denoise(spikes);
    assertThat(result.method()).containsPattern("([7-9]|10)0 % " + method);
    assertThat(squaredError(result.ratesHz(), truth)).isLessThan(maxOfRawError * squaredError(raw(spikes), truth));
  }

  @Test
  void shouldChooseLowRankIfNeuronsShareTwoTimeCourses() {
    assertChosen(ratesHz(100, (row, neuron) -> 2 * row + neuron % 2), "low rank", 0.12);
  }

  @Test
  void shouldChooseShrinkageIfAllConditionsAreAlike() {
    assertChosen(ratesHz(20, (row, neuron) -> ROWS * neuron + row % ROWS), "shrinkage", 0.3);
  }

  @Test
  void shouldKeepTheWienerFilterIfItIsTheBest() {
    Supplier<double[][]> truth = () -> ratesHz(20, (row, neuron) -> 20 * row + neuron);
    assertThat(Denoiser.denoise(record(truth.get(), 10), ROWS, ROW_MS, _ -> truth.get()).method()).isEqualTo("100 % Wiener filter");
  }

  @Test
  void shouldKeepTheWienerFilterIfNoTrialCanBeSpared() {
    SpikeTrains spikes = record(ratesHz(3, (row, _) -> row), 2);
    assertThat(denoise(spikes).ratesHz()).isDeepEqualTo(raw(spikes));
  }

  @Test
  void shouldGiveSilentNeuronsARateOfZero() {
    double[][] silence = new double[TASKS * ROWS][3];
    assertThat(denoise(record(silence, 3)).ratesHz()).isDeepEqualTo(silence);
  }

  /** In two thirds of the trials, the first neuron was not observed at all, and the second only in the middle. */
  @Test
  void shouldNotTakeGapsForSilence() {
    double[][] truth = ratesHz(3, (_, _) -> 1);
    List<Trial> all = record(truth, 90).trials();
    List<Trial> trials = IntStream.range(0, all.size())
        .mapToObj(i -> i % 3 == 0 ? all.get(i) : all.get(i).observedOnly(new double[] {0, 0, 110, 290, 0, 400})).toList();
    for (double[] row : denoise(new SpikeTrains(3, ROWS * ROW_MS, trials)).ratesHz()) {
      assertThat(row).containsExactly(truth[0], within(0.2 * truth[0][0]));
    }
  }

  @Test
  void shouldGiveTheSameBitsOnAnyNumberOfThreads() {
    SpikeTrains spikes = record(ratesHz(50, (row, neuron) -> 3 * row + neuron % 3), 5);
    assertThat(Parallel.withThreads(3, () -> denoise(spikes)).ratesHz())
        .isDeepEqualTo(Parallel.withThreads(1, () -> denoise(spikes)).ratesHz());
  }
}
