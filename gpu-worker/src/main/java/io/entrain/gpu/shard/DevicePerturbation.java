package io.entrain.gpu.shard;

import io.entrain.config.ConfigException;
import io.entrain.engine.simulation.NeuronPerturbation;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.layout.Blocks;
import io.entrain.network.NeuronRange;

/** A change to some neurons of a range in a part of a trial. */
final class DevicePerturbation {
  private final NeuronPerturbation perturbation;
  private final DeviceBuffer drive;
  private final DeviceBuffer silenced;

  DevicePerturbation(Device device, NeuronPerturbation perturbation, NeuronRange range) {
    if (perturbation.course() != null) {
      throw new ConfigException(NeuronPerturbation.COURSE_NEEDS_PROCESSORS + " Perturb this network on processors.");
    }
    this.perturbation = perturbation;
    drive = device.reals(range.size(), i -> perturbation.drive()[range.from() + i]);
    SpikeBitmaps bitmap = SpikeBitmaps.empty(0, 0, Math.ceilDiv(range.size(), Blocks.WARP));
    perturbation.silenced().get(range.from(), range.to()).stream().forEach(local -> bitmap.add(0, local));
    silenced = device.copyOf(bitmap.bits());
  }

  /** Adds the structure {@code Perturbation}. */
  void addTo(KernelArguments arguments) {
    arguments.pointer(drive).pointer(silenced).int32(perturbation.first()).int32(perturbation.last());
  }

  /** Adds the structure of a trial without changes. */
  static void addNoneTo(KernelArguments arguments) {
    arguments.nullPointer().nullPointer().int32(Integer.MAX_VALUE).int32(0);
  }
}
