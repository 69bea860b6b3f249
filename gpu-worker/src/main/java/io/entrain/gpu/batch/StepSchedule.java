package io.entrain.gpu.batch;

import io.entrain.config.RollingWindow;
import io.entrain.config.TimeConfig;
import io.entrain.engine.simulation.RollingAverage;
import io.entrain.input.FluctuatingCurrents;

/**
 * What happens in each step of every trial, so that kernels need not derive it. As in {@link RollingAverage}, successive samples of the
 * correlated current that belong to the same rows of the targets are summed first.
 */
final class StepSchedule {
  /** The fields of the structure {@code ScheduledStep}. */
  private static final int CURRENTS_ROW = 0;

  private static final int TARGET_ROW = 1;
  private static final int SAMPLED = 2;
  private static final int COMPLETED_SUM = 3;
  private static final int STEP_FIELDS = 4;

  /** The fields of the structure {@code RowWindow}. */
  private static final int FIRST_SUM = 0;

  private static final int END_SUM = 1;
  private static final int SAMPLES = 2;
  private static final int ROW_FIELDS = 3;

  private final RollingWindow window;
  private final int[] steps;
  private final int[] rows;
  private int sums;

  StepSchedule(TimeConfig time) {
    window = RollingWindow.of(time);
    steps = new int[Math.multiplyExact(STEP_FIELDS, time.steps())];
    rows = new int[ROW_FIELDS * window.rows()];
    int interval = FluctuatingCurrents.interval(time.dtMs());
    for (int step = 1, at = 0; step <= time.steps(); step++, at += STEP_FIELDS) {
      int next = step + window.samplePeriod();
      boolean completes = window.samples(step) && (next > time.steps() || !haveSameRows(step, next));
      steps[at + CURRENTS_ROW] = step % interval == 0 ? step / interval : 0;
      steps[at + TARGET_ROW] = step > time.stimOffStep() ? time.guidingRow(step) : -1;
      steps[at + SAMPLED] = window.samples(step) ? 1 : 0;
      steps[at + COMPLETED_SUM] = completes ? completeSum(step) : -1;
    }
    int[] samples = window.samplesPerRow(time.steps());
    for (int row = 0; row < samples.length; row++) {
      rows[ROW_FIELDS * row + SAMPLES] = samples[row];
    }
  }

  private boolean haveSameRows(int step, int other) {
    return window.firstRow(step) == window.firstRow(other) && window.lastRow(step) == window.lastRow(other);
  }

  /** Adds the sum that ends with the sample of a step to its rows, and returns its number. */
  private int completeSum(int step) {
    for (int row = window.firstRow(step); row <= window.lastRow(step); row++) {
      if (rows[ROW_FIELDS * row + END_SUM] == 0) {
        rows[ROW_FIELDS * row + FIRST_SUM] = sums;
      }
      rows[ROW_FIELDS * row + END_SUM] = sums + 1;
    }
    return sums++;
  }

  /** The structures {@code ScheduledStep} of the steps from 1 on. */
  int[] steps() {
    return steps;
  }

  /** The structures {@code RowWindow} of all rows of the targets. */
  int[] rows() {
    return rows;
  }

  /** The number of sums of samples in a trial. */
  int sums() {
    return sums;
  }
}
