package io.entrain.sweep;

import io.entrain.metrics.TestCorrelations;
import io.entrain.metrics.TestResults;
import io.entrain.provenance.NetworkReleases;
import java.nio.file.Path;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * What became of one network of a sweep. Measures are those of {@code entrain test}, averaged over tasks; NaN unless it is complete.
 *
 * @param reason why it is not complete, in one line; otherwise empty
 * @param loops number of loops that it was trained for
 * @param correlation correlation of the mean current over trials with the target, mean over neurons
 * @param explained share of the variance of the targets that the network explains
 * @param release as in {@link NetworkReleases#of}; empty unless it is complete
 */
public record NetworkResult(
    Combination combination,
    Path directory,
    State state,
    String reason,
    int loops,
    int trials,
    double rateHz,
    double correlation,
    double explained,
    String release) {
  /** State of a network. */
  public enum State {
    /** Trained and tested. */
    COMPLETE,
    /** It was interrupted, or not started. The same sweep continues it. */
    STOPPED,
    /** Something was wrong with this network. The same sweep tries it again. */
    FAILED
  }

  /** A network that is not complete. */
  static NetworkResult incomplete(Combination combination, Path directory, State state, String reason, int loops) {
    return new NetworkResult(combination, directory, state, reason, loops, 0, Double.NaN, Double.NaN, Double.NaN, "");
  }

  /** A network that was tested. */
  static NetworkResult complete(Combination combination, Path directory, TestResults test) {
    return new NetworkResult(
        combination, directory, State.COMPLETE, "", test.checkpointLoop(), test.trials(),
        mean(test, task -> test.tasks().get(task).meanRateHz()),
        mean(test, task -> TestCorrelations.Summary.of(test.correlations().get(task).meanOfTrials()).mean()),
        mean(test, task -> test.correlations().get(task).explainedShare()), NetworkReleases.of(directory));
  }

  private static double mean(TestResults test, ToDoubleFunction<Integer> ofTask) {
    return IntStream.range(0, test.tasks().size()).boxed().mapToDouble(ofTask).average().orElse(Double.NaN);
  }
}
