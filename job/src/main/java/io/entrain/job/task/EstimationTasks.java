package io.entrain.job.task;

import io.entrain.fit.data.SessionEstimator;
import io.entrain.fit.data.TrainingSet;
import io.entrain.recordings.SessionNotes;
import java.util.List;

/**
 * Computes an estimate for each session of a recording.
 *
 * @param heldOutFold from 1; 0: none
 * @param predicted the stimulations that are not learned
 * @param work the name of what is done, such as {@code estimating couplings}
 * @param neurons the number of neurons of each estimator
 */
public record EstimationTasks<R>(
    TaskRecording recording, int heldOutFold, List<String> predicted, String work, List<SessionEstimator<R>> estimators,
    List<Integer> neurons) implements Subtasks<R> {
  @Override
  public List<String> names() {
    return estimators.stream().map(each -> work + " (" + SessionNotes.names(each.sessions()) + ")").toList();
  }

  @Override
  public double seconds(int task) {
    return SESSION_SECONDS_PER_NEURON * neurons.get(task);
  }

  @Override
  public Class<R> resultType() {
    return estimators.getFirst().resultType();
  }

  @Override
  public R run(int task, Worker worker) {
    return estimators.get(task).estimate(TrainingSet.of(recording.open(worker), heldOutFold, predicted));
  }
}
