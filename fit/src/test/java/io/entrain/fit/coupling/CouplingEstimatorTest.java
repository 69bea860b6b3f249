package io.entrain.fit.coupling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.comparison.SpikeTrains;
import io.entrain.comparison.SpikeTrains.Trial;
import io.entrain.fit.coupling.CouplingEstimate.Determined;
import io.entrain.fit.coupling.CouplingEstimate.NotDetermined;
import io.entrain.recordings.Stimulation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.OptionalDouble;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class CouplingEstimatorTest {
  private static final int NEURONS = 10;

  /** Neuron 0 excites neurons 1 to 3, neuron 4 inhibits neurons 5 and 6. */
  private static PoissonNetwork coupled() {
    PoissonNetwork network = new PoissonNetwork(NEURONS);
    for (int to = 1; to <= 3; to++) {
      network.couplings[to][0] = 0.3;
    }
    network.ratesHz[5] = 25;
    network.ratesHz[6] = 25;
    network.couplings[5][4] = -0.4;
    network.couplings[6][4] = -0.4;
    return network;
  }

  /** Estimates without known signs and stimulations. */
  static CouplingEstimate estimate(SpikeTrains trials) {
    return CouplingEstimator.estimate(trials, new int[trials.neurons()], List.of(), OptionalDouble.empty());
  }

  private static Couplings determined(CouplingEstimate estimate) {
    assertThat(estimate).isInstanceOf(Determined.class);
    return ((Determined) estimate).couplings();
  }

  @Test
  void shouldFindKnownCouplings() {
    PoissonNetwork network = coupled();
    Couplings found = determined(estimate(network.trials(400)));
    assertThat(found.tauMs()).isEqualTo(PoissonNetwork.TAU_MS);
    for (int to = 0; to < NEURONS; to++) {
      for (int from = 0; from < NEURONS; from++) {
        assertThat(found.incoming().get(to, from)).as("from %s to %s", from, to).isCloseTo(network.couplings[to][from], within(0.09));
      }
    }
    assertThat(found.signs()[0]).isEqualTo(1);
    assertThat(found.signs()[4]).isEqualTo(-1);
  }

  @Test
  void shouldFindFewCouplingsAmongManyNeurons() {
    assertFindsOneInputOfEach(150);
  }

  /** Each neuron of the second half has one input. In a regression on all neurons, the errors of the other couplings outweigh it. */
  static void assertFindsOneInputOfEach(int half) {
    PoissonNetwork network = new PoissonNetwork(2 * half);
    IntStream.range(0, half).forEach(from -> network.couplings[half + from][from] = 0.3);
    Couplings found = determined(estimate(network.trials(half / 10 + 45)));
    double[] existing = IntStream.range(0, half).mapToDouble(from -> found.incoming().get(half + from, from)).filter(c -> c != 0).toArray();
    long all = found.incoming().stored();
    assertThat(existing.length).isGreaterThan(half * 4 / 5);
    assertThat(Arrays.stream(existing).average().orElseThrow()).isCloseTo(0.3, within(0.1));
    assertThat(all - existing.length).as("false couplings").isLessThan(2L * half);
  }

  @Test
  void shouldFindNoCouplingsAmongManyIndependentNeurons() {
    assertThat(estimate(new PoissonNetwork(300).trials(30))).isInstanceOf(NotDetermined.class);
  }

  /** With the time constant that predicts single bins best, much less of the slow couplings is found. */
  @Test
  void shouldFindMostOfSlowCouplingsBesideFastOnes() {
    PoissonNetwork network = coupled();
    network.tausMs[0] = 100;
    network.tausMs[4] = 15;
    for (int to = 1; to <= 3; to++) {
      network.couplings[to][0] = 0.8;
    }
    Couplings found = determined(estimate(network.trials(1000)));
    assertThat(IntStream.rangeClosed(1, 3).mapToDouble(to -> found.incoming().get(to, 0)).average().orElseThrow())
        .isCloseTo(0.8, within(0.2));
  }

  @Test
  void shouldFindNoCouplingsBetweenIndependentNeurons() {
    assertThat(estimate(new PoissonNetwork(NEURONS).trials(200))).isInstanceOf(NotDetermined.class);
  }

  @Test
  void shouldNotTakeDriftForCouplings() {
    PoissonNetwork network = new PoissonNetwork(NEURONS);
    for (int i = 0; i < NEURONS; i++) {
      network.drift[i] = i % 2 == 0 ? 1.8 : -1.8;
    }
    assertThat(estimate(network.trials(200))).isInstanceOf(NotDetermined.class);
  }

  @Test
  void shouldRespectKnownSigns() {
    int[] signs = new int[NEURONS];
    signs[0] = -1;
    Couplings found = determined(CouplingEstimator.estimate(coupled().trials(200), signs, List.of(), OptionalDouble.empty()));
    assertThat(found.signs()[0]).isEqualTo(-1);
    assertThat(IntStream.range(0, NEURONS).mapToDouble(to -> found.incoming().get(to, 0))).allMatch(coupling -> coupling <= 0);
  }

  @Test
  void shouldNotCoupleAUnitWithItsCopy() {
    SpikeTrains sortedTwice = PoissonNetwork.replace(coupled().trials(200), 9, 0);
    Couplings found = determined(estimate(sortedTwice));
    assertThat(found.incoming().get(9, 0)).isZero();
    assertThat(found.incoming().get(0, 9)).isZero();
    assertThat(found.incoming().get(1, 0) + found.incoming().get(1, 9)).isCloseTo(0.3, within(0.09));
  }

  @Test
  void shouldLeaveSilentNeuronsUncoupled() {
    PoissonNetwork network = coupled();
    network.ratesHz[9] = 0;
    Couplings found = determined(estimate(network.trials(200)));
    assertThat(found.signs()[9]).isZero();
    assertThat(found.incoming().row(9)).containsOnly(0);
    assertThat(IntStream.range(0, NEURONS).mapToDouble(to -> found.incoming().get(to, 9))).containsOnly(0.0);
  }

  /** Neuron 8 fires one spike in the whole recording, and neuron 9 fires a burst right after it. */
  @Test
  void shouldNotTakeASingleBurstForACoupling() {
    PoissonNetwork network = coupled();
    network.ratesHz[8] = 0;
    network.ratesHz[9] = 0.5;
    List<Trial> trials = new ArrayList<>(network.trials(200).trials());
    trials.set(7, new Trial(1, 0, new double[] {495, 502, 506, 512, 517, 523, 531}, new int[] {8, 9, 9, 9, 9, 9, 9}));
    Couplings found = determined(estimate(new SpikeTrains(NEURONS, PoissonNetwork.PERIOD_MS, trials)));
    assertThat(found.incoming().get(9, 8)).isZero();
    assertThat(found.incoming().get(1, 0)).isCloseTo(0.3, within(0.09));
  }

  /** The chance couplings of a nearly silent neuron onto a fast one would be the largest of all. */
  @Test
  void shouldFindNoLargeCouplingsFromNearlySilentNeuronsOntoFastOnes() {
    PoissonNetwork network = new PoissonNetwork(30);
    IntStream.rangeClosed(1, 3).forEach(to -> network.couplings[to][0] = 0.6);
    Arrays.fill(network.ratesHz, 10, 15, 100);
    Arrays.fill(network.ratesHz, 15, 30, 0.03);
    Couplings found = determined(estimate(network.trials(200)));
    assertThat(IntStream.range(10, 15).boxed().flatMap(to -> IntStream.range(15, 30).mapToObj(from -> found.incoming().get(to, from))))
        .allSatisfy(coupling -> assertThat(coupling).isCloseTo(0, within(0.3)));
  }

  @Test
  void shouldIgnoreATaskWithASingleTrial() {
    int[] tasks = IntStream.range(0, 201).map(trial -> trial == 77 ? 2 : trial % 2).toArray();
    assertThat(determined(estimate(coupled().trials(tasks))).incoming().get(1, 0)).isCloseTo(0.3, within(0.09));
  }

  @Test
  void shouldSayThatThereAreTooFewTrials() {
    for (int trials : new int[] {1, 2, 5}) {
      assertThat(estimate(coupled().trials(trials))).isInstanceOfSatisfying(
          NotDetermined.class, result -> assertThat(result.reason()).contains("too few trials"));
    }
  }

  @Test
  void shouldSayThatBinsAreTooLong() {
    SpikeTrains spikes = coupled().trials(20);
    SpikeTrains binned = new SpikeTrains(NEURONS, spikes.periodMs(), 20, spikes.trials());
    assertThat(estimate(binned)).isInstanceOfSatisfying(
        NotDetermined.class, result -> assertThat(result.reason()).contains("bins of 20 ms"));
  }

  @Test
  void shouldNotTakePartsOfWiderBinsForSpikes() {
    SpikeTrains spikes = coupled().trials(20);
    assertThat(CouplingEstimator.whyTooCoarse(counted(spikes, 2))).isEmpty();
    assertThat(estimate(counted(spikes, 0.2))).isInstanceOfSatisfying(
        NotDetermined.class, result -> assertThat(result.reason()).contains("counted in wide bins"));
  }

  private static SpikeTrains counted(SpikeTrains spikes, double count) {
    return new SpikeTrains(NEURONS, spikes.periodMs(), 10, spikes.trials().stream().map(trial -> {
      double[] counts = new double[trial.neurons().length];
      Arrays.fill(counts, count);
      return new SpikeTrains.Trial(trial.task(), trial.fold(), trial.timesMs(), trial.neurons(), counts);
    }).toList());
  }

  /** 60 undisturbed trials, and 20 in which neuron 0 fires four times as much. */
  private static SpikeTrains stimulated(PoissonNetwork network) {
    SpikeTrains undisturbed = network.trials(60);
    network.ratesHz[0] *= 4;
    Stream<Trial> others = network.trials(new int[20]).trials().stream()
        .map(trial -> new Trial(2, trial.fold(), trial.timesMs(), trial.neurons()));
    return new SpikeTrains(NEURONS, undisturbed.periodMs(), Stream.concat(undisturbed.trials().stream(), others).toList());
  }

  private static List<Stimulation> ofNeuron0() {
    return List.of(new Stimulation(2, 0, "A", 0, PoissonNetwork.PERIOD_MS, BitSet.valueOf(new long[] {1}), true));
  }

  @Test
  void shouldLearnWhatAStimulationChangesInTheOthers() {
    SpikeTrains trials = stimulated(coupled());
    Couplings with =
        determined(CouplingEstimator.estimate(trials, new int[NEURONS], ofNeuron0(), OptionalDouble.of(PoissonNetwork.TAU_MS)));
    assertThat(with.incoming().get(1, 0)).isCloseTo(0.3, within(0.05));
    assertThat(IntStream.range(2, NEURONS).filter(to -> coupled().couplings[to][0] == 0).mapToDouble(to -> with.incoming().get(to, 0)))
        .allSatisfy(coupling -> assertThat(coupling).isCloseTo(0, within(0.05)));
  }

  /** Shared input makes the first four neurons seem to drive the others. In 20 trials they are silenced, and nothing follows. */
  @Test
  void shouldLetAFewTrialsWithAStimulationOutweighSharedInput() {
    PoissonNetwork network = PoissonNetwork.withSharedInput();
    SpikeTrains undisturbed = PoissonNetwork.withoutLast(network.trials(new int[400]));
    Arrays.fill(network.ratesHz, 0, 4, 0);
    IntStream.range(0, 4).forEach(silenced -> network.couplings[silenced][8] = 0);
    Stream<Trial> silenced = PoissonNetwork.withoutLast(network.trials(new int[20])).trials().stream()
        .map(trial -> new Trial(1, trial.fold(), trial.timesMs(), trial.neurons()));
    SpikeTrains all = new SpikeTrains(8, undisturbed.periodMs(), Stream.concat(undisturbed.trials().stream(), silenced).toList());
    List<Stimulation> light = List.of(new Stimulation(1, 0, "A", 0, PoissonNetwork.PERIOD_MS, BitSet.valueOf(new long[] {0b1111}), true));
    OptionalDouble tauMs = OptionalDouble.of(PoissonNetwork.TAU_MS);
    assertThat(meanInputHz(CouplingEstimator.estimate(undisturbed, new int[8], List.of(), tauMs))).isGreaterThan(5);
    assertThat(meanInputHz(CouplingEstimator.estimate(all, new int[8], light, tauMs))).isCloseTo(0, within(1.5));
  }

  /** What the first four neurons add to the rate of each of the others. */
  private static double meanInputHz(CouplingEstimate estimate) {
    Couplings couplings = determined(estimate);
    return IntStream.range(0, 16).mapToDouble(i -> couplings.incoming().get(4 + i / 4, i % 4) * couplings.ratesHz()[i % 4]).sum() / 4;
  }

  @Test
  void shouldNotTakeStimulatedSpikesForAnEffectOfOthers() {
    PoissonNetwork network = coupled();
    IntStream.rangeClosed(1, 3).forEach(to -> network.couplings[to][0] = 0.6); // without the inhibition, weaker ones show only by luck
    SpikeTrains trials = stimulated(network);
    int[] signs = IntStream.generate(() -> 1).limit(NEURONS).toArray();
    OptionalDouble tauMs = OptionalDouble.of(PoissonNetwork.TAU_MS);
    Couplings without =
        determined(CouplingEstimator.estimate(trials.select(trial -> trial.task() < 2), signs, List.of(), tauMs));
    Couplings with = determined(CouplingEstimator.estimate(trials, signs, ofNeuron0(), tauMs));
    assertThat(with.incoming().row(0)).isEqualTo(without.incoming().row(0));
    assertThat(with.incoming().row(1)).isNotEqualTo(without.incoming().row(1));
    assertThat(with.traceCovariance().orElseThrow().values()).isDeepEqualTo(without.traceCovariance().orElseThrow().values());
  }

  @Test
  void shouldGiveTheSameBitsWithAnyNumberOfThreads() throws InterruptedException, ExecutionException {
    SpikeTrains spikes = coupled().trials(60);
    double[][][] results = new double[2][][];
    for (int i = 0; i < 2; i++) {
      try (ForkJoinPool pool = new ForkJoinPool(1 + 2 * i)) {
        results[i] = pool.submit(() -> determined(estimate(spikes)).incoming().toDense()).get();
      }
    }
    assertThat(results[0]).isDeepEqualTo(results[1]);
  }
}
