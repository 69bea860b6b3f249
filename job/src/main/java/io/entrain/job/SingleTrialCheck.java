package io.entrain.job;

import io.entrain.analysis.LearnedReader;
import io.entrain.comparison.RecordingFile;
import io.entrain.comparison.SessionTrials;
import io.entrain.config.ConfigException;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.files.DataFileException;
import io.entrain.fit.coupling.CouplingEstimate;
import io.entrain.fit.coupling.CouplingEstimate.NotDetermined;
import io.entrain.fit.coupling.SingleTrialScore;
import io.entrain.fit.coupling.SynapticWeights;
import io.entrain.fit.network.Estimates;
import io.entrain.fit.network.SessionCouplingEstimator;
import io.entrain.job.Identifiability.CheckpointScore;
import io.entrain.job.task.ConnectivityTasks;
import io.entrain.job.task.TaskRecording;
import io.entrain.network.SynapseTable;
import io.entrain.recordings.SessionPart;
import io.entrain.result.provenance.ResultInputs;
import io.entrain.result.provenance.StoredNetwork;
import io.entrain.training.checkpoint.RestorePoint;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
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
    StoredNetwork stored, Supplier<Estimates> estimates, RecordingFile recording, List<SessionTrials> sessions, int heldOutFold,
    ResultInputs inputs, boolean poorFit) {
  /** Of a larger study, so many sessions at equal distances are checked. */
  private static final int MAX_SESSIONS = 20;

  private static final String PHASE = "estimating couplings from single trials";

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
    Identifiability after = reporter.during(PHASE, () -> addScore(before, reporter));
    after.write(stored.path());
    Identifiability.warning(stored, loop).ifPresent(reporter::warn);
    return after.scoreOf(loop);
  }

  private Identifiability addScore(Identifiability known, Reporter reporter) {
    if (Identifiability.whyNever(stored.config()).isPresent()) {
      return known;
    }
    if (heldOutFold == 0) {
      boolean single = sessions.stream().allMatch(session -> session.part().trials().length == 1);
      return known.withReason(
          single
              ? "it has a single trial; to hold out a part, list segments of equal length as `trials`, and convert with `folds`"
              : "no trials were held out to compare it with; convert with `folds`, and fit in a new directory");
    }
    List<Integer> sample = Arrays.stream(Vectors.evenlySpaced(sessions.size(), MAX_SESSIONS)).boxed().toList();
    int count = sample.size();
    List<CouplingEstimate> couplings = estimates.get()
        .couplings(sample.stream().map(session -> SessionCouplingEstimator.ofControls(sessions.get(session).part())).toList(), reporter);
    List<String> reasons =
        couplings.stream().flatMap(estimate -> estimate instanceof NotDetermined(String reason) ? Stream.of(reason) : Stream.empty())
            .toList();
    return 2 * reasons.size() > count ? known.withReason(describe(reasons, count)) : addScore(known, sample, couplings, reporter);
  }

  /** Each reason with the number of the checked sessions for which it holds, the most frequent one first. */
  static String describe(List<String> reasons, int checkedSessions) {
    if (checkedSessions == 1) {
      return reasons.getFirst();
    }
    return reasons.stream().distinct().sorted(Comparator.comparingInt(reason -> -Collections.frequency(reasons, reason)))
        .map(reason -> "in " + Collections.frequency(reasons, reason) + " of " + checkedSessions + " checked sessions, " + reason)
        .collect(Collectors.joining("; "));
  }

  /** {@code couplings}: those of each session of the sample. */
  private Identifiability addScore(Identifiability known, List<Integer> sample, List<CouplingEstimate> couplings, Reporter reporter) {
    ConnectivityTasks tasks;
    try {
      tasks = tasks(sample, couplings);
    } catch (ConfigException | DataFileException e) {
      return known.withReason("its weights cannot be read, because " + e.getMessage());
    }
    List<ConnectivityTasks.Result> results =
        DividedWork.ofEvaluation(stored.path(), tasks, task -> tasks.score(task, recording), PHASE, reporter.context());
    List<SingleTrialScore> scores = results.stream().flatMap(result -> result.score().stream()).toList();
    return scores.isEmpty()
        ? known.withReason("too few trials of a condition were held out to know how single trials differ from their mean")
        : known.with(new CheckpointScore(inputs, SingleTrialScore.mean(scores), poorFit));
  }

  private ConnectivityTasks tasks(List<Integer> sample, List<CouplingEstimate> couplings) {
    ExperimentDirectory opened = stored.directory();
    Experiment experiment = Experiment.read(opened);
    SynapseTable plastic =
        new LearnedReader(opened, _ -> {}).restore(experiment, new RestorePoint.Loop(inputs.checkpointLoop())).synapses();
    List<Optional<ConnectivityTasks.Session>> checked = Parallel.map(sample.size(), i -> couplings.get(i).ifDetermined().map(found -> {
      SessionPart part = sessions.get(sample.get(i)).part();
      List<SynapticWeights> weights = SynapticWeights.of(experiment.model(), plastic, part.neurons());
      return new ConnectivityTasks.Session(sample.get(i), part.name(), found.tauMs(), found.incoming(), weights);
    }));
    return new ConnectivityTasks(
        TaskRecording.of(recording), heldOutFold, checked.stream().flatMap(Optional::stream).toList());
  }
}
