package io.entrain.gpu.shard;

import io.entrain.cell.CellCheck;
import io.entrain.cell.GlifModel;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.kernel.Device;
import io.entrain.network.NeuronRange;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Generalised leaky integrate-and-fire neurons. Constants of features that the model does not have are zero. */
final class DeviceGlifCells implements DeviceCells {
  /** The parts of the threshold that adapt. */
  private static final int THRESHOLDS = 2;

  private final Device device;
  private final NeuronRange range;
  private final CellCheck check;
  private final int currents;
  private final boolean adapting;

  /** Arrays in the order of the structure {@code GlifCells}. */
  private final List<DeviceBuffer> constants;

  private final List<DeviceBuffer> adaptation;
  private final List<DeviceBuffer> currentConstants;
  private final DeviceBuffer state;
  private final DivergenceReport divergence;

  DeviceGlifCells(Device device, GlifModel model, NeuronRange range, double dtMs, int trials, CellCheck check) {
    this.check = check;
    this.device = device;
    this.range = range;
    currents = model.afterSpikeCurrents().size();
    adapting = model.spikeAdaptation().isPresent() || model.voltageAdaptation().isPresent();
    constants =
        List.of(
            values(model.membrane().inverseCapacitance(), dtMs),
            values(model.membrane().inverseResistance(), 1),
            values(model.membrane().restingPotential(), 1),
            values(model.threshold(), 1),
            values(model.reset().offset(), 1),
            values(model.reset().factor(), 1));
    adaptation =
        List.of(
            optional(model.spikeAdaptation(), GlifModel.SpikeAdaptation::rate, -dtMs),
            optional(model.spikeAdaptation(), GlifModel.SpikeAdaptation::jump, 1),
            optional(model.voltageAdaptation(), GlifModel.VoltageAdaptation::coupling, 1),
            optional(model.voltageAdaptation(), GlifModel.VoltageAdaptation::rate, -dtMs));
    currentConstants =
        List.of(
            ofCurrents(model, GlifModel.AfterSpikeCurrent::rate, -dtMs),
            ofCurrents(model, GlifModel.AfterSpikeCurrent::factor, 1),
            ofCurrents(model, GlifModel.AfterSpikeCurrent::jump, 1));
    state = device.zeros((long) trials * (THRESHOLDS + currents) * range.size());
    divergence = DivergenceReport.allocate(device, trials);
  }

  private DeviceBuffer values(double[] ofNetwork, double factor) {
    return device.reals(range.size(), i -> factor * ofNetwork[range.from() + i]);
  }

  private <T> DeviceBuffer optional(Optional<T> feature, Function<T, double[]> constant, double factor) {
    return feature.map(present -> values(constant.apply(present), factor)).orElseGet(() -> device.zeros(range.size()));
  }

  /** One constant of all after-spike currents, one current after another. */
  private DeviceBuffer ofCurrents(GlifModel model, Function<GlifModel.AfterSpikeCurrent, double[]> constant, double factor) {
    return device.reals(
        currents * range.size(),
        i -> factor * constant.apply(model.afterSpikeCurrents().get(i / range.size()))[range.from() + i % range.size()]);
  }

  @Override
  public String name() {
    return "glif";
  }

  @Override
  public void requireBounded() {
    divergence.take().ifPresent(
        number -> check.requireBounded(range.from() + number.place() / 2, number.step(), number.place() % 2 == 0, number.value()));
  }

  @Override
  public long stateBytes() {
    return state.bytes();
  }

  @Override
  public void addTo(KernelArguments arguments) {
    constants.forEach(arguments::pointer);
    adaptation.forEach(arguments::pointer);
    currentConstants.forEach(arguments::pointer);
    arguments.pointer(state).pointer(divergence.buffer()).int32(currents).int32(range.size()).int32(adapting ? 1 : 0);
  }
}
