package io.entrain.cluster.protocol;

import akka.actor.typed.ActorRef;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.run.operation.OperationKind;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Messages between the API server of any node and the scheduler of runs. */
public final class ControlProtocol {
  private ControlProtocol() {}

  /** A request. Each is answered by one {@link Reply}. */
  public sealed interface Request extends WireMessage {
    ActorRef<Reply> replyTo();
  }

  /**
   * Submits a run. Submitting twice with the same key starts only one run.
   *
   * @param key chosen by the client
   * @param directory data directory, relative to the root of runs or absolute below it
   * @param priority runs with a higher priority are trained first
   * @param nodes fixed number of nodes; 0: the run takes the free nodes, and gives some up when other runs wait
   * @param requester becomes the owner of the run
   */
  public record Submit(
      String key, String directory, RunOptions settings, int priority, int nodes, Requester requester,
      ActorRef<Reply> replyTo) implements Request {}

  /**
   * Requests the known runs, in the order of the queue.
   *
   * @param directory only runs of this data directory, given as for {@link Submit}; null: all runs
   * @param limit maximum number of runs; the oldest ones that have ended are left out first
   */
  public record ListRuns(@Nullable String directory, int limit, ActorRef<Reply> replyTo) implements Request {}

  /** Requests one run. */
  public record GetRun(String run, ActorRef<Reply> replyTo) implements Request {}

  /** Changes the priority of a queued run. Answered by {@link Run}. */
  public record Prioritise(String run, int priority, Requester requester, ActorRef<Reply> replyTo) implements Request {}

  /**
   * Requests an operation on a run.
   *
   * @param idempotencyKey chosen by the client; null: none
   */
  public record Operate(String run, OperationKind kind, @Nullable String idempotencyKey, Requester requester, ActorRef<Reply> replyTo)
      implements Request {}

  /** Requests the state of an operation. */
  public record GetOperation(String id, ActorRef<Reply> replyTo) implements Request {}

  /**
   * Requests events that are newer than a known one.
   *
   * @param run null: events of all runs
   * @param after number of the last known event; 0: from the beginning
   * @param limit maximum number of events
   * @param waitMs how long to wait for an event if there is none yet
   */
  public record GetEvents(@Nullable String run, long after, int limit, long waitMs, ActorRef<Reply> replyTo) implements Request {}

  /** Takes a directory out of the root and forgets its runs, unless a run that has not ended uses it. Answered by {@link Removed}. */
  public record RemoveDirectory(String directory, ActorRef<Reply> replyTo) implements Request {}

  /** Requests all nodes of the cluster. */
  public record ListNodes(ActorRef<Reply> replyTo) implements Request {}

  /** Drains a node: it finishes the current loop, its shards move to other nodes, and it leaves the cluster. */
  public record Drain(String node, ActorRef<Reply> replyTo) implements Request {}

  /** Makes the scheduler save the active runs and stop, so that another node can take over. Sent only on the scheduler's own node. */
  public enum HandOver implements WireMessage {
    HAND_OVER
  }

  /** A reply. */
  public sealed interface Reply extends WireMessage {}

  /** {@code created}: true if this request created the run, false if an earlier one with the same key did. */
  public record Submitted(RunView run, boolean created) implements Reply {}

  /**
   * Runs in the order of the queue.
   *
   * @param counts number of runs in each state, including those that are left out
   * @param problems files that cannot be read, as messages for the user
   * @param lastEvent number of the last event whose effects the runs show
   */
  public record Runs(List<RunView> runs, Map<String, Long> counts, List<String> problems, long lastEvent) implements Reply {}

  /** State and progress of one run. */
  public record Run(RunView run) implements Reply {}

  /** The state of an operation, new or existing. */
  public record OperationIs(OperationView operation) implements Reply {}

  /** Events in ascending order of their numbers. */
  public record Events(List<RunEvent> events) implements Reply {}

  /**
   * All nodes that the cluster knows.
   *
   * @param missing nodes that do not answer, and are not among {@code nodes}
   * @param problems why nodes are left out or were refused, with their names, as messages for the user
   */
  public record Nodes(List<NodeView> nodes, List<MissingNode> missing, List<String> problems) implements Reply {}

  /** {@code runs}: the number that were forgotten. The files lie in {@code trash} below the root, until the receiver deletes them. */
  public record Removed(int runs, String trash) implements Reply {}

  /** The node leaves the cluster as soon as it holds no shards. */
  public record Draining(String node) implements Reply {}

  /** The request was refused. */
  public record Refused(Reason reason, String message) implements Reply {}

  /** Reason for a refusal. */
  public enum Reason {
    /** The request is malformed or not possible with this input. */
    INVALID,
    /** The run belongs to another person. */
    FORBIDDEN,
    /** There is no such run, operation or node. */
    NOT_FOUND,
    /** Not possible in the current state, or the key was used for another request. */
    CONFLICT,
    /** Not possible at the moment. Trying again may help. */
    UNAVAILABLE
  }
}
