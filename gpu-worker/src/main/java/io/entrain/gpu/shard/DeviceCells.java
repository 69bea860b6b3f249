package io.entrain.gpu.shard;

import io.entrain.cell.CellCheck;
import io.entrain.cell.CellModel;
import io.entrain.cell.EquationModel;
import io.entrain.cell.GlifModel;
import io.entrain.cell.LifModel;
import io.entrain.cell.ScalarCellModel;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.kernel.Device;
import io.entrain.network.NeuronRange;

/** Constants of the cells of a range of neurons, and the state that a cell model has besides the membrane potential. */
interface DeviceCells {
  /** The kernel that simulates steps of this model, without the precision. */
  String kernel();

  /** Resets the state to that before step 1. */
  void begin();

  /** Refuses the cells if their state has diverged since the last call. */
  default void requireBounded(CellCheck check) {}

  /** Adds the structure with the constants and the state. */
  void addTo(KernelArguments arguments);

  /**
   * Creates the cells of a range.
   *
   * @throws IllegalArgumentException if the device cannot simulate the model
   */
  static DeviceCells of(Device device, CellModel model, NeuronRange range, double dtMs) {
    return switch (model) {
      case LifModel lif -> new DeviceLifCells(device, lif, range, dtMs);
      case GlifModel glif -> new DeviceGlifCells(device, glif, range, dtMs);
      case EquationModel _, ScalarCellModel _ -> throw new IllegalArgumentException("only the built-in cell models run on a device");
    };
  }
}
