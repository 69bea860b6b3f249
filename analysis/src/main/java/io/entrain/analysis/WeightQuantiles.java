package io.entrain.analysis;

import io.entrain.engine.linalg.Quantiles;
import io.entrain.engine.linalg.Vectors;
import io.entrain.network.SynapseTable;
import io.entrain.training.metrics.RecordedUnits;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The distribution of the plastic weights between neurons of the network.
 *
 * @param excitatory weights from excitatory neurons, ms: element p is the weight below which p percent of them are; empty if there are none
 * @param inhibitory the same for inhibitory neurons
 */
public record WeightQuantiles(double[] excitatory, double[] inhibitory) {
  private static final int PERCENT = 100;

  /** Sorts the weights of {@code table}, which is in order of the postsynaptic neuron. Synapses of hidden neurons are left out. */
  static WeightQuantiles among(RecordedUnits units, SynapseTable table, IntPredicate excitatory) {
    int neurons = units.count();
    return new WeightQuantiles(
        quantiles(table, neurons, source -> source < neurons && excitatory.test(source)),
        quantiles(table, neurons, source -> source < neurons && !excitatory.test(source)));
  }

  private static double[] quantiles(SynapseTable table, int neurons, IntPredicate sources) {
    Quantiles weights =
        Quantiles.of(
            IntStream.range(0, table.offsets()[neurons]).filter(synapse -> sources.test(table.partners()[synapse]))
                .mapToDouble(table.weights()::get).toArray());
    return Vectors.of(weights.count() == 0 ? 0 : PERCENT + 1, percent -> weights.at((double) percent / PERCENT));
  }
}
