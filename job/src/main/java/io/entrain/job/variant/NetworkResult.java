package io.entrain.job.variant;

import io.entrain.engine.linalg.Vectors;
import io.entrain.fit.method.FitMethod;
import io.entrain.result.provenance.NetworkReleases;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.ExperimentFiles;
import io.entrain.training.metrics.TestCorrelations;
import io.entrain.training.metrics.TestResults;
import java.nio.file.Path;
import java.util.List;

/**
 * What became of one network of a sweep. Measures are those of {@code entrain test}, averaged over tasks; NaN unless it is complete.
 * A network with signals has only a rate, because each of its trials has other targets.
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

  /** The name of its directory. */
  public String name() {
    return String.valueOf(directory.getFileName());
  }

  /** A network that is not complete. */
  static NetworkResult incomplete(Combination combination, Path directory, State state, String reason, int loops) {
    return new NetworkResult(combination, directory, state, reason, loops, 0, Double.NaN, Double.NaN, Double.NaN, "");
  }

  /** A network that was tested. Its scores are those of the trained tasks, so that no predicted stimulation helps to select it. */
  static NetworkResult complete(Combination combination, Path directory, TestResults test) {
    ExperimentFiles files = ExperimentDirectory.open(directory).files();
    List<TestCorrelations> trained = files.ofTrainedTasks(test.correlations());
    boolean means = FitMethod.of(files.config()).learnsMeanResponses();
    return new NetworkResult(
        combination, directory, State.COMPLETE, "", test.checkpointLoop(), test.trials(),
        Vectors.mean(test.tasks(), TestResults.Task::meanRateHz),
        means ? Vectors.mean(trained, task -> TestCorrelations.Summary.of(task.meanOfTrials()).mean()) : Double.NaN,
        means ? Vectors.mean(trained, TestCorrelations::explainedShare) : Double.NaN, NetworkReleases.of(directory));
  }
}
