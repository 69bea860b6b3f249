// Template: the double-precision twin is generated from this file.
package io.entrain.engine.simulation;

import io.entrain.engine.learning.FloatCovarianceMatrix;
import io.entrain.engine.learning.FloatGainSolver;
import io.entrain.engine.learning.FloatPlasticSynapses;
import io.entrain.engine.learning.InputLists;
import io.entrain.engine.learning.LaneLayout;
import io.entrain.engine.learning.Sharing;
import io.entrain.engine.parallel.Lazy;
import io.entrain.engine.synapse.FloatSpikeTraces;
import io.entrain.engine.synapse.FloatStaticSynapses;
import io.entrain.engine.synapse.TraceUpdater;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Creates partitions in single precision. */
final class FloatPartitionFactory implements PartitionFactory {
  private final NetworkModel model;
  private final Sharing sharing;
  private final FloatSpikeTraces traces;
  private final Map<InputLists.Key, FloatCovarianceMatrix> covariances = new ConcurrentHashMap<>();

  /** The synapses of the partitions that do not learn. */
  private final Map<NeuronRange, Lazy<Synapses>> synapses = new ConcurrentHashMap<>();

  private record Synapses(@Nullable FloatStaticSynapses fixed, FloatPlasticSynapses plastic) {}

  FloatPartitionFactory(NetworkModel model, Sharing sharing) {
    this.model = model;
    this.sharing = sharing;
    traces = new FloatSpikeTraces(model.constants().synapses(), model.feedForward());
  }

  @Override
  public TrainablePartition forTraining(NeuronRange range, int index) {
    FloatPlasticSynapses plasticSynapses = plasticSynapses(range);
    FloatGainSolver solver = GainSolvers.floatSolver(model, plasticSynapses, local -> covariance(range.from() + local));
    return new FloatTrainablePartition(model, range, staticSynapses(range), plasticSynapses, solver, traces);
  }

  /** The P of a neuron, which is one object for all partitions that have neurons with its inputs. */
  private FloatCovarianceMatrix covariance(int neuron) {
    SynapseTable table = model.plasticSynapses();
    int inputs = table.end(neuron) - table.begin(neuron);
    return sharing.possible()
        ? covariances.computeIfAbsent(new InputLists.Key(table, sharing, neuron), _ -> new FloatCovarianceMatrix(inputs))
        : new FloatCovarianceMatrix(inputs);
  }

  @Override
  public Partition withoutLearning(NeuronRange range, int index) {
    Synapses shared = synapses.computeIfAbsent(range, _ -> new Lazy<>(() -> new Synapses(staticSynapses(range), plasticSynapses(range))))
        .get();
    return new FloatPartition(model, range, shared.fixed, shared.plastic);
  }

  @Override
  public TraceUpdater traceUpdater(NeuronRange range) {
    return traces.updater(range);
  }

  private @Nullable FloatStaticSynapses staticSynapses(NeuronRange range) {
    return model.staticSynapses() == null ? null : new FloatStaticSynapses(model.staticSynapses(), range);
  }

  private FloatPlasticSynapses plasticSynapses(NeuronRange range) {
    LaneLayout layout = new LaneLayout(model.plasticSynapses(), range, sharing);
    return new FloatPlasticSynapses(model.plasticSynapses(), layout, model.neurons() + model.feedForward());
  }
}
