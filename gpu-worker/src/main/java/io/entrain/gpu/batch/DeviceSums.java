package io.entrain.gpu.batch;

import io.entrain.engine.simulation.ConditionSums;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.kernel.Device;
import io.entrain.network.NeuronTable;
import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.Optional;

/** The {@link ConditionSums} of one condition on a device, in the layout that {@code addToSums} of records.cuh describes. */
final class DeviceSums {
  /** The rows behind those of the currents: correlations, their number, and squares. */
  private static final int FURTHER_ROWS = 3;

  private final int rows;
  private final int neurons;
  private final int currentExponent;
  private final DeviceBuffer buffer;
  private int trials;

  DeviceSums(Device device, NeuronTable targets) {
    rows = targets.rows().length;
    neurons = targets.neurons().size();
    currentExponent = ConditionSums.currentExponent(targets);
    buffer = device.doubles((long) (rows + FURTHER_ROWS) * neurons);
  }

  /** Counts a trial that kernels will add, and returns the address of the sums. */
  long addTrial() {
    trials++;
    return buffer.address();
  }

  int currentExponent() {
    return currentExponent;
  }

  /** Returns the sums since the last call, and clears them; empty if no trial was added. */
  Optional<ConditionSums> take() {
    if (trials == 0) {
      return Optional.empty();
    }
    long[] all = new long[(rows + FURTHER_ROWS) * neurons];
    buffer.read(0, MemorySegment.ofArray(all));
    buffer.fill(0);
    long[][] table = new long[rows + FURTHER_ROWS][];
    Arrays.setAll(table, row -> Arrays.copyOfRange(all, row * neurons, (row + 1) * neurons));
    int[] correlated = Arrays.stream(table[rows + 1]).mapToInt(Math::toIntExact).toArray();
    ConditionSums sums = new ConditionSums(trials, currentExponent, Arrays.copyOf(table, rows), table[rows], correlated, table[rows + 2]);
    trials = 0;
    return Optional.of(sums);
  }
}
