package io.entrain.cluster.protocol;

import akka.actor.typed.ActorRef;
import io.entrain.cluster.run.Job;
import io.entrain.cluster.run.store.SharedDirectoryProbe;
import io.entrain.training.PlannedLoop;
import io.entrain.training.checkpoint.CheckpointId;
import io.entrain.training.checkpoint.CheckpointPart;
import io.entrain.training.checkpoint.ExperimentDigest;
import io.entrain.training.metrics.PartSummary;
import java.util.List;
import java.util.Map;

/** Messages between the actor of an epoch and the nodes that hold its shards: a few per loop, none per time step. */
public final class ShardProtocol {
  private ShardProtocol() {}

  /** Messages to the manager of a node. */
  public sealed interface Order extends WireMessage {}

  /**
   * Opens the shards of an epoch. They replace all shards that the node holds, and any job but the one that they work for. Answered by
   * {@link ShardsOpened}, {@link RestoreRefused} or {@link HostFailed}.
   */
  public record OpenShards(EpochOrder order, ActorRef<Report> epoch) implements Order {}

  /**
   * Runs a job. It replaces all shards that the node holds, and any other job.
   * @param attempt a number that the reports repeat
   * @param run id of the run
   * @param owner who has submitted it
   * @param directory data directory, absolute
   * @param nodes the fixed number of nodes of the run; 0: none
   * @param joining whether another process has begun the job, so that this one starts with its tasks
   */
  public record StartJob(
      int attempt, String run, String owner, String directory, Job job, int nodes, boolean joining, ActorRef<JobProtocol.Report> supervisor)
      implements Order {}

  /** Asks the node to describe itself. */
  public record Describe(ActorRef<Described> replyTo) implements Order {}

  /** Looks for a file that the sender has written, to check that both see the same directory, and tests writing there. */
  public record Probe(String root, String nonce, ActorRef<Probed> replyTo) implements Order {}

  /** Requests an answer as soon as the node holds no shards and runs no job. */
  public record AwaitIdle(ActorRef<Idle> replyTo) implements Order {}

  /** Makes the node leave the cluster and end its process. */
  public record Leave(String reason) implements Order {}

  /** Answer to {@link Describe}. */
  public record Described(NodeFacts facts, ActorRef<Order> manager) implements WireMessage {}

  /** Answer to {@link Probe}. {@code facts}: the node with the hardware that works now. */
  public record Probed(NodeFacts facts, String nonce, SharedDirectoryProbe.Reading reading) implements WireMessage {}

  /** Answer to {@link AwaitIdle}: the node holds no shards. */
  public enum Idle implements WireMessage {
    IDLE
  }

  /** Messages to the shards of a node, after {@link ShardsOpened}. */
  public sealed interface Task extends WireMessage {}

  /** Runs a loop. */
  public record RunLoop(PlannedLoop loop) implements Task {}

  /**
   * Writes the node's part of a checkpoint. The next loop may be sent after {@link StateCopied}, before the part is written.
   *
   * @param loopFollows whether a loop waits for this. If not, the node writes its state without copying it first
   */
  public record SavePart(CheckpointId id, boolean loopFollows) implements Task {}

  /** Ends the epoch. */
  public record Close(String reason) implements Task {}

  /** Messages from the shards of a node. {@code node} is the number of the node in the epoch. */
  public sealed interface Report extends WireMessage {
    int node();
  }

  /**
   * The shards are built, restored, and linked to all other nodes.
   *
   * @param host receives all further messages for these shards
   * @param tasks number of tasks of the experiment
   * @param digest this node's part of the digest of all plastic weights
   * @param experiment this node's part of the digest of all synapses, stimulus and targets
   */
  public record ShardsOpened(int node, ActorRef<Task> host, int tasks, long digest, ExperimentDigest experiment) implements Report {}

  /** The checkpoint is damaged. An older one may be usable. */
  public record RestoreRefused(int node, String message) implements Report {}

  /** All shards of the node have completed the loop. {@code waits}: seconds for which the node has waited for each other node. */
  public record LoopDone(int node, int loop, List<PartSummary> shards, Map<Integer, Double> waits) implements Report {}

  /** The node has copied its state for the checkpoint, so the next loop may start. Not sent if there is no memory for a copy. */
  public record StateCopied(int node) implements Report {}

  /** The node's part of the checkpoint is on disk. */
  public record PartSaved(int node, CheckpointPart part) implements Report {}

  /** The shards have failed and are closed. */
  public record HostFailed(int node, Failure failure) implements Report {}
}
