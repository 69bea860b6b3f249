package io.entrain.gpu.shard;

import io.entrain.engine.synapse.SynapseConstants;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.Kernel;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.driver.Launch;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.layout.PresynapticNeurons;
import io.entrain.network.NeuronRange;

/**
 * The spike traces r of all presynaptic neurons, including those that other partitions simulate. They follow from the spikes, and are
 * updated in the steps in which processors update them.
 */
final class DeviceTraces {
  private static final int THREADS = 128;

  private final Device device;
  private final PresynapticNeurons presynaptic;
  private final SpikeHistory spikes;
  private final int delay;
  private final DeviceBuffer values;
  private final DeviceBuffer decay;
  private final DeviceBuffer gain;
  private final Kernel kernel;
  private final KernelArguments arguments = new KernelArguments();
  private int reached;

  /**
   * @param spikes spikes of all presynaptic neurons; the ring must have all steps from one synaptic delay before an update of the traces to
   *     the next one
   */
  DeviceTraces(Device device, SynapseConstants constants, PresynapticNeurons presynaptic, SpikeHistory spikes) {
    this.device = device;
    this.presynaptic = presynaptic;
    this.spikes = spikes;
    delay = constants.delaySteps();
    values = device.zeros(presynaptic.count() + 1);
    decay = device.doubles(presynaptic.count(), number -> 1 - constants.dtMs() / tauMs(constants, number));
    gain = device.doubles(presynaptic.count(), number -> 1 / tauMs(constants, number));
    kernel = device.kernel("traces");
  }

  private double tauMs(SynapseConstants constants, int number) {
    return constants.tauPlasMs()[presynaptic.neuron(number) % constants.neurons()];
  }

  /** The traces, by number of the presynaptic neuron. One more, the last, is always zero and stands for missing inputs. */
  DeviceBuffer values() {
    return values;
  }

  /** Starts a trial: r is zero before step 1. */
  void begin() {
    values.fill(0);
    reached = 1;
  }

  /**
   * Computes r at the beginning of {@code step}, including all spikes that arrived in earlier steps.
   *
   * @param expected address of traces that replace those of the feed-forward neurons; 0: none
   */
  void advanceTo(int step, long expected) {
    arguments.clear().pointer(values).pointer(decay).pointer(gain);
    spikes.addTo(arguments);
    arguments.int32(presynaptic.count()).int32(delay).int32(reached).int32(step).int64(expected).int32(presynaptic.firstFeedForward());
    kernel.launch(Launch.of(Math.ceilDiv(presynaptic.count(), THREADS), THREADS, 0), arguments);
    reached = step;
  }

  /** Copies the traces of a range of the network. */
  void copy(NeuronRange range, double[] out) {
    System.arraycopy(device.read(values, range.to()), range.from(), out, 0, range.size());
  }
}
