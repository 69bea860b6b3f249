package io.entrain.training;

import io.entrain.training.TrainOptions.ValidationInterval;
import io.entrain.training.checkpoint.Checkpoint;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.checkpoint.TaskCorrelations;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Where training starts.
 *
 * @param loop loop of the restored checkpoint; 0: training starts from the beginning
 * @param correlations correlations of the tasks after this loop
 * @param best score of the best checkpoint so far ({@link TrainingPlan#score}); NaN if there is none
 * @param curve passes the results of the loops up to this one to its argument
 */
public record StartingPoint(int loop, TaskCorrelations correlations, double best, Consumer<Consumer<LoopSummary>> curve) {
  public static StartingPoint beginning(int tasks) {
    return new StartingPoint(0, TaskCorrelations.none(tasks), Double.NaN, _ -> {});
  }

  /**
   * The state after a loop, as the checkpoints record it.
   *
   * @param loop loop of the restored checkpoint; 0: none
   * @param directory the data directory, with its learning curve
   * @param options options of the run; they choose the measure of the best checkpoint
   * @param tasks number of tasks. A checkpoint with another number of correlations cannot be compared
   * @param warnings receives one line for each damaged mark of the best checkpoint
   */
  public static StartingPoint after(
      int loop, CheckpointStore store, Path directory, TrainOptions options, int tasks, Consumer<String> warnings) {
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
    double best = store.best(warnings).map(checkpoint -> score(checkpoint, loop, directory, options, tasks)).orElse(Double.NaN);
    return new StartingPoint(loop, correlations, best, action -> LearningCurveFile.forEach(directory, summary -> {
      if (summary.loop() <= loop) {
        action.accept(summary);
      }
    }));
  }

  /** Checkpoints record only what was measured in training. The learning curve also has the validation. */
  private static double score(Checkpoint checkpoint, int lastLoop, Path directory, TrainOptions options, int tasks) {
    ValidationInterval validation = options.validation();
    if (validation != null) {
      return LearningCurveFile.find(directory, checkpoint.loop()).filter(summary -> summary.loop() <= lastLoop)
          .map(summary -> summary.validatedScore(validation.trials())).orElse(Double.NaN);
    }
    return checkpoint.correlations().tasks() == tasks ? checkpoint.correlations().mean() : Double.NaN;
  }

  /** The same point with the recorded score of the best checkpoint. */
  public StartingPoint withBest(double score) {
    return new StartingPoint(loop, correlations, score, curve);
  }
}
