package io.entrain.gpu.shard;

import io.entrain.config.TimeConfig;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.simulation.ExpectedTraces;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.TrialInputs;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.layout.TrialSegments;

/** The expected spike traces of the feed-forward neurons. The host computes those of the next updates of the weights ahead. */
final class DeviceExpectedTraces {
  private final Device device;
  private final TimeConfig time;
  private final ExpectedTraces traces;
  private final int neurons;
  private final DeviceBuffer rows;

  DeviceExpectedTraces(Device device, NetworkModel model) {
    this.device = device;
    time = model.time();
    traces = new ExpectedTraces(model);
    neurons = model.feedForward();
    rows = device.zeros((long) TrialSegments.EXPECTED_TRACES * neurons);
  }

  /** Returns the address of the traces for the update before {@code step}. Must be called for all updates of a trial, in order. */
  long address(int step, TrialInputs inputs) {
    int update = time.targetRow(step);
    if (update == 0) {
      traces.begin();
    }
    int row = update % TrialSegments.EXPECTED_TRACES;
    if (row == 0) {
      load(step, inputs);
    }
    return rows.address() + (long) row * neurons * device.realBytes();
  }

  private void load(int first, TrialInputs inputs) {
    RealArray numbers = RealArray.allocate(device.precision(), TrialSegments.EXPECTED_TRACES * neurons);
    for (int at = 0, step = first; at < numbers.length() && step <= time.steps(); at += neurons, step = time.nextUpdate(step)) {
      numbers.copyFrom(RealArray.copyOf(device.precision(), traces.advanceTo(step, inputs), neurons), at);
    }
    device.write(rows, 0, numbers, 0, numbers.length());
  }
}
