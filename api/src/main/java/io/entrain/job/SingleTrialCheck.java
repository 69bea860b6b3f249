package io.entrain.job;

import io.entrain.analysis.LearnedReader;
import io.entrain.checkpoint.RestorePoint;
import io.entrain.comparison.SessionTrials;
import io.entrain.config.ConfigException;
import io.entrain.coupling.CouplingEstimate;
import io.entrain.coupling.CouplingEstimate.NotDetermined;
import io.entrain.coupling.HeldOutTrials;
import io.entrain.coupling.SingleTrialScore;
import io.entrain.coupling.SynapticWeights;
import io.entrain.experiment.Experiment;
import io.entrain.experiment.ExperimentDirectory;
import io.entrain.files.DataFileException;
import io.entrain.fit.data.TrainingTrials;
import io.entrain.fit.method.FitMethod;
import io.entrain.fit.network.Estimates;
import io.entrain.job.Identifiability.CheckpointScore;
import io.entrain.network.SynapseTable;
import io.entrain.provenance.ResultInputs;
import io.entrain.provenance.StoredNetwork;
import io.entrain.recording.SessionPart;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds out whether the weights of a network predict single trials of the recording that it has learned.
 *
 * @param estimates those of the other folds
 * @param sessions all sessions of the recording
 * @param heldOutFold from 1; 0 if no trials are known to be held out
 * @param inputs those of the comparison, which name the tested weights
 * @param poorFit as in {@link CheckpointScore}, with which it is kept
 */
record SingleTrialCheck(
    StoredNetwork stored, Supplier<Estimates> estimates, List<SessionTrials> sessions, int heldOutFold, ResultInputs inputs,
    boolean poorFit) {
  /** Of a larger study, so many sessions at equal distances are checked. */
  private static final int MAX_SESSIONS = 20;

  /**
   * Scores the tested checkpoint, keeps the score in the data directory beside those of other checkpoints, and warns if it is too low.
   *
   * @return the score, if there is one
   */
  Optional<SingleTrialScore> run(Reporter reporter) {
    int loop = inputs.checkpointLoop();
    Identifiability before = Identifiability.read(stored);
    boolean scoredBefore = heldOutFold == 0 && !before.scores().isEmpty();
    if (loop == 0 || scoredBefore || !Identifiability.learnedRecording(stored.path())) {
      return Optional.empty();
    }
    Identifiability after = reporter.during("estimating couplings from single trials", () -> addScore(before));
    after.write(stored.path());
    Identifiability.warning(stored, loop).ifPresent(reporter::warn);
    return after.scoreOf(loop);
  }

  private Identifiability addScore(Identifiability known) {
    if (FitMethod.of(stored.config()).whyNoCouplings().isPresent()) {
      return known;
    }
    if (heldOutFold == 0) {
      boolean single = sessions.stream().allMatch(session -> session.part().trials().length == 1);
      return known.withReason(
          single
              ? "it has a single trial; to hold out a part, list segments of equal length as `trials`, and convert with `folds`"
              : "no trials were held out to compare it with; convert with `folds`, and fit in a new directory");
    }
    List<TrainingTrials> training = estimates.get().training().sessions();
    int count = Math.min(sessions.size(), MAX_SESSIONS);
    List<Integer> sample = IntStream.range(0, count).mapToObj(i -> i * sessions.size() / count).toList();
    List<String> reasons = SessionPart.map(sample, session -> couplings(training.get(session))).stream()
        .flatMap(estimate -> estimate instanceof NotDetermined(String reason) ? Stream.of(reason) : Stream.empty()).toList();
    return 2 * reasons.size() > count
        ? known.withReason((count == 1 ? "" : "in " + reasons.size() + " of " + count + " checked sessions, ") + reasons.getFirst())
        : addScore(known, sample, training);
  }

  private CouplingEstimate couplings(TrainingTrials session) {
    return estimates.get().couplings(session, new int[session.part().neurons().length], List.of(), OptionalDouble.empty());
  }

  private Identifiability addScore(Identifiability known, List<Integer> sample, List<TrainingTrials> training) {
    int controls = estimates.get().training().description().undisturbedTasks();
    try {
      ExperimentDirectory opened = stored.directory();
      Experiment experiment = Experiment.read(opened);
      LearnedReader.Restored network =
          new LearnedReader(opened, _ -> {}).restore(experiment, new RestorePoint.Loop(inputs.checkpointLoop()));
      SynapseTable plastic = network.synapses(experiment);
      List<SingleTrialScore> scores = SessionPart.map(sample, index -> {
        SessionTrials session = sessions.get(index);
        HeldOutTrials heldOut = new HeldOutTrials(session.read().select(trial -> trial.task() < controls), heldOutFold);
        return couplings(training.get(index)).ifDetermined().filter(_ -> heldOut.exist())
            .map(found -> heldOut.score(found, SynapticWeights.of(experiment.model(), plastic, session.part().neurons())));
      }).stream().flatMap(Optional::stream).toList();
      return scores.isEmpty()
          ? known.withReason("no task has both trials that were learned and trials that were held out")
          : known.with(new CheckpointScore(inputs, SingleTrialScore.mean(scores), poorFit));
    } catch (ConfigException | DataFileException e) {
      return known.withReason("its weights cannot be read, because " + e.getMessage());
    }
  }
}
