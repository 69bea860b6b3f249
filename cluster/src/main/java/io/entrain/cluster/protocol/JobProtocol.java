package io.entrain.cluster.protocol;

import akka.actor.typed.ActorRef;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.entrain.training.LoopView;
import org.jspecify.annotations.Nullable;

/** Messages between the supervisor of a job and the node that runs it, after {@link ShardProtocol.StartJob}. */
public final class JobProtocol {
  private JobProtocol() {}

  /** Asks the node to stop the job, with a checkpoint if it is training. */
  public record Stop(String reason) implements WireMessage {}

  /** Messages from the node. {@code attempt} is that of the order. */
  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
  @JsonSubTypes({
    @JsonSubTypes.Type(Started.class), @JsonSubTypes.Type(Printed.class), @JsonSubTypes.Type(Trained.class), @JsonSubTypes.Type(Ended.class)
  })
  public sealed interface Report extends WireMessage {
    int attempt();
  }

  /** The job has begun. {@code host} stops after it has sent {@link Ended}. */
  public record Started(int attempt, ActorRef<Stop> host) implements Report {}

  /** A line of the output of the job. */
  public record Printed(int attempt, String line) implements Report {}

  /** A fit has completed a loop. */
  public record Trained(int attempt, LoopView loop) implements Report {}

  /** The job writes nothing more. It was stopped if it is not complete and has no failure. */
  public record Ended(int attempt, boolean complete, @Nullable Failure failure) implements Report {}
}
