package io.entrain.gpu.shard;

import io.entrain.engine.simulation.MeanCurrentObserver;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.Kernel;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.driver.Launch;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.layout.TrialSegments;
import java.lang.foreign.MemorySegment;

/**
 * Takes the sums of a {@link MeanCurrentObserver} on the device, in one trial. A kernel follows each sampled step, and the host waits only
 * for the samples of the recorded neurons, many steps at a time.
 */
final class DeviceMeanCurrents {
  private static final int THREADS = 128;

  private final Device device;
  private final MeanCurrentObserver observer;
  private final DeviceCurrents currents;
  private final int neurons;
  private final DeviceBuffer firstSamples;
  private final DeviceBuffer sums;
  /** Samples of the recorded neurons that the observer has not got, {@code [row][neuron]}. */
  private final DeviceBuffer recorded;
  private final Kernel kernel;
  private final KernelArguments arguments = new KernelArguments();
  private int rows;

  DeviceMeanCurrents(Device device, MeanCurrentObserver observer, DeviceCurrents currents, int neurons) {
    this.device = device;
    this.observer = observer;
    this.currents = currents;
    this.neurons = neurons;
    firstSamples = device.doubles(neurons);
    sums = device.doubles(neurons);
    recorded = device.zeros((long) TrialSegments.STEPS * observer.recordedNeurons());
    kernel = device.kernel("add_to_means");
  }

  /** The first step from this one on that is sampled. */
  int nextSample(int step) {
    return Math.max(step, observer.skippedSteps() + 1);
  }

  /** Called when the launch that ends with this step has been queued. */
  void after(int step) {
    if (step <= observer.skippedSteps()) {
      return;
    }
    currents.addTotal(arguments.clear());
    arguments.pointer(firstSamples).pointer(sums).int64(recorded.address() + (long) rows * observer.recordedNeurons() * device.realBytes());
    arguments.int32(neurons).int32(observer.recordedNeurons()).int32(step == observer.skippedSteps() + 1 ? 1 : 0);
    kernel.launch(Launch.of(Math.ceilDiv(neurons, THREADS), THREADS, 0), arguments);
    if (++rows == TrialSegments.STEPS) {
      passRecorded();
    }
  }

  private void passRecorded() {
    int count = rows * observer.recordedNeurons();
    double[] samples = count == 0 ? new double[0] : device.read(recorded, count);
    for (int row = 0; row < rows; row++) {
      observer.addRecorded(samples, row * observer.recordedNeurons());
    }
    rows = 0;
  }

  /** Ends the trial. */
  void end() {
    passRecorded();
    observer.complete(read(firstSamples), read(sums));
  }

  private double[] read(DeviceBuffer buffer) {
    double[] values = new double[neurons];
    buffer.read(0, MemorySegment.ofArray(values));
    return values;
  }
}
