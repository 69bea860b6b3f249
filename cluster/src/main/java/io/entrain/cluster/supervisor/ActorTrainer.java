package io.entrain.cluster.supervisor;

import akka.actor.BootstrapSetup;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import io.entrain.cluster.host.NodeManager;
import io.entrain.cluster.placement.Member;
import io.entrain.cluster.placement.SingleNodeDirectory;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.protocol.ShardProtocol;
import io.entrain.cluster.run.FailureKind;
import io.entrain.cluster.run.RetryPolicy;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.run.operation.OperationKind;
import io.entrain.cluster.shard.DataDirectoryShards;
import io.entrain.cluster.shard.NodeHardware;
import io.entrain.cluster.shard.ShardOpener;
import io.entrain.config.ConfigException;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.LoadedConfig;
import io.entrain.engine.simulation.Backend;
import io.entrain.training.LoopSummary;
import io.entrain.training.TrainingListener;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.plugin.PluginLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import scala.concurrent.ExecutionContext;

/**
 * Trains with the actors of the cluster in this process, without opening a port. The results have the same bits as those of the trainer
 * without actors.
 */
public final class ActorTrainer {
  private static final long STOP_CHECK_MS = 20;
  private static final int THREADS = 2;

  private ActorTrainer() {}

  /**
   * Trains the experiment in a data directory and returns a summary of each loop, like {@code Entrain.train}. Blocks until training has
   * ended.
   *
   * @param backend hardware that simulates; if it fails, processors take its place
   * @param threads number of threads that simulate
   * @param shards number of shards; they share the threads
   * @param listener called on the calling thread
   */
  public static List<LoopSummary> train(
      Path directory, RunOptions options, Backend backend, int threads, int shards, TrainingListener listener) {
    ConfigException.requireAtLeast(1, "threads", threads);
    ConfigException.requireAtLeast(1, "shards", shards);
    Path absolute = directory.toAbsolutePath();
    LoadedConfig loaded = ConfigLoader.loadOrDrawSeed(absolute);
    RunSetup setup =
        new RunSetup(
            "local",
            absolute,
            loaded,
            new CheckpointStore(absolute, loaded.experiment().digest()),
            RetryPolicy.DEFAULT,
            warnings -> new CommandRun(absolute, options, null, warnings),
            PluginLoader.ofAnySource(),
            Map::of);
    BlockingQueue<TrainingEvent> events = new LinkedBlockingQueue<>();
    NodeHardware hardware = NodeHardware.of(backend, threads, reason -> events.add(new TrainingEvent.ProcessorsUsed(reason)));
    ShardOpener opener = new DataDirectoryShards(null, hardware, PluginLoader.ofAnySource());
    ForkJoinPool actorThreads = threads(events);
    ActorSystem<TrainingSupervisor.Command> system =
        ActorSystem.create(
            supervised(setup, NodeFacts.alone("this process", threads, shards).with(hardware.capacity()), hardware, opener, events),
            "entrain",
            BootstrapSetup.create(ConfigFactory.load("entrain-local"))
                .withDefaultExecutionContext(ExecutionContext.fromExecutorService(actorThreads)));
    try {
      return follow(system, events, listener);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while training", e);
    } finally {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().join();
      actorThreads.shutdown();
    }
  }

  /**
   * Creates a small pool of threads for the actors; shards have their own threads. An error that actors cannot handle, such as a lack of
   * memory, ends the training with a message. On Akka's own threads it would end the JVM.
   */
  static ForkJoinPool threads(BlockingQueue<TrainingEvent> events) {
    return new ForkJoinPool(
        THREADS,
        ForkJoinPool.defaultForkJoinWorkerThreadFactory,
        (_, error) -> events.add(new TrainingEvent.Failed(Failure.of(error))),
        true);
  }

  /** Forwards commands to the supervisor. Also reports a supervisor that stops unexpectedly. */
  static Behavior<TrainingSupervisor.Command> supervised(
      RunSetup setup, NodeFacts facts, NodeHardware hardware, ShardOpener opener, BlockingQueue<TrainingEvent> events) {
    return Behaviors.setup(
        context -> {
          ActorRef<ShardProtocol.Order> manager = context.spawn(NodeManager.create(facts, hardware, opener, null, () -> {}), "node");
          var nodes = context.spawn(SingleNodeDirectory.create(new Member(facts, manager)), "nodes");
          ActorRef<TrainingSupervisor.Command> supervisor =
              context.spawn(TrainingSupervisor.create(setup, nodes, events::add), "supervisor");
          context.watch(supervisor);
          return Behaviors.receive(TrainingSupervisor.Command.class)
              .onAnyMessage(
                  command -> {
                    supervisor.tell(command);
                    return Behaviors.same();
                  })
              .onSignal(
                  Terminated.class,
                  _ -> {
                    events.add(new TrainingEvent.Failed(new Failure(FailureKind.DEFECT, "the supervisor stopped unexpectedly", null)));
                    return Behaviors.same();
                  })
              .build();
        });
  }

  private static List<LoopSummary> follow(
      ActorSystem<TrainingSupervisor.Command> system, BlockingQueue<TrainingEvent> events, TrainingListener listener)
      throws InterruptedException {
    List<LoopSummary> summaries = new ArrayList<>();
    boolean stopSent = false;
    Set<String> awaited = new HashSet<>();
    while (true) {
      if (!stopSent && listener.stopRequested()) {
        system.tell(new TrainingSupervisor.Request(OperationKind.STOP, "stop"));
        stopSent = true;
      }
      switch (events.poll(STOP_CHECK_MS, TimeUnit.MILLISECONDS)) {
        case TrainingEvent.LoopCompleted(LoopSummary summary) -> {
          summaries.removeIf(earlier -> earlier.loop() >= summary.loop());
          summaries.add(summary);
          listener.loopCompleted(summary);
        }
        case TrainingEvent.CheckpointSaved(int loop) -> listener.checkpointSaved(loop);
        case TrainingEvent.ProcessorsUsed(String reason) -> listener.processorsUsed(reason);
        case TrainingEvent.Warned(String message, var _) -> listener.warn(message);
        case TrainingEvent.Waiting(String reason, var _) -> {
          if (awaited.add(reason)) {
            listener.waiting(reason);
          }
        }
        case TrainingEvent.StoppedEarly(String why) -> listener.stoppedEarly(why);
        case TrainingEvent.Recovering(Failure failure, Duration after) ->
            listener.warn("%s; continuing from the last checkpoint in %d s".formatted(failure.message(), after.toSeconds()));
        case TrainingEvent.Ended _ -> {
          return summaries;
        }
        case TrainingEvent.Failed(Failure failure) -> throw thrown(failure);
        case null, default -> {}
      }
    }
  }

  private static RuntimeException thrown(Failure failure) {
    return switch (failure.cause()) {
      case RuntimeException cause when failure.message().equals(cause.getMessage()) -> cause;
      case null, default -> new IllegalStateException(failure.message(), failure.cause());
    };
  }
}
