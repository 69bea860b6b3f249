package io.entrain.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.comparison.SpikeTrains.Trial;
import io.entrain.comparison.VarianceShare.Share;
import io.entrain.perturbation.Estimate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Binned activity whose expected values are known. The baseline has them exactly, and the network has too weak a modulation. */
class PairedDifferenceTest {
  private static final int NEURONS = 12;
  private static final int TASKS = 2;
  private static final int BINS = 8;
  private static final double BIN_MS = 50;
  private static final int TRIALS = 20;
  private static final int REPETITIONS = 300;
  private static final double MEAN_COUNT = 10;
  private static final Baselines TRUTH =
      new Baselines(null, series -> IntStream.range(0, BINS).mapToDouble(bin -> MEAN_COUNT + modulation(series, bin)).toArray());

  private static double modulation(int series, int bin) {
    return Math.sin(2 * Math.PI * (bin / (double) BINS + series * 0.618));
  }

  /** {@code gain}: that of the modulation. {@code sharedNoise}: the standard deviation of this gain over trials, for all neurons. */
  private static SpikeTrains trials(int seed, double gain, double noise, double sharedNoise, boolean partlyObserved) {
    SplittableRandom random = new SplittableRandom(seed);
    double[] timesMs = IntStream.range(0, BINS * NEURONS).mapToDouble(i -> (Math.floorDiv(i, NEURONS) + 0.5) * BIN_MS).toArray();
    int[] neurons = IntStream.range(0, BINS * NEURONS).map(i -> i % NEURONS).toArray();
    List<Trial> trials = new ArrayList<>();
    for (int trial = 0; trial < TRIALS; trial++) {
      int task = trial % TASKS;
      double trialGain = gain + sharedNoise * random.nextGaussian();
      double[] counts = new double[neurons.length];
      for (int i = 0; i < counts.length; i++) {
        counts[i] = MEAN_COUNT + trialGain * modulation(task * NEURONS + neurons[i], i / NEURONS) + noise * random.nextGaussian();
      }
      Trial whole = new Trial(task, 0, timesMs, neurons, counts);
      double[] firstHalf = IntStream.range(0, 2 * NEURONS).mapToDouble(end -> end % 2 * BINS * BIN_MS / 2).toArray();
      trials.add(partlyObserved && trial < TRIALS / 2 ? whole.observedOnly(firstHalf) : whole);
    }
    return new SpikeTrains(NEURONS, BINS * BIN_MS, BIN_MS, trials);
  }

  private static ComparedResponses compare(double networkGain, SpikeTrains recorded, Baselines baselines) {
    return ComparedResponses.of(trials(0, networkGain, 0, 0, false), recorded, BIN_MS, 0, baselines);
  }

  private static VarianceShare score(ComparedResponses compared) {
    return compared.shares(List.of()).getFirst();
  }

  @ParameterizedTest
  @CsvSource({"0.8, 0, false", "0.8, 0.4, false", "0.8, 0, true", "0.2, 0.4, false"})
  void shouldGiveTheSpreadOverRepeatedRecordings(double networkGain, double sharedNoise, boolean partlyObserved) {
    List<Share> differences = IntStream.rangeClosed(1, REPETITIONS)
        .mapToObj(seed -> score(compare(networkGain, trials(seed, 1, 1, sharedNoise, partlyObserved), TRUTH)).denoisedDifference())
        .toList();
    Estimate difference = Estimate.of(differences.stream().mapToDouble(Share::value).toArray());
    double spread = difference.error() * Math.sqrt(REPETITIONS);
    double variance = differences.stream().mapToDouble(share -> share.error() * share.error()).average().orElseThrow();
    assertThat(difference.mean()).isCloseTo(-(1 - networkGain) * (1 - networkGain), within(0.02));
    assertThat(Math.sqrt(variance) / spread).isBetween(0.8, 1.25);
  }

  /** With two trials of each task, the variance is a noisy estimate, whose lower bound raises its mean. */
  @ParameterizedTest
  @CsvSource({"20, 0.3, 0, 1.25", "20, 0.3, 0.4, 1.25", "4, 1, 0, 1.6"})
  void shouldGiveTheSpreadOverRepeatedSimulations(int simulated, double noise, double sharedNoise, double maxRatio) {
    SpikeTrains recorded = trials(0, 1, 0, 0, false);
    List<Share> differences = IntStream.rangeClosed(1, REPETITIONS).mapToObj(seed -> {
      List<Trial> own = trials(seed, 0.6, noise, sharedNoise, false).trials().subList(0, simulated);
      return score(ComparedResponses.of(new SpikeTrains(NEURONS, BINS * BIN_MS, BIN_MS, own), recorded, BIN_MS, 0, TRUTH));
    }).map(VarianceShare::denoisedDifference).toList();
    double spread = Estimate.of(differences.stream().mapToDouble(Share::value).toArray()).error() * Math.sqrt(REPETITIONS);
    double variance = differences.stream().mapToDouble(share -> share.error() * share.error()).average().orElseThrow();
    assertThat(Math.sqrt(variance) / spread).isBetween(0.8, maxRatio);
  }

  @Test
  void shouldCountNoNoiseThatCancelsInAntitheticPairs() {
    List<Trial> opposite = Stream.of(0.9, 0.7, 0.3, 0.5).flatMap(gain -> trials(0, gain, 0, 0, false).trials().stream().limit(TASKS))
        .toList();
    Function<Boolean, Double> error = antithetic -> score(
        ComparedResponses.of(
            new SpikeTrains(NEURONS, BINS * BIN_MS, BIN_MS, antithetic, opposite), trials(0, 1, 0, 0, false), BIN_MS, 0, TRUTH))
        .denoisedDifference().error();
    assertThat(error.apply(true)).isCloseTo(0, within(1e-9));
    assertThat(error.apply(false)).isGreaterThan(0.05);
  }

  /** As many training trials as held-out ones double the variance. With a constant baseline, the explainable variance adds none. */
  @Test
  void shouldAddTheNoiseOfTheTrainingTrials() {
    SpikeTrains heldOut = trials(1, 1, 1, 0, false);
    Stream<Trial> training = trials(2, 1, 1, 0, false).trials().stream()
        .map(trial -> new Trial(trial.task(), 1, trial.timesMs(), trial.neurons(), trial.counts()));
    SpikeTrains both = new SpikeTrains(NEURONS, BINS * BIN_MS, BIN_MS, Stream.concat(heldOut.trials().stream(), training).toList());
    Baselines constant = new Baselines(null, _ -> IntStream.range(0, BINS).mapToDouble(_ -> MEAN_COUNT).toArray());
    Share ofBoth = ComparedResponses.of(trials(0, 0.8, 0, 0, false), both, BIN_MS, 1, constant).shares(List.of()).getLast()
        .denoisedDifference();
    assertThat(ofBoth.error() / score(compare(0.8, heldOut, constant)).denoisedDifference().error()).isCloseTo(Math.sqrt(2), within(1e-6));
  }

  @Test
  void shouldHaveNoErrorIfTheNetworkEqualsTheBaseline() {
    VarianceShare score = score(compare(1, trials(1, 1, 1, 0.4, false), TRUTH));
    assertThat(score.explained().error()).isGreaterThan(0.005);
    assertThat(score.denoisedDifference().value()).isCloseTo(0, within(1e-9));
    assertThat(score.denoisedDifference().error()).isCloseTo(0, within(1e-9));
  }

  @Test
  void shouldTakeTheTrialsOfPooledSessionsToBeIndependent() {
    ComparedResponses session = compare(0.8, trials(1, 1, 1, 0.4, false), TRUTH);
    NeuronSets neurons = new NeuronSets(List.of(IntStream.range(0, NEURONS).toArray(), IntStream.range(NEURONS, 2 * NEURONS).toArray()));
    Share pooled = score(ComparedResponses.join(neurons, List.of(session, session))).denoisedDifference();
    assertThat(pooled.error()).isCloseTo(score(session).denoisedDifference().error() / Math.sqrt(2), within(1e-9));
  }

  @Test
  void shouldNotAskForTheBaselineOfAConditionThatASessionLacks() {
    SpikeTrains second = trials(1, 1, 1, 0, false).select(trial -> trial.task() == 1);
    Baseline ofSecond = series -> TRUTH.denoised().expected(NEURONS + Objects.checkIndex(series - NEURONS, NEURONS));
    assertThat(score(compare(0.8, second, new Baselines(null, ofSecond))).denoisedDifference().error()).isPositive();
  }

  @Test
  void shouldNotKnowTheDifferenceWithoutTheBaseline() {
    assertThat(score(compare(0.8, trials(1, 1, 1, 0, false), Baselines.NONE)).hasDifference()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"0.5, 0.8, 0.1, true", "0.05, 0.8, 0.1, false", "0.5, -0.1, 0.1, false", "0.5, 0.8, 0.6, false"})
  void shouldReportADifferenceOnlyWithASignalAndABaseline(double explainable, double baseline, double baselineError, boolean reported) {
    Share difference = new Share(0.02, 0.01);
    Share ofBaseline = new Share(baseline, baselineError);
    VarianceShare score = new VarianceShare(
        VarianceShare.HELD_OUT, 20, "all", 10, new Share(explainable, 0.05), new Share(baseline + 0.02, 0.1), ofBaseline, ofBaseline,
        difference,
        new VarianceShare.OfTotal(0, 0, 0));
    assertThat(score.reportedDifference()).isEqualTo(reported ? difference : Share.UNKNOWN);
  }
}
