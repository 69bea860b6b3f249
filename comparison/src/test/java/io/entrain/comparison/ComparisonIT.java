package io.entrain.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.comparison.SpikeTrains.Trial;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.assertj.core.data.Offset;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Spikes of a Poisson process, whose rates are known. */
@Tag("slow")
class ComparisonIT {
  private static final int NEURONS = 200;
  private static final int BINS = 40;
  private static final double BIN_MS = 50;

  /** Expected number of spikes of a neuron in a bin. */
  private static double expected(int neuron, int bin, double modulation) {
    double mean = 0.2 + neuron % 10 * 0.1;
    return mean * (1 + modulation * Math.sin(2 * Math.PI * (2.0 * bin / BINS + neuron * 0.618)));
  }

  private static SpikeTrains poisson(int seed, int trials, double modulation) {
    return poisson(seed, trials, (neuron, bin) -> expected(neuron, bin, modulation));
  }

  /** Expected numbers of spikes. */
  @FunctionalInterface
  private interface Rates {
    double at(int neuron, int bin);
  }

  private static SpikeTrains poisson(int seed, int trials, Rates rates) {
    SplittableRandom random = new SplittableRandom(seed);
    List<Trial> all = new ArrayList<>();
    for (int trial = 0; trial < trials; trial++) {
      List<double[]> spikes = new ArrayList<>();
      for (int neuron = 0; neuron < NEURONS; neuron++) {
        for (int bin = 0; bin < BINS; bin++) {
          double time = -Math.log(1 - random.nextDouble()) / rates.at(neuron, bin);
          while (time < 1) {
            spikes.add(new double[] {(bin + time) * BIN_MS, neuron});
            time -= Math.log(1 - random.nextDouble()) / rates.at(neuron, bin);
          }
        }
      }
      spikes.sort(Comparator.comparingDouble(spike -> spike[0]));
      all.add(
          new Trial(
              0, trial % 4, spikes.stream().mapToDouble(spike -> spike[0]).toArray(),
              spikes.stream().mapToInt(spike -> (int) spike[1]).toArray()));
    }
    return new SpikeTrains(NEURONS, BINS * BIN_MS, all);
  }

  /** Share of the variance of the mean over these trials that is not noise, by the rates. */
  private static double trueShare(int trials) {
    double signal = 0;
    double noise = 0;
    for (int neuron = 0; neuron < NEURONS; neuron++) {
      for (int bin = 0; bin < BINS; bin++) {
        double deviation = expected(neuron, bin, 0.8) - expected(neuron, 0, 0);
        signal += deviation * deviation;
        noise += expected(neuron, bin, 0.8) / trials * (BINS - 1) / BINS;
      }
    }
    return signal / (signal + noise);
  }

  /** Errors in units of the stated error must have the standard deviation 1. */
  @Test
  void shouldEstimateTheExplainableVarianceWithinItsError() {
    SpikeTrains model = poisson(0, 1, 0.8);
    double[] errors =
        IntStream.rangeClosed(1, 30)
            .mapToObj(seed -> ComparedResponses.of(model, poisson(seed, 8, 0.8), BIN_MS, 0, Baselines.NONE).shares(List.of()).getFirst())
            .mapToDouble(share -> (share.explainable().value() - trueShare(8)) / share.explainable().error()).toArray();
    assertThat(Math.sqrt(Arrays.stream(errors).map(error -> error * error).average().orElseThrow())).isBetween(0.6, 1.5);
    assertThat(Math.abs(Arrays.stream(errors).average().orElseThrow())).isLessThan(0.6);
  }

  @Test
  void shouldCompareFittedAndHeldOutTrialsAndNeurons() {
    List<String> roles = IntStream.range(0, NEURONS).mapToObj(neuron -> neuron % 10 == 9 ? "held out" : "trained").toList();
    List<VarianceShare> shares = ComparedResponses.of(poisson(1, 400, 0.8), poisson(2, 40, 0.8), BIN_MS, 3, Baselines.NONE).shares(roles);
    assertThat(shares).extracting(share -> share.trials() + ", " + share.neurons())
        .containsExactly("fitted, trained", "fitted, held out", "held out, trained", "held out, held out");
    assertThat(shares).extracting(VarianceShare::trialCount).containsExactly(30, 30, 10, 10);
    assertThat(shares).extracting(VarianceShare::neuronCount).containsExactly(180, 20, 180, 20);
    assertThat(shares).allSatisfy(share -> assertThat(share.explained().value()).isCloseTo(1, Offset.offset(0.06)));
    assertThat(shares.get(0).explainable().value()).isGreaterThan(shares.get(2).explainable().value() + 0.1);
    assertThatThrownBy(() -> ComparedResponses.of(poisson(1, 4, 0), poisson(2, 8, 0), BIN_MS, 5, Baselines.NONE).shares(List.of()))
        .hasMessage("--fold 5: the recording has 4 folds");
  }

  private static double[] series(Rates rates, int neuron) {
    return IntStream.range(0, BINS).mapToDouble(bin -> rates.at(neuron, bin)).toArray();
  }

  /** {@code (2 Cov(x, y) - S(x) - D) / S(y)} by the rates, over all neurons. */
  private static double trueExplained(Rates model) {
    double part = 0;
    double whole = 0;
    for (int neuron = 0; neuron < NEURONS; neuron++) {
      double[] x = series(model, neuron);
      double[] y = series((of, bin) -> expected(of, bin, 0.8), neuron);
      double difference = Arrays.stream(x).average().orElseThrow() - Arrays.stream(y).average().orElseThrow();
      part += 2 * BinnedSpikes.covariance(x, y) - BinnedSpikes.covariance(x, x) - difference * difference;
      whole += BinnedSpikes.covariance(y, y);
    }
    return part / whole;
  }

  private static VarianceShare.Share explained(Rates model, int trials) {
    return ComparedResponses.of(poisson(1, trials, model), poisson(2, 60, 0.8), BIN_MS, 0, Baselines.NONE).shares(List.of()).getFirst()
        .explained();
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 100})
  void shouldExplainAllOfARecordingWithTheSameRatesWhateverTheNumberOfTrials(int trials) {
    VarianceShare.Share share = explained((neuron, bin) -> expected(neuron, bin, 0.8), trials);
    assertThat(share.value()).isCloseTo(1, Offset.offset(0.04));
    assertThat(share.value()).isCloseTo(1, Offset.offset(3 * share.error()));
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 100})
  void shouldChargeANetworkForRatesThatVaryHalfAsMuch(int trials) {
    Rates half = (neuron, bin) -> expected(neuron, bin, 0.4);
    assertThat(trueExplained(half)).isCloseTo(0.75, Offset.offset(1e-9));
    assertThat(explained(half, trials).value()).isCloseTo(0.75, Offset.offset(0.04));
  }

  @Test
  void shouldChargeANetworkForAWrongMeanRate() {
    Rates shifted = (neuron, bin) -> expected(neuron, bin, 0.8) + 0.3;
    assertThat(trueExplained(shifted)).isBetween(0.2, 0.6);
    assertThat(explained(shifted, 20).value()).isCloseTo(trueExplained(shifted), Offset.offset(0.04));
  }

  @Test
  void shouldRateANetworkThatFiresInBurstsFarBelowNothing() {
    Rates bursts = (neuron, bin) -> bin % 8 == 0 ? 8 * expected(neuron, bin, 0) : 1e-9;
    assertThat(trueExplained(bursts)).isLessThan(-10);
    assertThat(explained(bursts, 20).value()).isCloseTo(trueExplained(bursts), Percentage.withPercentage(5));
  }

  /** How much a neuron fires in a trial of a session, compared with the whole session: some are lost half way, others drift. */
  private static double gain(int neuron, int trial, int trials) {
    double time = (trial + 0.5) / trials;
    return neuron % 3 == 0 ? (time < 0.5 ? 2 : 1e-9) : neuron % 3 == 1 ? 2 * time : 2 - 2 * time;
  }

  @Test
  void shouldNotTakeSlowChangesOfNeuronsForNoise() {
    int trials = 10;
    List<Trial> session =
        IntStream.range(0, trials)
            .mapToObj(trial -> poisson(trial, 1, (neuron, bin) -> gain(neuron, trial, trials) * expected(neuron, bin, 0.8)))
            .map(one -> one.trials().getFirst()).toList();
    SpikeTrains recorded = new SpikeTrains(NEURONS, BINS * BIN_MS, session);
    VarianceShare share = ComparedResponses.of(poisson(100, 100, 0.8), recorded, BIN_MS, 0, Baselines.NONE).shares(List.of()).getFirst();
    assertThat(share.explained().value()).isCloseTo(1, Offset.offset(0.05));
  }

  @Test
  void shouldNotStateAShareForOneTrialOfTheNetwork() {
    assertThat(explained((neuron, bin) -> expected(neuron, bin, 0.8), 1).value()).isNaN();
  }

  @Test
  void shouldFindNothingInANetworkWhoseRatesAreConstant() {
    VarianceShare share =
        ComparedResponses.of(poisson(1, 100, 0), poisson(2, 20, 0.8), BIN_MS, 0, Baselines.NONE).shares(List.of()).getFirst();
    assertThat(share.explained().value()).isCloseTo(0, Offset.offset(0.02));
    Comparison comparison = ComparedResponses.of(poisson(1, 100, 0), poisson(2, 20, 0.8), BIN_MS, 0, Baselines.NONE).comparison();
    assertThat(Arrays.stream(comparison.bitsPerSpike()).average().orElseThrow()).isNegative();
    assertThat(
        Arrays
            .stream(ComparedResponses.of(poisson(3, 100, 0.8), poisson(2, 20, 0.8), BIN_MS, 0, Baselines.NONE).comparison().bitsPerSpike())
            .average()
            .orElseThrow())
        .isGreaterThan(0.1);
  }

  @Test
  void shouldStateTheExplainedVarianceOfEachNeuronInHeldOutTrials() {
    Rates firstHalfOnly = (neuron, bin) -> expected(neuron, bin, neuron < NEURONS / 2 ? 0.8 : 0);
    double[] explained =
        ComparedResponses.of(poisson(1, 100, firstHalfOnly), poisson(2, 400, 0.8), BIN_MS, 2, Baselines.NONE).comparison().explained();
    assertThat(Arrays.stream(explained, 0, NEURONS / 2).average().orElseThrow()).isCloseTo(1, Offset.offset(0.05));
    assertThat(Arrays.stream(explained, NEURONS / 2, NEURONS).average().orElseThrow()).isCloseTo(0, Offset.offset(0.05));
  }

  @Test
  void shouldScoreEachNeuronInHeldOutTrialsOnly() {
    SpikeTrains model = poisson(1, 20, 0.8);
    SpikeTrains recorded = poisson(2, 20, 0.8);
    Comparison comparison = ComparedResponses.of(model, recorded, BIN_MS, 2, Baselines.NONE).comparison();
    Comparison heldOut = ComparedResponses.of(model, recorded.ofFold(2), BIN_MS, 0, Baselines.NONE).comparison();
    assertThat(comparison.correlation()).containsExactly(heldOut.correlation());
    assertThat(comparison.ceiling()).containsExactly(heldOut.ceiling());
    assertThat(comparison.bitsPerSpike()).containsExactly(heldOut.bitsPerSpike());
  }

  @Test
  void shouldDescribeAPoissonProcess() {
    SpikeStatistics statistics = SpikeStatistics.of(poisson(5, 100, 0));
    assertThat(Arrays.stream(statistics.ratesHz()).average().orElseThrow()).isCloseTo(0.65 * 1000 / BIN_MS, Offset.offset(0.1));
    assertThat(Arrays.stream(statistics.fano()).average().orElseThrow()).isCloseTo(1, Offset.offset(0.03));
    assertThat(Arrays.stream(statistics.intervalCv()).average().orElseThrow()).isCloseTo(1, Offset.offset(0.04));
    assertThat(statistics.countCorrelations()).hasSize(NEURONS * (NEURONS - 1) / 2);
    assertThat(Arrays.stream(statistics.countCorrelations()).average().orElseThrow()).isCloseTo(0, Offset.offset(0.01));
  }

  @Test
  void shouldGiveCountsInBinsTheFanoFactorOfTheirSpikes() {
    SpikeTrains spikes = poisson(5, 100, 0);
    assertThat(SpikeStatistics.of(binned(spikes)).fano()).containsExactly(SpikeStatistics.of(spikes).fano());
  }

  @Test
  void shouldGiveRatesNoFanoFactor() {
    List<SpikeTrains.Trial> trials = DoubleStream.of(0.4, 2.5)
        .mapToObj(count -> new SpikeTrains.Trial(0, 0, new double[] {BIN_MS / 2}, new int[] {0}, new double[] {count})).toList();
    assertThat(SpikeStatistics.of(new SpikeTrains(1, BIN_MS, BIN_MS, trials)).fano()[0]).isNaN();
  }

  @Test
  void shouldMeasureTheDistanceOfDistributions() {
    assertThat(Comparison.distance(new double[] {1, 2, 3, 4}, new double[] {3, Double.NaN, 4, 5, 6})).isEqualTo(0.5);
    assertThat(Comparison.distance(new double[] {1, 2}, new double[] {2, 1})).isZero();
    assertThat(Comparison.distance(new double[] {1, 2}, new double[0])).isNaN();
  }

  private static VarianceShare heldOut(Rates model, SpikeTrains recorded) {
    SpikeTrains network = poisson(1, 100, model);
    return ComparedResponses.of(network, recorded, BIN_MS, 2, Baselines.of(MeanOfOtherTrials.of(network, recorded, BIN_MS, 2)))
        .shares(List.of())
        .getLast();
  }

  /** The mean of 300 trials is nearly the expected response, that of 6 contains noise. Neither depends on the network. */
  @Test
  void shouldStateWhatTheMeanOfTheFittedTrialsExplains() {
    SpikeTrains many = poisson(2, 400, 0.8);
    SpikeTrains few = poisson(2, 8, 0.8);
    Rates constant = (neuron, bin) -> expected(neuron, bin, 0);
    double ofMany = heldOut(constant, many).explainedByMean().value();
    assertThat(ofMany).isCloseTo(1, Offset.offset(0.05));
    assertThat(heldOut((neuron, bin) -> expected(neuron, bin, 0.8), many).explainedByMean().value()).isEqualTo(ofMany);
    assertThat(heldOut(constant, few).explainedByMean().value()).isBetween(0.3, 0.9);
    assertThat(
        ComparedResponses.of(many, many, BIN_MS, 2, Baselines.of(MeanOfOtherTrials.of(many, many, BIN_MS, 2))).shares(List.of()).getFirst()
            .explainedByMean())
        .as("of the fitted trials themselves").extracting(VarianceShare.Share::isKnown).isEqualTo(false);
  }

  @Test
  void shouldStateWhatTheNetworkMissesAgainstTheMean() {
    SpikeTrains recorded = poisson(2, 400, 0.8);
    SpikeTrains network = poisson(1, 100, 0);
    Comparison comparison =
        ComparedResponses.of(network, recorded, BIN_MS, 2, Baselines.of(MeanOfOtherTrials.of(network, recorded, BIN_MS, 2))).comparison();
    assertThat(comparison.variances().missing().value()).isCloseTo(1, Offset.offset(0.06));
    assertThat(comparison.spread()).isLessThan(0.05);
  }

  /** The same spikes, counted in bins that are not a part of those in which responses are compared. */
  private static SpikeTrains binned(SpikeTrains spikes) {
    double width = 0.4 * BIN_MS;
    return new SpikeTrains(
        spikes.neurons(), spikes.periodMs(), width,
        spikes.trials().stream()
            .map(
                trial -> new Trial(
                    trial.task(), trial.fold(),
                    Arrays.stream(trial.timesMs()).map(time -> (Math.floor(time / width) + 0.5) * width).toArray(),
                    trial.neurons(), DoubleStream.generate(() -> 1).limit(trial.neurons().length).toArray()))
            .toList());
  }

  @Test
  void shouldCompareWithActivityThatWasRecordedInBins() {
    SpikeTrains recorded = poisson(2, 40, 0.8);
    VarianceShare ofSpikes = ComparedResponses.of(poisson(1, 100, 0.8), recorded, BIN_MS, 0, Baselines.NONE).shares(List.of()).getFirst();
    VarianceShare ofBins =
        ComparedResponses.of(poisson(1, 100, 0.8), binned(recorded), BIN_MS, 0, Baselines.NONE).shares(List.of()).getFirst();
    assertThat(ofBins.explained().value()).isCloseTo(ofSpikes.explained().value(), Offset.offset(0.1));
    Comparison comparison = ComparedResponses.of(poisson(1, 100, 0.8), binned(recorded), BIN_MS, 0, Baselines.NONE).comparison();
    assertThat(comparison.bitsPerSpike()).containsOnly(Double.NaN);
    assertThat(comparison.recorded().ratesHz()).containsExactly(SpikeStatistics.of(recorded).ratesHz(), Offset.offset(1e-9));
  }

  @Test
  void shouldNotSayWhatIsExplainedOfASingleTrial() {
    Comparison comparison = ComparedResponses.of(poisson(1, 2, 0), poisson(2, 1, 0), BIN_MS, 0, Baselines.NONE).comparison();
    assertThat(comparison.explained()).containsOnly(Double.NaN);
    assertThat(comparison.ceiling()).containsOnly(Double.NaN);
    assertThat(comparison.correlation()).doesNotContain(Double.NaN);
  }
}
