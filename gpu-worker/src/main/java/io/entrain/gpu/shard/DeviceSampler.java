package io.entrain.gpu.shard;

import io.entrain.config.RollingWindow;
import io.entrain.config.SynapticCurrent;
import io.entrain.engine.simulation.CurrentObserver;
import io.entrain.gpu.driver.KernelArguments;

/**
 * Samples a current on the device during one trial. As in {@link RollingAverage}, successive samples that belong to the same rows of the
 * target are summed first. Subclasses take these sums.
 */
abstract class DeviceSampler {
  final RollingWindow window;
  private final SynapticCurrent current;

  /** Step of the first sample of the present sum, and the number of its samples. */
  private int firstStep;

  private int samples;

  DeviceSampler(CurrentObserver observer) {
    window = observer.window();
    current = observer.current();
  }

  /** The address of the present sum of each neuron, which is zero before its first sample. */
  abstract long sumAddress();

  /** Takes the present sums, which have {@code count} samples from {@code step} on. Their kernels may still be running. */
  abstract void takeSums(int step, int count);

  /** Passes the result to the observer. */
  abstract void finish();

  /**
   * Prepares some steps that will be simulated. Returns the last one that can be simulated together with the first, because their samples
   * belong to the same rows.
   */
  final int prepare(int first, int last) {
    for (int step = first; step <= last; step++) {
      if (!window.samples(step)) {
        continue;
      }
      if (samples > 0 && (firstRow(step) != firstRow(firstStep) || window.lastRow(step) != window.lastRow(firstStep))) {
        if (step > first) {
          return step - 1;
        }
        takeSums(firstStep, samples);
        samples = 0;
      }
      if (samples++ == 0) {
        firstStep = step;
      }
    }
    return last;
  }

  final int firstRow(int step) {
    return Math.min(window.firstRow(step), window.rows());
  }

  /** Adds the structure {@code Samples}. */
  final void addTo(KernelArguments target) {
    target.int64(sumAddress()).int32(DeviceCurrents.number(current)).int32(window.samplePeriod()).int32(window.stimOff());
  }

  /** Adds the structure {@code Samples} for steps in which nothing is sampled. */
  static void addNoneTo(KernelArguments target) {
    target.nullPointer().int32(0).int32(1).int32(0);
  }

  /** Ends the trial. */
  final void end() {
    if (samples > 0) {
      takeSums(firstStep, samples);
    }
    finish();
  }
}
