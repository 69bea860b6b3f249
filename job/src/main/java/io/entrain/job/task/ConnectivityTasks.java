package io.entrain.job.task;

import io.entrain.comparison.RecordingFile;
import io.entrain.comparison.SpikeTrains;
import io.entrain.engine.linalg.SparseMatrix;
import io.entrain.files.SafeText;
import io.entrain.fit.coupling.HeldOutTrials;
import io.entrain.fit.coupling.SingleTrialScore;
import io.entrain.fit.coupling.SynapticWeights;
import java.util.List;
import java.util.Optional;

/**
 * Scores the weights of each session by the single trials that were held out.
 *
 * @param heldOutFold from 1
 */
public record ConnectivityTasks(TaskRecording recording, int heldOutFold, List<Session> sessions)
    implements Subtasks<ConnectivityTasks.Result> {
  /**
   * What is scored in a session.
   *
   * @param index its position in the recording
   * @param tauMs the time constant of the couplings
   * @param couplings those that were estimated from the training trials
   * @param weights those of the network
   */
  public record Session(int index, String name, double tauMs, SparseMatrix couplings, List<SynapticWeights> weights) {}

  /** {@code score}: empty if too few trials were held out. */
  public record Result(Optional<SingleTrialScore> score) {}

  @Override
  public List<String> names() {
    return sessions.stream().map(session -> "checking the connectivity (" + SafeText.printable(session.name) + ")").toList();
  }

  @Override
  public double seconds(int task) {
    return SESSION_SECONDS_PER_NEURON * sessions.get(task).couplings.size();
  }

  @Override
  public Class<Result> resultType() {
    return Result.class;
  }

  @Override
  public Result run(int task, Worker worker) {
    return score(task, recording.open(worker));
  }

  /** Runs a task with a recording that is open already. */
  public Result score(int task, RecordingFile opened) {
    Session session = sessions.get(task);
    int controls = opened.session().undisturbedTasks();
    SpikeTrains trials = opened.trials(heldOutFold).get(session.index).read().firstTasks(controls);
    return new Result(
        Optional.of(new HeldOutTrials(trials, heldOutFold)).filter(HeldOutTrials::exist)
            .map(heldOut -> heldOut.score(session.tauMs, session.couplings, session.weights)));
  }
}
