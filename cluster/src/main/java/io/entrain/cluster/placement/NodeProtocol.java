package io.entrain.cluster.placement;

import akka.actor.typed.ActorRef;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.run.Cause;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Messages between a run and the directory of nodes. */
public final class NodeProtocol {
  private NodeProtocol() {}

  /** A request of a run. */
  public sealed interface Request extends NodeDirectory.Command {
    /** Id of the run. */
    String run();
  }

  /**
   * Requests nodes for the shards of a run. {@link Reserved} follows as soon as enough of them are free. After that, {@link Changed}
   * reports that the run should have other nodes, until {@link Release}. A request for tasks gets {@link TaskAnswer}s instead.
   *
   * @param directory data directory of the run, which all nodes must see
   * @param work what a job needs the nodes for from now on; null: what its {@link Demand} says
   */
  public record Reserve(String run, String directory, Demand.@Nullable Work work, ActorRef<Answer> replyTo) implements Request {
    /** For a training. */
    public Reserve(String run, String directory, ActorRef<Answer> replyTo) {
      this(run, directory, null, replyTo);
    }
  }

  /** The tasks of a job need this number of nodes from now on. {@code returned}: the nodes that the job gives back. */
  public record Resize(String run, int nodes, List<String> returned) implements Request {}

  /** The run holds no shards any more. */
  public record Release(String run) implements Request {}

  /**
   * The files of the run could not be written. Finds out whether this is the fault of single nodes. The answer is {@link LeftOut},
   * {@link Unusable}, or {@link Waiting} if another node takes over the lead.
   */
  public record TestWriting(String run, Failure failure, ActorRef<Answer> replyTo) implements Request {}

  /** For whom the nodes of the run have waited in its last loop. */
  public record Waited(String run, LoopWaits waits) implements Request {}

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

  /** An answer to a job that runs tasks. */
  public sealed interface TaskAnswer extends Answer {}

  /** The job is to have this number of nodes, once they are free. */
  public record Planned(int nodes) implements TaskAnswer {}

  /** The job has one more node, until it returns it by {@link Resize}. */
  public record Granted(Member member) implements TaskAnswer {}

  /** The job must interrupt the tasks on a node, and return it. {@code reason} names the node. */
  public record Reclaimed(String node, String reason) implements TaskAnswer {}
}
