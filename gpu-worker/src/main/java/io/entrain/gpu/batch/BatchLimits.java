package io.entrain.gpu.batch;

import io.entrain.cell.EquationModel;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.gpu.driver.DeviceFacts;
import io.entrain.gpu.layout.EquationLayout;

/**
 * How much a device does at a time. No result depends on these limits.
 *
 * @param trials the most trials in a group
 * @param work the steps and passes over weights after which a launch suspends a trial
 * @param deviceBytes the most memory that a group takes on the device
 * @param hostBytes the most bytes of results that the host reads at once, unless one trial has more
 */
record BatchLimits(int trials, int work, long deviceBytes, long hostBytes) {
  /** A group has so many times the trials that the device runs at once, so that little time is lost while its last ones end. */
  private static final int WAVES = 4;

  /**
   * A step or a pass of a full multiprocessor should take about a microsecond, and a hundred in double precision on a device that is made
   * for graphics. So a launch takes at most seconds, however long the trials are and however often the neurons fire.
   */
  private static final int WORK = 1 << 14;

  /** A device that drives a display is reset if a kernel takes about two seconds. */
  private static final int WORK_WITH_WATCHDOG = 1 << 10;

  /** So many instructions of equations count as the step of a built-in cell. */
  private static final int INSTRUCTIONS_PER_STEP = 2;

  /** The index of the step among {@link EquationLayout#programLengths}. */
  private static final int STEP_PROGRAM = 1;

  private static final long MAX_DEVICE_BYTES = 8L << 30;
  private static final long MAX_HOST_BYTES = 128L << 20;

  /** The results that are read at once may take this part of the heap. */
  private static final int HEAP_PARTS = 32;

  static BatchLimits of(NetworkModel model, DeviceFacts facts) {
    int instructions =
        model.constants().cell() instanceof EquationModel cell ? new EquationLayout(cell.equations()).programLengths()[STEP_PROGRAM] : 0;
    return new BatchLimits(
        WAVES * facts.multiprocessors() * TrialLayout.of(model).trialsPerMultiprocessor(),
        Math.ceilDiv(facts.watchdog() ? WORK_WITH_WATCHDOG : WORK, Math.max(1, instructions / INSTRUCTIONS_PER_STEP)), MAX_DEVICE_BYTES,
        Math.min(MAX_HOST_BYTES, Runtime.getRuntime().maxMemory() / HEAP_PARTS));
  }
}
