package io.entrain.job;

import io.entrain.analysis.LearnedReader;
import io.entrain.checkpoint.RestorePoint;
import io.entrain.comparison.SpikeTrains;
import io.entrain.config.ConfigException;
import io.entrain.coupling.CouplingEstimate;
import io.entrain.coupling.CouplingEstimate.Determined;
import io.entrain.coupling.CouplingEstimate.NotDetermined;
import io.entrain.coupling.CouplingEstimator;
import io.entrain.coupling.Couplings;
import io.entrain.coupling.HeldOutTrials;
import io.entrain.coupling.SingleTrialScore;
import io.entrain.coupling.SynapticWeights;
import io.entrain.experiment.Experiment;
import io.entrain.experiment.ExperimentDirectory;
import io.entrain.files.DataFileException;
import io.entrain.job.Identifiability.CheckpointScore;
import io.entrain.provenance.ResultInputs;
import io.entrain.recording.ConvertedRecording;
import io.entrain.recording.ConvertedRecording.Session;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Finds out whether the weights of a network predict single trials of the recording that it has learned.
 *
 * @param trials all trials of the recording
 * @param heldOutFold from 1; 0 if no trials are known to be held out
 * @param inputs those of the comparison, which name the tested weights
 * @param poorFit as in {@link CheckpointScore}, with which it is kept
 * @param baseline the couplings of the other folds, if they are estimated already
 */
record SingleTrialCheck(
    Path directory, Path recording, SpikeTrains trials, int heldOutFold, ResultInputs inputs, boolean poorFit,
    Optional<CouplingEstimate> baseline) {
  /**
   * Scores the tested checkpoint, keeps the score in the data directory beside those of other checkpoints, and warns if it is too low.
   *
   * @return the score, if there is one
   */
  Optional<SingleTrialScore> run(Reporter reporter) {
    int loop = inputs.checkpointLoop();
    Identifiability before = Identifiability.read(directory);
    boolean scoredBefore = heldOutFold == 0 && !before.scores().isEmpty();
    if (loop == 0 || scoredBefore || !Identifiability.learnedRecording(directory)) {
      return Optional.empty();
    }
    Identifiability after = reporter.during("estimating couplings from single trials", () -> addScore(before));
    after.write(directory);
    Identifiability.warning(directory, loop).ifPresent(reporter::warn);
    return after.scoreOf(loop);
  }

  private Identifiability addScore(Identifiability known) {
    if (heldOutFold == 0) {
      return known.withReason("no trials were held out to compare it with; convert with `folds`, and fit in a new directory");
    }
    Optional<Session> session = ConvertedRecording.session(recording);
    int controlTasks = session.map(Session::undisturbedTasks).orElse(Integer.MAX_VALUE);
    SpikeTrains recorded = trials.select(trial -> trial.task() < controlTasks);
    HeldOutTrials heldOut = new HeldOutTrials(recorded, heldOutFold);
    return switch (baseline.orElseGet(() -> CouplingEstimator.estimate(recorded.select(trial -> trial.fold() != heldOutFold - 1)))) {
      case NotDetermined(String reason) -> known.withReason(reason);
      case Determined(Couplings couplings) -> heldOut.exist()
          ? addScore(known, heldOut, couplings, recorded.neurons())
          : known.withReason("no task has both trials that were learned and trials that were held out");
    };
  }

  private Identifiability addScore(Identifiability known, HeldOutTrials heldOut, Couplings couplings, int neurons) {
    try {
      ExperimentDirectory opened = ExperimentDirectory.open(directory);
      Experiment experiment = Experiment.read(opened);
      LearnedReader.Restored network =
          new LearnedReader(opened, _ -> {}).restore(experiment, new RestorePoint.Loop(inputs.checkpointLoop()));
      SingleTrialScore score = heldOut.score(couplings, SynapticWeights.of(experiment.model(), network.synapses(experiment), neurons));
      return known.with(new CheckpointScore(inputs, score, poorFit));
    } catch (ConfigException | DataFileException e) {
      return known.withReason("its weights cannot be read, because " + e.getMessage());
    }
  }
}
