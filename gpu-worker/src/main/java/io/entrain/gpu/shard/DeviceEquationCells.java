package io.entrain.gpu.shard;

import io.entrain.cell.CellCheck;
import io.entrain.cell.EquationModel;
import io.entrain.config.CellEquations.State;
import io.entrain.engine.linalg.RealArray;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.layout.EquationLayout;
import io.entrain.network.NeuronRange;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Cells that are written as equations, whose instructions the kernel interprets. */
final class DeviceEquationCells implements DeviceCells {
  /** The place of a report has the neuron in its lowest bits, and above them the check. The first two checks measure slopes. */
  private static final int CHECK_SHIFT = 28;

  private static final int SLOPE_CHECKS = 2;

  private final Device device;
  private final EquationModel model;
  private final NeuronRange range;
  private final CellCheck check;
  private final EquationLayout layout;
  private final DeviceBuffer code;
  private final DeviceBuffer constants;
  private final DeviceBuffer parameters;
  private final DeviceBuffer initialSizes;
  private final DeviceBuffer integrated;
  private final DeviceBuffer compared;
  private final DeviceBuffer state;
  private final DivergenceReport divergence;

  DeviceEquationCells(Device device, EquationModel model, NeuronRange range, int trials, CellCheck check) {
    this.device = device;
    this.model = model;
    this.range = range;
    this.check = check;
    layout = new EquationLayout(model.equations());
    code = device.copyOf(layout.code());
    double[] values = layout.constants();
    constants = device.reals(values.length, i -> values[i]);
    parameters =
        device.reals(model.parameters().length * range.size(), i -> model.parameters()[i / range.size()][range.from() + i % range.size()]);
    initialSizes = device.doubles(range.size(), i -> check.initialSize(range.from() + i));
    integrated = device.copyOf(indicesOf(State::integrated));
    compared = device.copyOf(indicesOf(State::compared));
    state = device.zeros((long) trials * layout.numbers() * range.size());
    divergence = DivergenceReport.allocate(device, trials);
  }

  private int[] indicesOf(Predicate<State> property) {
    List<State> states = model.equations().states();
    return IntStream.range(0, states.size()).filter(index -> property.test(states.get(index))).toArray();
  }

  @Override
  public String name() {
    return "equations";
  }

  @Override
  public void requireBounded() {
    divergence.take().ifPresent(fault -> {
      int local = fault.place() & (1 << CHECK_SHIFT) - 1;
      int neuron = range.from() + local;
      int faulty = (int) read(fault.trial(), layout.faultyState(), local);
      if (faulty < 0) {
        throw check.undefinedThreshold(neuron, fault.step());
      }
      String name = model.equations().states().get(faulty).name();
      throw fault.place() >> CHECK_SHIFT < SLOPE_CHECKS
          ? check.tooFast(neuron, fault.step(), name, read(fault.trial(), layout.faultyState() + 1, local))
          : check.diverged(neuron, fault.step(), name, fault.value());
    });
  }

  private double read(int trial, int number, int local) {
    RealArray value = RealArray.allocate(device.precision(), 1);
    device.read(state, ((long) trial * layout.numbers() + number) * range.size() + local, value, 0, 1);
    return value.get(0);
  }

  @Override
  public long stateBytes() {
    return state.bytes();
  }

  @Override
  public void addTo(KernelArguments arguments) {
    long address = code.address();
    for (int length : layout.programLengths()) {
      arguments.int64(address);
      address += (long) length * EquationLayout.INSTRUCTION_BYTES;
      arguments.int64(address);
    }
    arguments.pointer(constants).pointer(parameters).pointer(initialSizes).pointer(integrated).pointer(compared);
    arguments.pointer(state).pointer(divergence.buffer());
    arguments.int32((int) integrated.bytes() / Integer.BYTES).int32((int) compared.bytes() / Integer.BYTES);
    arguments.int32(model.parameters().length).int32(model.equations().states().size()).int32(layout.variables()).int32(range.size());
  }
}
