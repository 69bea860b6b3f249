package io.entrain.config;

/**
 * Timing of one trial. Durations are in ms, as set by the user. All step counts of the engine are derived here, as
 * {@code rint(duration / dt)}.
 */
public record TimeConfig(
    double dtMs,
    double stimOnMs,
    double stimOffMs,
    double trainDurationMs,
    double learnEveryMs,
    double widMs,
    double u0SkipMs,
    double synapticDelayMs,
    double leadInMs,
    double feedForwardEveryMs) {
  /** The same with another duration after stim_off. */
  public TimeConfig withDuration(double durationMs) {
    return new TimeConfig(
        dtMs, stimOnMs, stimOffMs, durationMs, learnEveryMs, widMs, u0SkipMs, synapticDelayMs, leadInMs, feedForwardEveryMs);
  }

  /** Duration of a trial, ms. */
  public double trainTimeMs() {
    return stimOffMs + trainDurationMs;
  }

  /** Steps of a trial. */
  public int steps() {
    return steps(trainTimeMs());
  }

  public int stimOnStep() {
    return steps(stimOnMs);
  }

  public int stimOffStep() {
    return steps(stimOffMs);
  }

  /** Steps between two updates of the plastic weights. */
  public int learningInterval() {
    return steps(learnEveryMs);
  }

  /** Half width of the rolling window, steps. */
  public int halfWindowSteps() {
    return steps(widMs);
  }

  /** Steps of the initial pass that are not measured. */
  public int skippedSteps() {
    return steps(u0SkipMs);
  }

  /** Whether a training loop updates the weights before {@code step}. */
  public boolean updatesWeights(int step) {
    return step > stimOffStep() && step % learningInterval() == 0;
  }

  /** The first step after {@code step} before which a training loop updates the weights. */
  public int nextUpdate(int step) {
    return (Math.max(step, stimOffStep()) / learningInterval() + 1) * learningInterval();
  }

  /** Row of the targets, from 0, for an update of the weights before {@code step}. */
  public int targetRow(int step) {
    return step / learningInterval() - stimOffStep() / learningInterval() - 1;
  }

  /** Row of the targets that neurons see in a step of a guided loop: that of the next update of the weights, or the last one. */
  public int guidingRow(int step) {
    return Math.min(targetRow(nextUpdate(step)), targetRows() - 1);
  }

  /** Synaptic delay, steps. */
  public int delaySteps() {
    return steps(synapticDelayMs);
  }

  /** Steps between samples of the synaptic current: one sample per ms, or one per step if dt is 1 ms or longer. */
  public int samplePeriod() {
    return (int) Math.max(1, Math.rint(1 / dtMs));
  }

  /** Rows of a target: one for each update of the weights in a trial. */
  public int targetRows() {
    return (int) Math.rint((double) (steps() - stimOffStep()) / learningInterval());
  }

  /** Steps for which a rate of feed-forward neurons holds. */
  public int feedForwardInterval() {
    return Math.max(1, steps(feedForwardEveryMs));
  }

  /** Rows of the rates of feed-forward neurons: one for each {@link #feedForwardInterval} after stim_off. */
  public int feedForwardRows() {
    return Math.ceilDiv(steps() - stimOffStep(), feedForwardInterval());
  }

  /** The last step before feed-forward neurons begin to fire. */
  public int silentSteps() {
    return stimOffStep() - steps(leadInMs);
  }

  /**
   * Row of the rates of feed-forward neurons, from 0, in a step after {@link #silentSteps}: before stim_off, they have those of the first.
   */
  public int feedForwardRow(int step) {
    return Math.max(0, step - stimOffStep() - 1) / feedForwardInterval();
  }

  /** Rows of the external stimulus. */
  public int stimulusRows() {
    return stimOffStep() - stimOnStep();
  }

  /** Steps in a duration. */
  public int steps(double ms) {
    return Math.toIntExact((long) Math.rint(ms / dtMs));
  }
}
