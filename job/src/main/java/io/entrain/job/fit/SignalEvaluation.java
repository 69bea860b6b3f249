package io.entrain.job.fit;

import io.entrain.comparison.RecordingFile;
import io.entrain.fit.network.Estimates;
import io.entrain.fit.signals.SignalScore;
import io.entrain.job.Identifiability;
import io.entrain.job.JobContext;
import io.entrain.job.Reporter;
import io.entrain.job.Warning;
import io.entrain.result.provenance.NetworkReleases;
import io.entrain.result.provenance.ProvenanceFile;
import io.entrain.result.provenance.StoredNetwork;
import io.entrain.result.provenance.StoredResult;
import io.entrain.result.table.PredictedTrialsFile;
import io.entrain.training.TestedNetwork;
import io.entrain.training.checkpoint.RestorePoint;
import io.entrain.training.checkpoint.WeightsId;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.NeuronAttributes;
import io.entrain.training.output.ResultFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Scores a network that has learned single trials, and stores its predictions. Means over trials are neither simulated nor compared. */
record SignalEvaluation(ExperimentDirectory directory, RecordingFile recording, Reporter reporter) {
  /**
   * Returns the score; empty if no trials are held out.
   *
   * @param estimates gives those of the training trials
   * @param repeated whether the directory has the trials of an earlier evaluation of these weights
   */
  Optional<SignalScore> run(WeightsId weights, Supplier<Estimates> estimates, boolean repeated) {
    StoredNetwork stored = StoredNetwork.in(directory);
    Path summary = directory.path().resolve(ProvenanceFile.FIT_SUMMARY);
    Optional<SignalScore> score = repeated && Files.exists(summary) ? SignalScore.read(summary) : score(stored, weights, estimates.get());
    score.ifPresent(known -> reporter.report(new FitJob.SingleTrialsScored(known, weights.loop())));
    NeuronAttributes.imaging(directory.path()).ifPresent(clause -> reporter.warn(Warning.Kind.RECORDING, clause));
    if (!NetworkReleases.hasTodaysMethod(directory.path())) {
      reporter.warn(
          Warning.Kind.UNKNOWN_PROVENANCE,
          "Another method has made this network, so it has learned another GLM than the one beside it. A fit in a new directory learns "
              + "this one.");
    }
    Identifiability.warning(stored, weights.loop()).ifPresent(reporter::warn);
    return score;
  }

  private Optional<SignalScore> score(StoredNetwork stored, WeightsId weights, Estimates estimates) {
    JobContext context = reporter.context();
    int trials = Math.ceilDiv(SignalScoring.MIN_BATCH_TRIALS, directory.files().tasks());
    SignalScoring.Result result = context.onHardware(directory, trials, source -> {
      RestorePoint point = FitEvaluation.restorePoint(weights.loop());
      TestedNetwork network = TestedNetwork.open(source, point, context.parallelism(), reporter::warn);
      return SignalScoring.score(network, directory.files(), estimates, recording, reporter);
    });
    ResultFiles.FIT.removeFrom(directory.path(), List.of(directory.path().resolve(ProvenanceFile.FIT_SUMMARY)));
    if (stored.results().comparison().filter(earlier -> earlier.state() != StoredResult.State.CURRENT).isPresent()) {
      ResultFiles.COMPARISON.removeFrom(directory.path(), List.of()); // it belongs to the result that is replaced
    }
    PredictedTrialsFile.write(result.trials(), directory.path(), stored.config().digest(), weights);
    return result.score();
  }
}
