package io.entrain.training;

import io.entrain.config.ExperimentConfig;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.DrawnInputs;
import io.entrain.engine.simulation.LocalNetworkPart;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.ProbedTrial;
import io.entrain.engine.simulation.RangeRecord;
import io.entrain.engine.simulation.RangeRecorder;
import io.entrain.engine.simulation.RemoteSpikes;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.engine.simulation.TrialTime;
import io.entrain.training.checkpoint.CheckpointContent;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.NetworkCut;
import io.entrain.training.experiment.SynapseCut;
import io.entrain.training.metrics.PartSummary;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the trials of a {@link RemoteTrials.Order} for the shards of this process, and records them for the process that has asked.
 */
public final class ShardTrials {
  private final Experiment experiment;
  private final List<ProbedTrial> trials;
  private final NetworkCut shards;
  private final LocalNetworkPart network;

  /**
   * Builds the shards, with the weights of the checkpoint.
   *
   * @param experiment read for the neurons of these shards
   * @param remote spikes of the neurons that other processes simulate; null: there are none
   */
  public ShardTrials(
      Path directory, RemoteTrials.Order order, Experiment experiment, Backend backend, NetworkCut shards, @Nullable RemoteSpikes remote) {
    this.experiment = experiment;
    this.shards = shards;
    ExperimentConfig config = experiment.config();
    trials = order.batch().probed(experiment);
    SynapseCut cut = SynapseCut.read(order.cut(), order.tonicWeights(), directory, config).orElse(null);
    NetworkModel model = cut == null ? experiment.model() : cut.applyTo(experiment.model());
    network = LocalNetworkPart.withoutLearning(backend, model, shards.partitions(), remote);
    if (order.checkpoint() != null) {
      CheckpointStore.shared(directory, config.digest())
          .restore(order.checkpoint(), shards.neurons(), CheckpointContent.WEIGHTS, network.learned());
    }
    if (cut != null) {
      cut.copyWeights(model.plasticSynapses(), network.learned().weights(), network.learned().weights());
    }
  }

  /**
   * Runs one shard through the trial with this index in the batch. Other threads must run all other shards at the same time.
   *
   * @param recorded receives what each partition of the shard has recorded, on any thread
   */
  public PartSummary run(int shard, int trial, Consumer<RangeRecord> recorded) {
    ProbedTrial probed = trials.get(trial);
    TrialObserver recorder = range -> new RangeRecorder(experiment.model(), probed.probes(), range, recorded);
    long spikes = shards.run(network, shard, trial, TrialKind.TEST, new DrawnInputs(experiment.model(), probed.definition()), recorder);
    return new PartSummary(shards.shards().get(shard), spikes, null, 0, 0, null, TrialTime.NONE);
  }

  /** Aborts the running trial and all later ones. May be called from any thread. */
  public void abort(String reason) {
    network.abort(reason);
  }

  /** Gives back the memory of devices that a shard uses. No shard can run any more. */
  public void release(int shard) {
    shards.release(network, shard);
  }
}
