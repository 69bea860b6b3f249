package io.entrain.gpu.shard;

import io.entrain.cell.LifModel;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.kernel.Device;
import io.entrain.network.NeuronRange;

/** Leaky integrate-and-fire neurons. */
final class DeviceLifCells implements DeviceCells {
  private final DeviceBuffer gain;
  private final DeviceBuffer threshold;
  private final double reset;

  DeviceLifCells(Device device, LifModel model, NeuronRange range, double dtMs) {
    gain = device.reals(range.size(), i -> dtMs * model.membraneRate()[range.from() + i]);
    threshold = device.reals(range.size(), i -> model.threshold()[range.from() + i]);
    reset = model.vre();
  }

  @Override
  public String name() {
    return "lif";
  }

  @Override
  public void addTo(KernelArguments arguments) {
    arguments.pointer(gain).pointer(threshold).float64(reset);
  }
}
