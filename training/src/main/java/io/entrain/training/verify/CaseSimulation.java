package io.entrain.training.verify;

/**
 * Simulates a case. All random numbers come from the file. One instance runs one case, with its loops in order. Outcomes contain the arrays
 * that a case file may have for a loop, trial or initial pass, with the same names.
 */
interface CaseSimulation extends AutoCloseable {
  @FunctionalInterface
  interface Factory {
    CaseSimulation create(CaseParameters parameters, CaseInputs inputs, VerifyOptions options);
  }

  /** Returns P before the first loop: {@code P0}, {@code P_offsets}. */
  CaseOutcome initialCovariance();

  /** Runs a training loop, counted from 1; the outcome of the first one also contains {@code v_trace} and {@code u_trace}. */
  CaseOutcome trainingLoop(int loop);

  /**
   * Replaces the weights and covariances from which the next loop starts.
   *
   * @param learned these arrays of a {@link #trainingLoop}
   */
  void startFrom(CaseOutcome learned);

  /** Runs a test trial of a task, both counted from 0. */
  CaseOutcome testTrial(int trial, int task);

  CaseOutcome initialPass();

  @Override
  default void close() {}
}
