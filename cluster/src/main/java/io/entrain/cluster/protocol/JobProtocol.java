package io.entrain.cluster.protocol;

import akka.actor.typed.ActorRef;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.entrain.cluster.run.RunOptions;
import io.entrain.training.LoopSummary;
import io.entrain.training.RemoteTrials;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Messages between the supervisor of a job and a process that runs it, after {@link ShardProtocol.StartJob}. The node of that process
 * passes them on. The process makes one {@link Call} at a time, which ends with {@link Done}.
 */
public final class JobProtocol {
  private JobProtocol() {}

  /** Messages to the process. */
  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
  @JsonSubTypes({
    @JsonSubTypes.Type(Stop.class),
    @JsonSubTypes.Type(LoopTrained.class),
    @JsonSubTypes.Type(TrainingWarned.class),
    @JsonSubTypes.Type(StoppedEarly.class),
    @JsonSubTypes.Type(TrialRecorded.class),
    @JsonSubTypes.Type(Done.class)
  })
  public sealed interface Command extends WireMessage {}

  /** Stops the job. A process that does not end soon is killed. */
  public record Stop(String reason) implements Command {}

  /** The shards have completed a loop of {@link Train}. */
  public record LoopTrained(LoopSummary summary) implements Command {}

  /** A warning about the learning. */
  public record TrainingWarned(String message) implements Command {}

  /** Training ends before its last loop because it no longer improves. */
  public record StoppedEarly(String why) implements Command {}

  /** The next trial of {@link Simulate} is recorded. {@code shards}: the first neuron of each. */
  public record TrialRecorded(List<Integer> shards) implements Command {}

  /** The call has ended. {@code processes}: the number of those that run the job now. */
  public record Done(int processes) implements Command {}

  /** Messages from the process. {@code attempt} is that of the order. */
  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
  @JsonSubTypes({
    @JsonSubTypes.Type(Started.class),
    @JsonSubTypes.Type(Printed.class),
    @JsonSubTypes.Type(Train.class),
    @JsonSubTypes.Type(Simulate.class),
    @JsonSubTypes.Type(Divide.class),
    @JsonSubTypes.Type(Gather.class),
    @JsonSubTypes.Type(Ended.class)
  })
  public sealed interface Report extends WireMessage {
    int attempt();
  }

  /** The job has begun. {@code host} stops after it has sent {@link Ended}. */
  public record Started(int attempt, ActorRef<Command> host) implements Report {}

  /** A line of the output of the job. */
  public record Printed(int attempt, String line) implements Report {}

  /** A request for the work of other nodes. */
  public sealed interface Call extends Report {}

  /** A call that shards serve. */
  public sealed interface ShardCall extends Call {
    /** The data directory, absolute: that of the job, or one in it. */
    String directory();
  }

  /** Trains a network. {@code shown}: whether its loops are those of the run, unlike those of a pilot run. */
  public record Train(int attempt, String directory, RunOptions options, boolean shown) implements ShardCall {}

  /** Simulates trials without learning. */
  public record Simulate(int attempt, RemoteTrials.Request trials) implements ShardCall {
    @Override
    public String directory() {
      return trials.directory();
    }
  }

  /** Starts processes on further nodes, each of which takes a share of this number of independent networks. */
  public record Divide(int attempt, int networks) implements Call {}

  /** Waits until these processes have ended. */
  public record Gather(int attempt) implements Call {}

  /** The process writes nothing more. It was stopped if it is not complete and has no failure. */
  public record Ended(int attempt, boolean complete, @Nullable Failure failure) implements Report {}
}
