package io.entrain.gpu.batch;

import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.kernel.Device;
import io.entrain.input.FluctuatingCurrents;
import io.entrain.input.TrialCurrents;
import java.lang.foreign.ValueLayout;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The model of the trial currents on a device.
 *
 * @param structure the structure {@code CurrentModel}
 * @param arrays the arrays to which it points
 * @param factors the number of factors in all groups
 */
record DeviceTrialCurrents(DeviceBuffer structure, List<DeviceBuffer> arrays, int factors) {
  static DeviceTrialCurrents of(Device device, TrialLayout layout, TrialCurrents model, TrialCurrents.Streams streams) {
    int neurons = layout.neurons();
    int[] groups = IntStream.of(model.groups()).distinct().sorted().toArray();
    List<DeviceBuffer> arrays =
        List.of(
            device.copyOf(groups),
            device.copyOf(IntStream.of(groups).mapToLong(group -> streams.fluctuatingFactors(group).key()).toArray()),
            device.copyOf(IntStream.of(model.groups()).map(group -> Arrays.binarySearch(groups, group)).toArray()),
            device.doubles(model.factors() * neurons, i -> model.loadings()[i % neurons][i / neurons]),
            device.doubles(neurons, neuron -> model.privateDeviations()[neuron]),
            device.doubles(neurons, model::limit));
    FluctuatingCurrents.Coefficients processes = FluctuatingCurrents.Coefficients.of(model.timeCourse(), layout.time().dtMs());
    KernelArguments fields = new KernelArguments();
    fields.int64(streams.constantFactors().key()).int64(streams.constantPrivateParts().key())
        .int64(streams.fluctuatingPrivateParts().key());
    arrays.forEach(fields::pointer);
    fields.float64(model.constantAmplitude()).float32(processes.amplitude()).float32(processes.decay()).float32(processes.innovation());
    fields.int32(groups.length).int32(model.factors()).int32(layout.fluctuationRows(model));
    return new DeviceTrialCurrents(
        device.copyOf(fields.structure().toArray(ValueLayout.JAVA_LONG)), arrays, groups.length * model.factors());
  }

  long bytes() {
    return arrays.stream().mapToLong(DeviceBuffer::bytes).sum();
  }
}
