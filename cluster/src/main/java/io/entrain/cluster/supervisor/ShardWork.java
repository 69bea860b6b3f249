package io.entrain.cluster.supervisor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import io.entrain.cluster.memory.Footprint;
import io.entrain.cluster.placement.NodeProtocol;
import io.entrain.cluster.protocol.JobProtocol;
import io.entrain.config.ConfigException;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.LoadedConfig;
import io.entrain.config.loading.ParameterSnapshot;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.checkpoint.VisibilityTimeout;
import io.entrain.training.plugin.PluginLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What shards do for a call of a job.
 *
 * @param supervisor leads the work. It asks for nodes in the name of the call
 */
record ShardWork(Behavior<TrainingSupervisor.Command> supervisor, Footprint footprint) {
  /**
   * Prepares the work. Does blocking I/O.
   *
   * @param name a name that no other call has
   * @throws ConfigException if the parameters of the directory cannot be used
   */
  static ShardWork of(
      JobProtocol.ShardCall call, String name, JobSupervisor.Setup job, ActorRef<NodeProtocol.FromRun> nodes,
      Consumer<TrainingEvent> observer) {
    Path directory = Path.of(call.directory());
    VisibilityTimeout.SHARED.waitUntil(() -> Files.exists(directory.resolve(ParameterSnapshot.FILE_NAME)));
    LoadedConfig loaded = ConfigLoader.load(directory);
    String digest = loaded.experiment().digest();
    Footprint footprint = Footprint.of(loaded, directory, call instanceof JobProtocol.Train);
    Behavior<TrainingSupervisor.Command> supervisor = switch (call) {
      case JobProtocol.Train train -> TrainingSupervisor.create(
          new RunSetup(
              name, directory, loaded, CheckpointStore.shared(directory, digest), job.retries(),
              warnings -> new CommandRun(directory, train.options(), job.node(), warnings), PluginLoader.ofSourcesIn(Optional.empty()),
              Map::of,
              footprint),
          nodes, observer);
      case JobProtocol.Simulate simulate ->
          TrialSupervisor.create(new TrialSupervisor.Setup(name, simulate, digest, footprint), nodes, observer);
    };
    return new ShardWork(supervisor, footprint);
  }
}
