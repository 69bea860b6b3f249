package io.entrain.training.initialisation;

import io.entrain.cell.CellCheck;
import io.entrain.cell.NeuronConstants;
import io.entrain.config.ExperimentConfig;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.LocalNetworkPart;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.RemoteSpikes;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.engine.simulation.TrialTime;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import io.entrain.training.checkpoint.CheckpointId;
import io.entrain.training.checkpoint.CheckpointPart;
import io.entrain.training.experiment.ConstantsFactory;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.ExperimentGenerator;
import io.entrain.training.experiment.NetworkCut;
import io.entrain.training.metrics.CurrentStatistics;
import io.entrain.training.metrics.PartSummary;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs the initial pass for the shards of this process. The caller provides one thread per shard. All shards of the network, including
 * those of other processes, advance together step by step.
 */
public final class InitialPassRunner {
  /** The initial pass has the trial number before the first loop. */
  private static final int TRIAL = 0;

  private final ExperimentDirectory directory;
  private final ExperimentConfig config;
  private final NeuronConstants constants;
  private final NetworkCut cut;
  private final LocalNetworkPart network;
  private final CurrentStatistics statistics;

  private InitialPassRunner(ExperimentDirectory directory, NeuronConstants constants, NetworkCut cut, LocalNetworkPart network) {
    this.directory = directory;
    this.config = directory.loaded().experiment();
    this.constants = constants;
    this.cut = cut;
    this.network = network;
    statistics = new CurrentStatistics(
        config.time().skippedSteps(), config.samples().initialPass(), constants.neurons());
  }

  /**
   * Generates the static synapses that the shards need, and builds the shards.
   *
   * @param backend hardware that simulates the shards
   * @param ranges neurons of each shard of this process, in ascending order
   * @param threads number of threads per shard
   * @param remote connection to the rest of the network; null if this process simulates the whole network
   */
  public static InitialPassRunner draw(
      Backend backend, ExperimentDirectory directory, List<NeuronRange> ranges, int threads, @Nullable RemoteSpikes remote) {
    ExperimentConfig config = directory.loaded().experiment();
    NetworkCut cut = new NetworkCut(ranges, backend.partitions(threads));
    NeuronConstants constants = ConstantsFactory.of(config, directory.plugins());
    new CellCheck(constants).requireAccurate(config.time().steps());
    @Nullable SynapseTable staticSynapses =
        new ExperimentGenerator(config, cut.neurons(), directory.plugins(), ProgressListener.NONE).staticSynapses();
    NetworkModel model = InitialPass.model(config, constants, staticSynapses, cut.neurons());
    return new InitialPassRunner(directory, constants, cut, LocalNetworkPart.withoutLearning(backend, model, cut.partitions(), remote));
  }

  /** The neurons of each shard of this process. */
  public List<NeuronRange> ranges() {
    return cut.shards();
  }

  /**
   * Runs the initial pass of one shard. Blocks until the pass is finished. All other shards must be run at the same time by other threads.
   *
   * @param shard index of the shard in {@link #ranges}
   * @throws io.entrain.engine.simulation.NetworkPartLostException if the pass was aborted, or the connection to another process was lost
   */
  public PartSummary run(int shard) {
    long spikes = cut.run(network, shard, TRIAL, TrialKind.INITIAL, InitialPass.inputs(config, constants, TRIAL), statistics);
    return new PartSummary(cut.shards().get(shard), spikes, null, 0, 0, null, TrialTime.NONE);
  }

  /** Writes the measurements of all shards. To be called after all have finished the pass. */
  public CheckpointPart writePart(CheckpointId id) {
    NeuronRange held = cut.neurons();
    int[] counts = new int[held.size()];
    for (int partition = 0; partition < cut.partitions().size(); partition++) {
      NeuronRange range = cut.partitions().get(partition);
      System.arraycopy(network.spikeCounts(partition), 0, counts, range.from() - held.from(), range.size());
    }
    return InitialPartFile.write(directory, id, held, counts, statistics);
  }

  /**
   * Aborts a running pass: {@link #run} throws a {@link io.entrain.engine.simulation.NetworkPartLostException}. May be called from any
   * thread.
   */
  public void abort(String reason) {
    network.abort(reason);
  }

  /** Gives back the memory of devices that a shard uses. No shard can run any more. */
  public void release(int shard) {
    cut.release(network, shard);
  }
}
