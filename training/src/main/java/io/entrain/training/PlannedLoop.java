package io.entrain.training;

/**
 * What to do in a training loop.
 *
 * @param loop number of the loop, from 1
 * @param task index of the task, from 0
 * @param validationTrials number of trials without learning that follow, for each task; 0: none
 * @param check whether these trials only serve to find mistakes: the user did not ask for their results
 * @param guidance part of the target that neurons see in place of the same part of their synaptic current; 0: none
 * @param last whether the run is planned to end with this loop
 */
public record PlannedLoop(int loop, int task, boolean measure, int validationTrials, boolean check, double guidance, boolean last) {
  /** A loop after which the run goes on. */
  public PlannedLoop(int loop, int task, boolean measure, int validationTrials, boolean check, double guidance) {
    this(loop, task, measure, validationTrials, check, guidance, false);
  }

  /** A loop without guidance, whose validation, if there is one, the user has asked for. */
  public PlannedLoop(int loop, int task, boolean measure, int validationTrials) {
    this(loop, task, measure, validationTrials, false, 0);
  }

  boolean guided() {
    return guidance > 0;
  }
}
