package io.entrain.gpu.shard;

import io.entrain.cell.CellCheck;
import io.entrain.cell.EquationModel;
import io.entrain.cell.GlifModel;
import io.entrain.cell.LifModel;
import io.entrain.cell.NeuronConstants;
import io.entrain.cell.ScalarCellModel;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.kernel.Device;
import io.entrain.network.NeuronRange;

/** Constants of the cells of a range of neurons, and the state that they have besides the potential. Step 1 begins this state anew. */
public interface DeviceCells {
  /** The name of the model in the names of kernels. */
  String name();

  /** Refuses the cells, as processors would, if their state has diverged since the last call. Of several trials, the first one counts. */
  default void requireBounded() {}

  /** The memory that the state takes in all trials. */
  default long stateBytes() {
    return 0;
  }

  /** Adds the structure with the constants and the state. */
  void addTo(KernelArguments arguments);

  /**
   * Creates the cells of a range.
   *
   * @param trials how many trials have a state at the same time
   * @throws IllegalArgumentException if the device cannot simulate the model
   */
  static DeviceCells of(Device device, NeuronConstants constants, NeuronRange range, int trials) {
    CellCheck check = new CellCheck(constants);
    check.requireStable(range);
    double dtMs = constants.synapses().dtMs();
    return switch (constants.cell()) {
      case LifModel lif -> new DeviceLifCells(device, lif, range, dtMs);
      case GlifModel glif -> new DeviceGlifCells(device, glif, range, dtMs, trials, check);
      case EquationModel equations -> new DeviceEquationCells(device, equations, range, trials, check);
      case ScalarCellModel _ -> throw new IllegalArgumentException("cells that are written in Java do not run on a device");
    };
  }
}
