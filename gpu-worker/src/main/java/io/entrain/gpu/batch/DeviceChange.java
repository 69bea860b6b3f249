package io.entrain.gpu.batch;

import io.entrain.engine.simulation.NeuronPerturbation;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.shard.DevicePerturbation;
import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;

/**
 * A perturbation on a device that also draws the spikes of the feed-forward neurons.
 *
 * @param silencedInputs 1 for each feed-forward neuron that is silenced; empty if none is
 * @param drives whether any neuron gets a current
 * @param bytes about the memory that it takes
 */
record DeviceChange(DevicePerturbation neurons, DeviceBuffer silencedInputs, boolean drives, long bytes) {
  static DeviceChange of(Device device, TrialLayout layout, NeuronPerturbation change) {
    BitSet inputs = change.silenced().get(layout.neurons(), layout.neurons() + layout.inputs());
    int[] silenced = IntStream.range(0, inputs.isEmpty() ? 0 : layout.inputs()).map(input -> inputs.get(input) ? 1 : 0).toArray();
    NeuronPerturbation.Course course = change.course();
    long numbers = layout.neurons() + (course == null ? 0 : (long) course.rows().length * course.rows()[0].length + layout.time().steps());
    return new DeviceChange(
        new DevicePerturbation(device, change, layout.range(), layout.time().steps()), device.copyOf(silenced),
        Arrays.stream(change.drive()).anyMatch(current -> current != 0), numbers * Double.BYTES);
  }
}
