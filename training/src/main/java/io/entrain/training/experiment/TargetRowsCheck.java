package io.entrain.training.experiment;

import io.entrain.config.ConfigException;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.parallel.Parallel;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import java.util.List;
import java.util.function.IntPredicate;

/** Checks that stimulus and targets are finite numbers for all neurons that need them. */
public final class TargetRowsCheck {
  private TargetRowsCheck() {}

  /**
   * Checks the targets of all trained neurons.
   *
   * @param origin files or plugin that the targets come from, for the message
   * @throws ConfigException if one of them is not a finite number
   */
  public static void requireNumbers(List<NeuronTable> tables, TargetPlan plan, String origin) {
    requireNumbers("target", tables, plan::isTrained, origin);
  }

  /**
   * As {@link #requireNumbers(List, TargetPlan, String)}, for any tables.
   *
   * @param what content of the tables, for the message
   * @param needed which neurons to check
   */
  static void requireNumbers(String what, List<NeuronTable> tables, IntPredicate needed, String origin) {
    for (int task = 0; task < tables.size(); task++) {
      NeuronTable table = tables.get(task);
      int condition = task + 1;
      Parallel.forEach(table.rows().length, row -> {
        int neuron = notFinite(table.rows()[row], table.neurons(), needed);
        if (neuron >= 0) {
          throw new ConfigException(
              "%s: the %s of neuron %d in condition %d is %s in row %d: must be a finite number"
                  .formatted(origin, what, neuron + 1, condition, table.get(row, neuron), row + 1));
        }
      });
    }
  }

  /** The first neuron that needs a value and has none that is finite; -1 if there is none. */
  private static int notFinite(RealArray row, NeuronRange neurons, IntPredicate needed) {
    if (RealDatasets.notFinite(row, row.length()) >= 0) {
      for (int neuron = neurons.from(); neuron < neurons.to(); neuron++) {
        if (!Double.isFinite(row.get(neuron - neurons.from())) && needed.test(neuron)) {
          return neuron;
        }
      }
    }
    return -1;
  }
}
