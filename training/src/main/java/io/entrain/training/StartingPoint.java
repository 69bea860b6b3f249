package io.entrain.training;

import io.entrain.checkpoint.Checkpoint;
import io.entrain.checkpoint.CheckpointStore;
import io.entrain.checkpoint.TaskCorrelations;
import io.entrain.training.TrainOptions.ValidationInterval;
import java.util.List;
import java.util.function.Consumer;

/**
 * Where training starts.
 *
 * @param loop loop of the restored checkpoint; 0: training starts from the beginning
 * @param correlations correlations of the tasks after this loop
 * @param best score of the best checkpoint so far ({@link TrainingPlan#score}); NaN if there is none
 * @param curve results of the loops up to this one
 */
public record StartingPoint(int loop, TaskCorrelations correlations, double best, List<LoopSummary> curve) {
  public StartingPoint {
    curve = List.copyOf(curve);
  }

  public static StartingPoint beginning(int tasks) {
    return new StartingPoint(0, TaskCorrelations.none(tasks), Double.NaN, List.of());
  }

  /**
   * The state after a loop, as the checkpoints record it.
   *
   * @param loop loop of the restored checkpoint; 0: none
   * @param curve learning curve of the directory
   * @param options options of the run; they choose the measure of the best checkpoint
   * @param tasks number of tasks. A checkpoint with another number of correlations cannot be compared
   * @param warnings receives one line for each damaged mark of the best checkpoint
   */
  public static StartingPoint after(
      int loop, CheckpointStore store, List<LoopSummary> curve, TrainOptions options, int tasks, Consumer<String> warnings) {
    if (loop == 0) {
      return beginning(tasks);
    }
    TaskCorrelations correlations =
        store.list().stream()
            .filter(checkpoint -> checkpoint.loop() == loop)
            .map(Checkpoint::correlations)
            .filter(saved -> saved.tasks() == tasks)
            .findFirst()
            .orElseGet(() -> TaskCorrelations.none(tasks));
    List<LoopSummary> before = curve.stream().filter(summary -> summary.loop() <= loop).toList();
    double best = store.best(warnings).map(checkpoint -> score(checkpoint, before, options, tasks)).orElse(Double.NaN);
    return new StartingPoint(loop, correlations, best, before);
  }

  /** Checkpoints record only what was measured in training. The learning curve also has the validation. */
  private static double score(Checkpoint checkpoint, List<LoopSummary> curve, TrainOptions options, int tasks) {
    ValidationInterval validation = options.validation();
    if (validation != null) {
      return curve.stream()
          .filter(summary -> summary.loop() == checkpoint.loop())
          .mapToDouble(summary -> summary.validatedScore(validation.trials()))
          .findFirst()
          .orElse(Double.NaN);
    }
    return checkpoint.correlations().tasks() == tasks ? checkpoint.correlations().mean() : Double.NaN;
  }

  /** The same point with the recorded score of the best checkpoint. */
  public StartingPoint withBest(double score) {
    return new StartingPoint(loop, correlations, score, curve);
  }
}
