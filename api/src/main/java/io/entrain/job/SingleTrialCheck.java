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
import io.entrain.recording.ConvertedRecording;
import io.entrain.recording.ConvertedRecording.Session;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Finds out whether the weights of a network predict single trials of the recording that it has learned.
 *
 * @param trials all trials of the recording
 * @param heldOutFold from 1; 0 if no trials are known to be held out
 * @param poorFit as in {@link Identifiability}, with which it is kept
 * @param baseline the couplings of the other folds, if they are estimated already
 */
record SingleTrialCheck(
    Path directory, Path recording, SpikeTrains trials, int heldOutFold, boolean poorFit, Optional<CouplingEstimate> baseline) {
  /**
   * Scores the tested checkpoint and the newest one, keeps the scores in the data directory, and warns if they are too low.
   *
   * @return the score of the tested checkpoint, if one was computed
   */
  Optional<SingleTrialScore> run(int testedLoop, Reporter reporter) {
    boolean scoredBefore = heldOutFold == 0 && !Identifiability.read(directory).scores().isEmpty();
    if (scoredBefore || !Identifiability.learnedRecording(directory)) {
      return Optional.empty();
    }
    Identifiability result = reporter.during("estimating couplings from single trials", () -> score(testedLoop));
    result.write(directory);
    Identifiability.warning(directory, testedLoop).ifPresent(reporter::warn);
    return result.scores().stream().filter(each -> each.loop() == testedLoop).map(CheckpointScore::score).findFirst();
  }

  private Identifiability score(int testedLoop) {
    if (heldOutFold == 0) {
      return Identifiability.unknown("no trials were held out to compare it with; convert with `folds`, and fit in a new directory");
    }
    Optional<Session> session = ConvertedRecording.session(recording);
    int controlTasks = session.map(Session::undisturbedTasks).orElse(Integer.MAX_VALUE);
    SpikeTrains recorded = trials.select(trial -> trial.task() < controlTasks);
    HeldOutTrials heldOut = new HeldOutTrials(recorded, heldOutFold);
    return switch (baseline.orElseGet(() -> CouplingEstimator.estimate(recorded.select(trial -> trial.fold() != heldOutFold - 1)))) {
      case NotDetermined(String reason) -> Identifiability.unknown(reason);
      case Determined(Couplings couplings) -> heldOut.exist()
          ? scores(testedLoop, heldOut, couplings, recorded.neurons())
          : Identifiability.unknown("no task has both trials that were learned and trials that were held out");
    };
  }

  private Identifiability scores(int testedLoop, HeldOutTrials heldOut, Couplings couplings, int neurons) {
    try {
      ExperimentDirectory opened = ExperimentDirectory.open(directory);
      Experiment experiment = Experiment.read(opened);
      LearnedReader reader = new LearnedReader(opened, _ -> {});
      LearnedReader.Restored newest = reader.restore(experiment, new RestorePoint.Latest());
      List<LearnedReader.Restored> networks = testedLoop == 0 || testedLoop == newest.loop()
          ? List.of(newest)
          : List.of(reader.restore(experiment, new RestorePoint.Loop(testedLoop)), newest);
      return new Identifiability(
          networks.stream().map(
              network -> new CheckpointScore(
                  network.loop(), heldOut.score(couplings, SynapticWeights.of(experiment.model(), network.synapses(experiment), neurons))))
              .toList(),
          "", poorFit);
    } catch (ConfigException | DataFileException e) {
      return Identifiability.unknown("its weights cannot be read, because " + e.getMessage());
    }
  }
}
