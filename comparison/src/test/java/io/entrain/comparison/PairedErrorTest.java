package io.entrain.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.comparison.SpikeTrains.Trial;
import io.entrain.comparison.VarianceShare.Share;
import io.entrain.engine.linalg.Vectors;
import io.entrain.training.TrialBatch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Errors and noise ceilings against the spread over repetitions in which the held-out, the training and the simulated trials are new. */
class PairedErrorTest {
  private static final int NEURONS = 12;
  private static final int BINS = 8;
  private static final double BIN_MS = 50;
  private static final int HELD_OUT = 32;
  private static final int TRAINING = 4 * HELD_OUT;
  private static final int REPETITIONS = 300;
  private static final double NOISE = 2;

  /** Its period is two bins, so windows that follow each other by two bins have the same responses. Their variance is 1. */
  private static double response(int neuron, int bin) {
    return 10 + ((neuron + bin) % 2 == 0 ? 1 : -1);
  }

  private static Trial trial(int fold, double[] counts) {
    return new Trial(
        0, fold, Vectors.of(counts.length, i -> (Math.floorDiv(i, NEURONS) + 0.5) * BIN_MS),
        IntStream.range(0, counts.length).map(i -> i % NEURONS).toArray(), counts);
  }

  /** Windows of one stretch of a session, which follow each other by this number of bins. */
  private static List<Trial> recorded(SplittableRandom random, int fold, int trials, int step) {
    double[] counts = Vectors.of((trials * step + BINS) * NEURONS, i -> response(i % NEURONS, i / NEURONS) + NOISE * random.nextGaussian());
    return IntStream.range(0, trials).mapToObj(
        trial -> trial(fold, Arrays.copyOfRange(counts, trial * step * NEURONS, (trial * step + BINS) * NEURONS))
            .startingAt(1000.0 * fold + trial * step * BIN_MS / 1000))
        .toList();
  }

  /** The noises of an antithetic pair have a correlation of -0.5. */
  private static SpikeTrains simulated(SplittableRandom random, double[] mean, int trials, double noise, boolean antithetic) {
    List<double[]> noises = new ArrayList<>();
    for (int trial = 0; trial < trials; trial++) {
      boolean second = antithetic && trial / TrialBatch.PAIR_DISTANCE % 2 == 1;
      double[] partner = second ? noises.get(trial - TrialBatch.PAIR_DISTANCE) : new double[mean.length];
      noises.add(Vectors.of(mean.length, i -> (second ? Math.sqrt(0.75) : 1) * random.nextGaussian() - partner[i] / 2));
    }
    List<Trial> all = noises.stream().map(own -> trial(0, Vectors.of(mean.length, i -> mean[i] + noise * own[i]))).toList();
    return new SpikeTrains(NEURONS, BINS * BIN_MS, BIN_MS, antithetic, all);
  }

  /** The baseline is the PSTH of the training trials, and the network has this PSTH plus a constant. */
  private static double errorOverSpread(int trials, double noise, boolean antithetic, double offset, int step) {
    List<Share> differences = IntStream.range(0, REPETITIONS).mapToObj(seed -> {
      SplittableRandom random = new SplittableRandom(seed);
      SpikeTrains heldOut = new SpikeTrains(NEURONS, BINS * BIN_MS, BIN_MS, recorded(random, 0, HELD_OUT, step));
      double[] psth = Vectors.meanRow(recorded(random, 1, TRAINING, step).stream().map(Trial::counts).toArray(double[][]::new));
      Baselines baselines = new Baselines(null, neuron -> Vectors.of(BINS, bin -> psth[bin * NEURONS + neuron]));
      SpikeTrains model = simulated(random, Vectors.of(psth.length, i -> psth[i] + offset), trials, noise, antithetic);
      ResponseVariances variances = ResponseVariances.of(Responses.of(model, heldOut, BIN_MS), baselines, TRAINING);
      return variances.shares("", Collections.nCopies(NEURONS, ""), NEURONS).getFirst().denoisedDifference();
    }).toList();
    double spread = Vectors.variance(differences.stream().mapToDouble(Share::value).toArray());
    return Math.sqrt(Vectors.mean(differences, share -> share.error() * share.error()) / spread);
  }

  /**
   * Without an offset, the product of the recorded and the simulated noise is most of the error. Estimates of a variance are not allowed
   * below 0, which raises the mean of the noisy ones from overlapping trials.
   */
  @ParameterizedTest
  @CsvSource({
    "64, 2, true, 0, 8, 1.15", "64, 2, false, 0, 8, 1.15", "8, 4, false, 0, 8, 1.2", "64, 2, true, 0.3, 8, 1.08",
    "64, 2, true, 0.3, 2, 1.1", "64, 2, true, 0, 2, 1.3"
  })
  void shouldCountEachNoiseOnce(int trials, double noise, boolean antithetic, double offset, int step, double maxRatio) {
    assertThat(errorOverSpread(trials, noise, antithetic, offset, step)).isBetween(0.9, maxRatio);
  }

  @Test
  void shouldFindTheExplainableVarianceOfOverlappingTrials() {
    double mean = IntStream.range(0, REPETITIONS).mapToDouble(seed -> {
      SpikeTrains trials = new SpikeTrains(NEURONS, BINS * BIN_MS, BIN_MS, recorded(new SplittableRandom(seed), 0, HELD_OUT / 2, 2));
      BinnedSpikes binned = new BinnedSpikes(trials, NEURONS, 1, BINS, BIN_MS);
      return binned.repeatedSeries().mapToDouble(binned::signalVariance).average().orElseThrow();
    }).average().orElseThrow();
    assertThat(mean).isCloseTo(1, within(0.035));
  }
}
