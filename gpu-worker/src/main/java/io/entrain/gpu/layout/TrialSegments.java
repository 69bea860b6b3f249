package io.entrain.gpu.layout;

import io.entrain.config.TimeConfig;

/** A trial is divided into segments of steps. Host and device copy the inputs and the spikes of a segment in one piece. */
public final class TrialSegments {
  /** Steps of a segment. Each begins at a multiple of this, as the usual intervals between updates of the weights do. */
  public static final int STEPS = 200;

  /** Sums of sampled currents that a device keeps for each neuron until the host reads them. */
  public static final int CURRENT_SUMS = 8;

  /** Updates of the weights for which the expected traces of feed-forward neurons are copied together. */
  public static final int EXPECTED_TRACES = 16;

  /** Successive values of the fluctuating external input that are copied together. */
  public static final int EXTERNAL_ROWS = 10;

  private TrialSegments() {}

  /** The last step of the segment that contains {@code step}. */
  public static int end(int step, TimeConfig time) {
    return Math.min((step / STEPS + 1) * STEPS - 1, time.steps());
  }

  /** Rounds a number of steps up to whole segments. In a ring buffer of this length, each segment is contiguous. */
  public static int roundUp(int steps) {
    return Math.ceilDiv(steps, STEPS) * STEPS;
  }
}
