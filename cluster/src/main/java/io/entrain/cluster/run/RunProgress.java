package io.entrain.cluster.run;

/**
 * Progress of a run.
 *
 * @param baseLoop loop of the checkpoint from which the run started; 0: none; {@link #NOT_BEGUN}: it has not started
 * @param completedLoop highest completed loop, even if a recovery has to repeat it; 0: none
 * @param checkpointLoop loop of the newest checkpoint of this run; 0: none
 * @param best score of the best checkpoint, the mean over tasks of their last correlations; NaN: none
 */
public record RunProgress(int baseLoop, int completedLoop, int checkpointLoop, double best) {
  /** Base loop of a run that has not started. */
  public static final int NOT_BEGUN = -1;

  public static final RunProgress NONE = new RunProgress(NOT_BEGUN, 0, 0, Double.NaN);

  public boolean hasBegun() {
    return baseLoop != NOT_BEGUN;
  }

  /** Whether an epoch may start from a checkpoint of this loop: it must belong to this run, or be the one from which the run started. */
  public boolean canBeginFrom(int loop) {
    return !hasBegun() || loop >= Math.max(1, baseLoop) && loop <= Math.max(baseLoop, checkpointLoop);
  }

  /**
   * The progress when training starts.
   *
   * @param loop loop of the restored checkpoint; 0: none
   * @param bestBefore score of the best checkpoint before this run; NaN: none, or not comparable
   */
  public RunProgress begun(int loop, double bestBefore) {
    return new RunProgress(loop, loop, 0, bestBefore);
  }

  /** The progress after a loop, which may be a repetition. */
  public RunProgress completed(int loop) {
    return new RunProgress(baseLoop, Math.max(completedLoop, loop), checkpointLoop, best);
  }

  /**
   * The progress after a checkpoint was saved.
   *
   * @param newBest score of the best checkpoint, including this one
   */
  public RunProgress saved(int loop, double newBest) {
    return new RunProgress(baseLoop, Math.max(completedLoop, loop), loop, newBest);
  }
}
