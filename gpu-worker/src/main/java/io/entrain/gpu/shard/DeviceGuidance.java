package io.entrain.gpu.shard;

import io.entrain.config.TimeConfig;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.simulation.NeuronPerturbation;
import io.entrain.engine.simulation.TrialInputs;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.layout.PlasticLayout;
import io.entrain.network.NeuronTable;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The targets that the neurons of a range see: a part of them in a guided loop, and all of them while the neurons are held. */
final class DeviceGuidance {
  private final Device device;
  private final TimeConfig time;
  private final PlasticLayout layout;
  private final DeviceTargets onDevice;
  private final DeviceBuffer shares;

  /** The part of their targets that the neurons that learn see in this trial. */
  private double share;

  /** The steps in which some neurons see their targets. */
  private int first;

  private int last;

  /** Null if there are no such steps. */
  private @Nullable NeuronTable targets;

  DeviceGuidance(Device device, TimeConfig time, PlasticLayout layout, DeviceTargets onDevice) {
    this.device = device;
    this.time = time;
    this.layout = layout;
    this.onDevice = onDevice;
    shares = device.zeros(layout.range().size());
  }

  /** {@code part}: the part of their targets that neurons see in this trial, if they learn. */
  void begin(TrialInputs inputs, double part) {
    if (part > 0 && part != share) {
      double[] ofNeurons = IntStream.range(0, layout.range().size()).mapToDouble(i -> layout.inDegree(i) > 0 ? part : 0).toArray();
      device.write(shares, 0, RealArray.copyOf(device.precision(), ofNeurons, ofNeurons.length), 0, ofNeurons.length);
    }
    share = part;
    NeuronPerturbation holding = inputs.perturbation().filter(NeuronPerturbation::holds).orElse(null);
    first = Math.max(time.stimOffStep() + 1, part > 0 || holding == null ? 0 : holding.first());
    last = part > 0 || holding == null ? time.steps() : holding.last();
    targets = null;
    if (part > 0 || holding != null) {
      targets = inputs.targets();
      onDevice.begin(targets);
    }
  }

  /** The last step of a launch that begins with this one, which has one row of targets. */
  int sameTargetsUntil(int step) {
    return targets == null || step > last ? time.steps() : time.nextUpdate(Math.max(step, first)) - 1;
  }

  /** Adds the structure {@code Guidance} for the steps from {@code step} to {@link #sameTargetsUntil}. */
  void addTo(KernelArguments arguments, int step) {
    if (targets == null || step > last) {
      arguments.nullPointer().nullPointer().int32(Integer.MAX_VALUE);
    } else {
      arguments.int64(share > 0 ? shares.address() : 0).int64(onDevice.address(targets, time.guidingRow(Math.max(step, first))));
      arguments.int32(first);
    }
  }
}
