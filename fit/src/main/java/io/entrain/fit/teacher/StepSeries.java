package io.entrain.fit.teacher;

import java.util.List;

/**
 * Values by trial, step and channel. Trials may differ in length.
 *
 * @param trials the values of each trial at {@code step * channels + channel}; not copied
 */
public record StepSeries(int channels, double stepMs, List<float[]> trials) {
  /** The teacher takes steps of about this length. */
  private static final double USUAL_STEP_MS = 10;

  /** Rounds values to the precision of the teacher. */
  public static float[] floats(double[] values) {
    float[] floats = new float[values.length];
    for (int i = 0; i < values.length; i++) {
      floats[i] = (float) values[i];
    }
    return floats;
  }

  public int steps(int trial) {
    return trials.get(trial).length / channels;
  }

  /** The number of these steps in one step of the teacher. It is 1 if they are longer. */
  int merged() {
    return (int) Math.max(1, Math.floor(USUAL_STEP_MS / stepMs + 1e-9));
  }

  /** The number of steps of the teacher in one of these. It is 1 if they are shorter. */
  int divided() {
    return (int) Math.max(1, Math.round(stepMs / USUAL_STEP_MS));
  }

  double teacherStepMs() {
    return stepMs * merged() / divided();
  }

  int teacherSteps(int trial) {
    return Math.ceilDiv(steps(trial), merged()) * divided();
  }
}
