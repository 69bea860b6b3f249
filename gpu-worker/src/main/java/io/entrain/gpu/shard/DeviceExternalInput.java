package io.entrain.gpu.shard;

import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.simulation.TrialInputs;
import io.entrain.engine.synapse.SynapseConstants;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.layout.TrialSegments;
import io.entrain.input.FluctuatingCurrents;
import io.entrain.network.NeuronRange;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The external input of a range of neurons, without the stimulus. It is constant within a launch. If it fluctuates, the host computes its
 * next values ahead, and copies them together.
 */
final class DeviceExternalInput {
  private final Device device;
  private final NeuronRange range;
  private final double[] ofModel;
  private final DeviceBuffer rows;
  private double[] constant;
  private @Nullable FluctuatingCurrents fluctuating;

  /** The row of the present steps, and the last of these steps. */
  private int row;

  private int validUntil = Integer.MAX_VALUE;

  DeviceExternalInput(Device device, SynapseConstants constants, NeuronRange range) {
    this.device = device;
    this.range = range;
    ofModel = Arrays.copyOfRange(constants.externalInput(), range.from(), range.to());
    constant = ofModel;
    rows = device.reals(TrialSegments.EXTERNAL_ROWS * range.size(), i -> ofModel[i % range.size()]);
  }

  void begin(TrialInputs inputs) {
    double[] input = inputs.constantInput(range).orElse(ofModel);
    boolean loaded = fluctuating == null && Arrays.equals(input, constant);
    constant = input;
    fluctuating = inputs.fluctuatingInput(range).orElse(null);
    row = fluctuating == null ? 0 : TrialSegments.EXTERNAL_ROWS - 1;
    validUntil = fluctuating == null ? Integer.MAX_VALUE : 0;
    if (fluctuating == null && !loaded) {
      device.write(rows, 0, roundedConstant(), 0, range.size());
    }
  }

  /** Selects the input of a launch that begins with this step. Returns the last step that has the same input. */
  int advanceTo(int step) {
    if (fluctuating != null && step > validUntil) {
      validUntil = fluctuating.constantUntil(step);
      row = (row + 1) % TrialSegments.EXTERNAL_ROWS;
      if (row == 0) {
        load(fluctuating, step);
      }
    }
    return validUntil;
  }

  long address() {
    return rows.address() + (long) row * range.size() * device.realBytes();
  }

  private RealArray roundedConstant() {
    return RealArray.copyOf(device.precision(), constant, range.size());
  }

  /** Rounds as processors do: first the constant, and then the sum. */
  private void load(FluctuatingCurrents source, int first) {
    RealArray rounded = roundedConstant();
    RealArray numbers = RealArray.allocate(device.precision(), TrialSegments.EXTERNAL_ROWS * range.size());
    for (int at = 0, step = first; at < numbers.length(); at += range.size(), step = source.constantUntil(step) + 1) {
      double[] currents = source.at(step);
      for (int i = 0; i < currents.length; i++) {
        numbers.set(at + i, rounded.get(i) + currents[i]);
      }
    }
    device.write(rows, 0, numbers, 0, numbers.length());
  }
}
