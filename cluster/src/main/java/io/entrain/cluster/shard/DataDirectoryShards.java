package io.entrain.cluster.shard;

import io.entrain.cluster.link.LinkAcceptor;
import io.entrain.cluster.protocol.EpochOrder;
import io.entrain.cluster.protocol.NodeShare;
import io.entrain.cluster.shard.NodeHardware.Part;
import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.LoadedConfig;
import io.entrain.engine.parallel.Parallel;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.NetworkSize;
import io.entrain.job.task.TrialFolder;
import io.entrain.training.NetworkTrainer;
import io.entrain.training.ShardTrials;
import io.entrain.training.checkpoint.CheckpointContent;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.NetworkCut;
import io.entrain.training.initialisation.InitialPassRunner;
import io.entrain.training.plugin.PluginLoader;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Builds the shards of an epoch from a data directory.
 *
 * @param acceptor accepts links from other nodes; null: this process holds the whole network, and no other process uses the directory
 * @param hardware simulates the shards; all shards of the node share its threads
 * @param plugins loads the generators that the parameters name
 */
public record DataDirectoryShards(@Nullable LinkAcceptor acceptor, NodeHardware hardware, PluginLoader plugins) implements ShardOpener {
  /**
   * Opens the links first, because the other nodes wait for them, and then builds the network.
   *
   * @throws ConfigException if this node sees other parameters in the directory than the leading node
   */
  @Override
  public EpochShards open(EpochOrder order) {
    return Parallel.withThreads(hardware.threads(), () -> read(order));
  }

  private EpochShards read(EpochOrder order) {
    Path path = Path.of(order.directory());
    LoadedConfig loaded = ConfigLoader.load(path);
    ExperimentConfig config = loaded.experiment();
    if (!config.digest().equals(order.parametersDigest())) {
      throw new ConfigException(
          "%s: the parameters have the digest %s on node %s, but %s on the leading node: all nodes must see the same directory"
              .formatted(path, config.digest(), order.own().name(), order.parametersDigest()));
    }
    ExperimentDirectory directory =
        acceptor == null ? ExperimentDirectory.local(path, loaded) : ExperimentDirectory.shared(path, loaded, plugins);
    EpochLinks links = EpochLinks.open(order, config, acceptor);
    boolean opened = false;
    try {
      EpochShards shards =
          switch (order.kind()) {
            case INITIAL_PASS -> initialPassShards(order, directory, links);
            case TRAINING -> trainingShards(order, directory, links);
            case TRIALS -> trialShards(order, directory, links);
          };
      opened = true;
      return shards;
    } finally {
      if (!opened) {
        links.close();
      }
    }
  }

  private EpochShards initialPassShards(EpochOrder order, ExperimentDirectory directory, EpochLinks links) {
    Backend backend = backend(order, () -> new NetworkSize(directory.loaded().experiment(), 0, 0, false));
    InitialPassRunner runner = InitialPassRunner
        .draw(backend, directory, order.own().shards(), threadsEach(order, directory.loaded().experiment()), links.remote());
    return new InitialPassShards(runner, hardware.isGpus(backend), links);
  }

  private EpochShards trainingShards(EpochOrder order, ExperimentDirectory directory, EpochLinks links) {
    NodeShare own = order.own();
    String digest = order.parametersDigest();
    CheckpointStore store =
        acceptor == null ? new CheckpointStore(directory.path(), digest) : CheckpointStore.shared(directory.path(), digest);
    Placed placed = place(order, Experiment.read(directory, own.range()), links);
    if (order.restore() != null) {
      store.restore(order.restore(), own.range(), CheckpointContent.EVERYTHING, placed.trainer().state());
    }
    return new TrainingShards(placed.trainer(), placed.onGpus(), own.range(), store, links);
  }

  private EpochShards trialShards(EpochOrder order, ExperimentDirectory directory, EpochLinks links) {
    Experiment experiment = Experiment.read(directory, order.own().range());
    Backend backend = backend(order, () -> NetworkSize.of(experiment.config(), experiment.model().plasticSynapses()).withoutLearning());
    NetworkCut cut = new NetworkCut(order.own().shards(), backend.partitions(threadsEach(order, experiment.config())));
    TrialFolder folder = new TrialFolder(directory.path(), Objects.requireNonNull(order.trials()));
    ShardTrials trials = new ShardTrials(directory.path(), folder.order(), experiment, backend, cut, links.remote());
    return new TrialShards(trials, folder, cut.shards().size(), hardware.isGpus(backend), links);
  }

  private record Placed(NetworkTrainer trainer, boolean onGpus) {}

  /** A separate method, so that the synapses of the experiment are garbage before a checkpoint is read. */
  private Placed place(EpochOrder order, Experiment experiment, EpochLinks links) {
    Backend backend = backend(order, () -> NetworkSize.of(experiment.config(), experiment.model().plasticSynapses()));
    NetworkTrainer trainer =
        NetworkTrainer.of(backend, experiment, order.own().shards(), threadsEach(order, experiment.config()), links.remote());
    return new Placed(trainer, hardware.isGpus(backend));
  }

  private Backend backend(EpochOrder order, Supplier<NetworkSize> network) {
    return order.own().gpusSlower() ? Backend.processors() : hardware.backend(Part.of(order), network);
  }

  /** A node leaves threads unused that would slow a small network down. A command has chosen its number already. */
  private int threadsEach(EpochOrder order, ExperimentConfig config) {
    int threads = acceptor == null ? hardware.threads() : Math.min(hardware.threads(), NetworkTrainer.usefulThreads(config));
    return Math.max(1, threads / order.own().shards().size());
  }
}
