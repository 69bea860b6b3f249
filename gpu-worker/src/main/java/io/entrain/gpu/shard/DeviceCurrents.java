package io.entrain.gpu.shard;

import io.entrain.config.SynapticCurrent;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.simulation.TrialInputs;
import io.entrain.engine.synapse.SynapseConstants;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.kernel.Device;
import io.entrain.network.NeuronRange;
import java.util.List;

/** Synaptic currents of a range of neurons, their constants, and the charge that will arrive. */
public final class DeviceCurrents {
  /** Currents that receive charge: balanced excitatory, balanced inhibitory and plastic. */
  private static final int CHARGED = 3;

  private final Device device;
  private final SynapseConstants constants;
  private final int neurons;
  private final DeviceBuffer ue;
  private final DeviceBuffer ui;
  private final DeviceBuffer up;
  private final DeviceBuffer noise;
  private final DeviceBuffer charge;
  private final DeviceBuffer leakP;
  private final DeviceBuffer gainP;
  private final DeviceExternalInput external;

  public DeviceCurrents(Device device, SynapseConstants constants, NeuronRange range) {
    this.device = device;
    this.constants = constants;
    neurons = range.size();
    ue = device.zeros(neurons);
    ui = device.zeros(neurons);
    up = device.zeros(neurons);
    noise = device.zeros(neurons);
    charge = device.zeros((long) CHARGED * constants.delaySteps() * neurons);
    leakP = device.reals(neurons, i -> -constants.dtMs() / constants.tauPlasMs()[range.from() + i]);
    gainP = device.reals(neurons, i -> 1 / constants.tauPlasMs()[range.from() + i]);
    external = new DeviceExternalInput(device, constants, range);
  }

  /** Resets the state to that before step 1: no currents and no charge. */
  void begin(TrialInputs inputs) {
    external.begin(inputs);
    List.of(ue, ui, up, noise, charge).forEach(buffer -> buffer.fill(0));
  }

  DeviceExternalInput external() {
    return external;
  }

  /** Adds the structure {@code Currents}. */
  public void addTo(KernelArguments arguments) {
    arguments.pointer(ue).pointer(ui).pointer(up).pointer(noise).pointer(charge).pointer(leakP).pointer(gainP).int64(external.address());
    arguments.float64(-constants.dtMs() / constants.tauBaleMs()).float64(1 / constants.tauBaleMs());
    arguments.float64(-constants.dtMs() / constants.tauBaliMs()).float64(1 / constants.tauBaliMs());
    arguments.int32(neurons).int32(constants.delaySteps()).int32(constants.tauBaleMs() == constants.tauBaliMs() ? 1 : 0);
  }

  /** The number of a current in {@code Currents::measured}. */
  public static int number(SynapticCurrent current) {
    return switch (current) {
      case TOTAL -> 0;
      case PLASTIC -> 1;
      case BALANCED -> 2;
    };
  }

  /** Adds pointers to the balanced currents and the noise. */
  void addBalanced(KernelArguments arguments) {
    arguments.pointer(ue).pointer(ui).pointer(noise);
  }

  /** Adds pointers to the parts of the total current, in the order in which they are summed. */
  void addTotal(KernelArguments arguments) {
    addBalanced(arguments);
    arguments.pointer(up);
  }

  /** Copies a current of every neuron of the range. */
  void copy(SynapticCurrent kind, double[] out) {
    switch (kind) {
      case PLASTIC -> {
        RealArray plastic = read(up);
        for (int i = 0; i < neurons; i++) {
          out[i] = plastic.get(i);
        }
      }
      case BALANCED -> sum(out, ue, ui);
      case TOTAL -> sum(out, ue, ui, noise, up);
    }
  }

  /** Adds numbers from left to right, and rounds each sum to the precision of the state. */
  private void sum(double[] out, DeviceBuffer first, DeviceBuffer... others) {
    RealArray sum = read(first);
    for (DeviceBuffer other : others) {
      RealArray next = read(other);
      for (int i = 0; i < neurons; i++) {
        sum.set(i, sum.get(i) + next.get(i));
      }
    }
    for (int i = 0; i < neurons; i++) {
      out[i] = sum.get(i);
    }
  }

  private RealArray read(DeviceBuffer buffer) {
    RealArray numbers = RealArray.allocate(device.precision(), neurons);
    device.read(buffer, 0, numbers, 0, neurons);
    return numbers;
  }
}
