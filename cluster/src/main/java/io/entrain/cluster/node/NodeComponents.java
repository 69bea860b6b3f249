package io.entrain.cluster.node;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.cluster.Member;
import io.entrain.cluster.job.NodeJobs;
import io.entrain.cluster.placement.MissingNodes;
import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.protocol.MemberName;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.protocol.NodeProcess;
import io.entrain.cluster.queue.SchedulerSettings;
import io.entrain.cluster.security.Addresses;
import io.entrain.cluster.shard.NodeHardware;
import io.entrain.cluster.shard.ShardOpener;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/**
 * What the actors of a node need to start.
 *
 * @param links address on which the node listens for links
 * @param hardware what the node simulates with
 * @param opener opens the shards of the node
 * @param jobs runs the jobs of the node
 * @param server starts the API server; the stage completes with its address
 * @param secure whether the API server uses TLS
 * @param started completed when the node has joined and its API server is running
 * @param stopped completed when the actors have stopped, before connections are closed
 */
record NodeComponents(
    NodeSettings settings,
    String release,
    InetSocketAddress links,
    NodeHardware hardware,
    ShardOpener opener,
    NodeJobs jobs,
    BiFunction<ActorSystem<?>, ActorRef<ControlProtocol.Request>, CompletionStage<InetSocketAddress>> server,
    boolean secure,
    CompletableFuture<NodeFacts> started,
    CompletableFuture<Void> stopped) {
  /** Settings for the scheduler of runs on this node, which is {@code self} in the cluster. */
  SchedulerSettings scheduling(Member self, MissingNodes missing) {
    NodeSettings.Runs runs = settings.runs();
    return new SchedulerSettings(
        runs.root(), runs.queue(), MemberName.of(self), runs.retries(), runs.placement(), runs.ended(), runs.notification(),
        settings.simulation().plugins(), missing);
  }

  /** Describes the node, which is {@code self} in the cluster and whose API server listens on {@code api}. */
  NodeFacts facts(Member self, InetSocketAddress api) {
    Runtime runtime = Runtime.getRuntime();
    String host = settings.address().host();
    int dataPort = settings.address().dataPort();
    return new NodeFacts(
        MemberName.of(self),
        hardware.capacity(),
        settings.simulation().shards(),
        new NodeFacts.Membership(
            NodeFacts.text(self.address()),
            (secure ? "https://" : "http://") + Addresses.text(host, api.getPort()),
            new NodeFacts.LinkAddress(host, dataPort > 0 ? dataPort : links.getPort()),
            settings.roles().stream().sorted().toList(),
            new NodeProcess(
                runtime.availableProcessors(),
                runtime.maxMemory(),
                hardware.gpuNames(),
                release,
                ProcessHandle.current().pid(),
                Instant.now()),
            settings.simulation().heaps().describe()));
  }
}
