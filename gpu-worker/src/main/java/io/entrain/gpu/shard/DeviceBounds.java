package io.entrain.gpu.shard;

import io.entrain.config.BoundsConfig;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.Kernel;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.driver.Launch;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.layout.PlasticLayout;

/** Keeps the plastic weights of a range of neurons within bounds, as {@link io.entrain.engine.learning.FloatWeightBounds} does. */
final class DeviceBounds {
  /** Inputs that get new multipliers at a time, as in covariances.cuh. */
  static final int ROWS = 8;

  private final Device device;
  private final PlasticLayout layout;
  private final BoundsConfig bounds;
  private final DeviceBuffer columns;
  private final DeviceBuffer lowest;
  private final DeviceBuffer highest;

  /** The weights that the network uses. */
  private final DeviceBuffer limited;

  /** All weights before they are limited, and then their multipliers. */
  private final DeviceBuffer state;

  /** Columns of P for the inputs that get new multipliers. */
  private final DeviceBuffer covariances;

  private final DeviceRows rows;
  private final Kernel descend;
  private final Kernel limit;
  private final KernelArguments arguments = new KernelArguments();

  /** Limits the present weights. {@code model}: must have bounds. */
  DeviceBounds(Device device, NetworkModel model, DeviceInputs inputs) {
    this.device = device;
    layout = inputs.layout();
    bounds = model.learning().bounds();
    columns = device.copyOf(layout.columnTable());
    int[] sources = layout.sources(model.plasticSynapses(), source -> source, model.neurons());
    lowest = device.reals(
        sources.length,
        i -> sources[i] < model.neurons() ? bounds.lowest(model.population().isExcitatory(sources[i])) : Double.NEGATIVE_INFINITY);
    highest = device.reals(
        sources.length,
        i -> sources[i] < model.neurons() ? bounds.highest(model.population().isExcitatory(sources[i])) : Double.POSITIVE_INFINITY);
    limited = inputs.weights().buffer();
    state = device.zeros(2L * layout.weights());
    limited.copyTo(state);
    covariances = device.zeros((long) layout.inputsOfLanes() * ROWS);
    rows = new DeviceRows(device, layout.range().size(), RowPlaces.ofBounds(layout), state, "copy_weights");
    inputs.weights().rows().whenReplaced(this::restart);
    descend = device.kernel("bounds");
    limit = device.kernel("limit");
    launch(limit, 0);
  }

  /** The weights that learning changes, in the order of those that the network uses. */
  DeviceBuffer unlimited() {
    return state;
  }

  /** What neurons keep besides their weights. Replacing the weights of a neuron replaces this, too. */
  DeviceRows rows() {
    return rows;
  }

  private void restart(int local, RealArray weights, int at) {
    int n = layout.inDegree(local);
    RealArray row = RealArray.allocate(device.precision(), 2 * n);
    for (int input = 0; input < n; input++) {
      row.set(input, weights.get(at + input));
    }
    rows.set(local, row, 0, row.length());
  }

  /**
   * Finds new multipliers for a part of the inputs, after an update of P and of the weights, and limits the weights.
   *
   * @param update number of the update, counted over all loops
   */
  void apply(long update, DeviceGain gain) {
    int step = bounds.parts() * ROWS;
    for (int first = (int) (update % bounds.parts()) * ROWS; first < layout.maxInputs(); first += step) {
      gain.copyColumns(first, covariances);
      launch(descend, first);
    }
    launch(limit, 0);
  }

  private void launch(Kernel kernel, int first) {
    if (layout.matrices() > 0) {
      arguments.clear().pointer(columns).pointer(lowest).pointer(highest).pointer(state);
      arguments.int64(state.address() + (long) layout.weights() * device.realBytes()).pointer(limited).pointer(covariances).int32(first);
      kernel.launch(Launch.of(layout.matrices(), PlasticLayout.LANES, 0), arguments);
    }
  }
}
