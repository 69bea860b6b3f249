package io.entrain.fit.coupling;

import io.entrain.engine.linalg.SparseMatrix;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The neurons with which couplings are judged in a large recording: some targets, and all candidates for their inputs. Covariances at each
 * time constant are then needed only among these.
 */
final class NeuronSample {
  /** Traces of half and four times this time constant correlate with this one by 0.8 or more, so it finds their couplings, too. */
  private static final double TAU_MS = 40;

  private NeuronSample() {}

  /** Returns the targets and their candidates, in ascending order. Only the trials to which the responses were fitted are used. */
  static int[] of(BinnedTrials trials, ExpectedCounts expected, int[] targets) {
    FluctuationCovariance covariance = new FluctuationCovariance(expected);
    SparseMatrix withTraces = covariance.ofCountsWithTraces(TAU_MS, NeuronPairs.rows(targets, trials.neurons()));
    double[] ratesHz = trials.ratesHz(expected.fittedTrials());
    IntStream candidates = Parallel.map(targets.length, i -> {
      double[] row = withTraces.row(targets[i]);
      double[] scores =
          Vectors.of(ratesHz.length, source -> score(row[source], ratesHz[targets[i]], ratesHz[source], covariance.samples()));
      scores[targets[i]] = 0;
      return Screening.candidates(scores, scores.length);
    }).stream().flatMapToInt(Arrays::stream);
    return IntStream.concat(Arrays.stream(targets), candidates).distinct().sorted().toArray();
  }

  /** A covariance in standard errors, if both neurons are Poisson processes. Less regular ones only get more candidates. */
  private static double score(double covariance, double targetHz, double sourceHz, double samples) {
    double ofCount = targetHz / 1000 * SpikeCounts.BIN_MS;
    double ofTrace = sourceHz / 1000 / (2 * TAU_MS);
    return ofCount * ofTrace > 0 ? covariance / Math.sqrt(ofCount * ofTrace / samples) : 0;
  }
}
