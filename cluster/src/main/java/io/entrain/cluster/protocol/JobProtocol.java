package io.entrain.cluster.protocol;

import akka.actor.typed.ActorRef;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.entrain.cluster.run.RunOptions;
import io.entrain.job.task.TaskKind;
import io.entrain.job.task.TrialFolder;
import io.entrain.training.LoopSummary;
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
    @JsonSubTypes.Type(RunTask.class),
    @JsonSubTypes.Type(StopTasks.class),
    @JsonSubTypes.Type(Done.class)
  })
  public sealed interface Command extends WireMessage {}

  /** Stops the job. A process that does not end soon is killed. {@code cancelled}: whether the job is never continued. */
  public record Stop(String reason, boolean cancelled) implements Command {
    public Stop(String reason) {
      this(reason, false);
    }
  }

  /** The shards have completed a loop of {@link Train}. */
  public record LoopTrained(LoopSummary summary) implements Command {}

  /** A warning about the learning. */
  public record TrainingWarned(String message) implements Command {}

  /** Training ends before its last loop because it no longer improves. */
  public record StoppedEarly(String why) implements Command {}

  /** The next trial of {@link Simulate} is recorded. {@code shards}: the first neuron of each. */
  public record TrialRecorded(List<Integer> shards) implements Command {}

  /**
   * Runs a task after {@link Ready}.
   *
   * @param concurrency the number of tasks among which the threads are divided
   * @param folder that of the call
   */
  public record RunTask(int task, int concurrency, String folder) implements Command {}

  /** Stops the job after {@link Ready}, but lets this process store how far the tasks are. */
  public record StopTasks() implements Command {}

  /** The call has ended, and no other process works for the job. */
  public record Done() implements Command {}

  /** Messages from the process. {@code attempt} is that of the order. */
  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
  @JsonSubTypes({
    @JsonSubTypes.Type(Started.class),
    @JsonSubTypes.Type(Printed.class),
    @JsonSubTypes.Type(Train.class),
    @JsonSubTypes.Type(Simulate.class),
    @JsonSubTypes.Type(Ready.class),
    @JsonSubTypes.Type(TaskStarted.class),
    @JsonSubTypes.Type(TaskEnded.class),
    @JsonSubTypes.Type(StageBegan.class),
    @JsonSubTypes.Type(StepCompleted.class),
    @JsonSubTypes.Type(CheckpointSaved.class),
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

  /**
   * Trains a network.
   *
   * @param shown whether its loops are those of the run, unlike those of a pilot run
   * @param bytes the heap that the whole network needs for this
   */
  public record Train(int attempt, String directory, RunOptions options, boolean shown, long bytes) implements ShardCall {}

  /** Simulates this number of trials without learning. {@code folder}: the name of their {@link TrialFolder}. */
  public record Simulate(int attempt, String directory, String folder, int trials) implements ShardCall {}

  /**
   * Asks for tasks. The call of the first process lets the supervisor start processes on further nodes. Of their calls, only the slots
   * count.
   *
   * @param folder where the other processes find the tasks, if these are a step of the job; absolute
   * @param total the number of tasks
   * @param open those that are not complete, in the order in which they should begin
   * @param groupSize the number of consecutive tasks that share work
   * @param slots the number of tasks that the process can run at the same time
   */
  public record Ready(int attempt, TaskKind kind, String folder, int total, List<Integer> open, int groupSize, int slots) implements Call {
    /** The call of a further process. */
    public static Ready joining(int attempt, int slots) {
      return new Ready(attempt, TaskKind.NETWORKS, "", 0, List.of(), 1, slots);
    }
  }

  /** The process works on a task, and no other one does. */
  public record TaskStarted(int attempt, int task, String name) implements Report {}

  /** A task that is not complete and has no failure is left to the process that collects the results. */
  public record TaskEnded(int attempt, int task, String name, boolean complete, @Nullable Failure failure) implements Report {}

  /** The job has gone on to another stage, such as {@code training}. */
  public record StageBegan(int attempt, String stage) implements Report {}

  /** The process has completed a step, such as a loop or a trial. It says so at most once in a second. */
  public record StepCompleted(int attempt) implements Report {}

  /** The process has saved a checkpoint of a network that it trains itself. */
  public record CheckpointSaved(int attempt, String directory, int loop) implements Report {}

  /** The process writes nothing more. It was stopped if it is not complete and has no failure. */
  public record Ended(int attempt, boolean complete, @Nullable Failure failure) implements Report {}
}
