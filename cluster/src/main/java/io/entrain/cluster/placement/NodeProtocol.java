package io.entrain.cluster.placement;

import akka.actor.typed.ActorRef;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.run.Cause;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Messages between a run and the directory of nodes. */
public final class NodeProtocol {
  private NodeProtocol() {}

  /**
   * A request with its sender.
   *
   * @param run id of the run
   * @param directory data directory of the run, which all nodes must see
   */
  public record FromRun(String run, String directory, Request request, ActorRef<Answer> replyTo) implements NodeDirectory.News {}

  /** A request of a run. */
  public sealed interface Request {}

  /**
   * Requests nodes for the shards of a run. {@link Reserved} follows as soon as enough of them are free. After that, {@link Changed}
   * reports that the run should have other nodes, until {@link Release}.
   *
   * @param work what a job needs the nodes for from now on; null: what its {@link Demand} says
   */
  public record Reserve(Demand.@Nullable Work work) implements Request {}

  /**
   * Says what the processes of a job need and use, in place of any earlier request. It is answered by an {@link Offer}, now and whenever
   * that changes.
   *
   * @param stage a number that the offers repeat, so that the job can tell them from late ones
   * @param seenOffer the number of the last offer that the job has taken note of
   * @param used the nodes on which its processes are working
   * @param leftOut why the job wants no process on some nodes, by their names
   */
  public record Use(int stage, int seenOffer, Demand.Work work, Set<String> used, Map<String, String> leftOut) implements Request {}

  /** The run uses no nodes any more. */
  public record Release() implements Request {}

  /**
   * The files of the run could not be written. Finds out whether this is the fault of single nodes. The answer is {@link LeftOut},
   * {@link Unusable}, or {@link Waiting} if another node takes over the lead.
   */
  public record TestWriting(Failure failure) implements Request {}

  /** For whom the nodes of the run have waited in its last loop, which took {@code seconds}. */
  public record Waited(double seconds, Map<String, Double> waited) implements Request {}

  /** An answer to the run. */
  public sealed interface Answer {}

  /** Nodes that can hold shards. */
  public record Reserved(List<Member> members) implements Answer {}

  /** There are not enough nodes yet. Another answer follows. */
  public record Waiting(String reason) implements Answer {}

  /** The nodes cannot hold the shards of this run. */
  public record Unusable(Failure failure) implements Answer {}

  /** The nodes that cannot write the files of the run are left out from now on, so it can continue. {@code message}: names them. */
  public record LeftOut(String message) implements Answer {}

  /** Something that concerns the run, but does not change it. {@code message}: names the node. */
  public record Noticed(String message, Cause cause) implements Answer {}

  /** The run must release its nodes at a checkpoint, and ask again. {@code reason} names the nodes that it gains or loses. */
  public record Changed(String reason, Cause cause) implements Answer {}

  /**
   * The nodes for the processes of a job.
   *
   * @param nodes those that it may use until the next offer
   * @param planned the number that it is to have, once they are free
   * @param reclaimed why it must stop using some nodes, by their names
   */
  public record Offer(int number, int stage, List<Member> nodes, int planned, Map<String, Changed> reclaimed) implements Answer {}
}
