package io.entrain.cluster.supervisor;

import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.JobProgress;
import io.entrain.cluster.protocol.NodeShare;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.RunState;
import io.entrain.training.LoopSummary;
import io.entrain.training.initialisation.InitReport;
import java.time.Duration;
import java.util.List;

/** Events of a run, for those who watch it. */
public sealed interface TrainingEvent {
  /** A loop was completed. It may be a repetition. */
  record LoopCompleted(LoopSummary summary) implements TrainingEvent {}

  /** A loop that was lost has been repeated, with the same weights. Follows {@link LoopCompleted}. */
  record LoopRepeated(int loop) implements TrainingEvent {}

  /** The checkpoint of a loop is complete on disk. */
  record CheckpointSaved(int loop) implements TrainingEvent {}

  /** A problem that does not stop the run. */
  record Warned(String message, Cause cause) implements TrainingEvent {}

  /** The nodes have initialised the data directory. */
  record Initialised(InitReport report) implements TrainingEvent {}

  /** The processors of this process have taken over from its GPUs. */
  record ProcessorsUsed(String reason) implements TrainingEvent {}

  /** Training ends before the last loop because it no longer improves. {@link Ended} follows. */
  record StoppedEarly(String why) implements TrainingEvent {}

  /** An epoch begins. {@code nodes}: the neurons that each node holds. */
  record EpochStarted(long epoch, List<NodeShare> nodes) implements TrainingEvent {}

  /** A node has started the job of the run, or one of its tasks. {@code what}: the subject of a sentence that says so. */
  record JobStarted(String what, String node) implements TrainingEvent {}

  /** The job has begun another stage, or completed a task. */
  record JobAdvanced(JobProgress progress) implements TrainingEvent {}

  /** A process of the job has completed a step, such as a loop or a trial. */
  record StepCompleted() implements TrainingEvent {}

  /** The job has printed a line. */
  record Printed(String line) implements TrainingEvent {}

  /** The shards have recorded a trial for a job. {@code shards}: the first neuron of each. */
  record TrialRecorded(List<Integer> shards) implements TrainingEvent {}

  /** The run cannot continue at the moment. */
  record Waiting(String reason, Cause cause) implements TrainingEvent {}

  /** An epoch was lost. The next one begins after this time. */
  record Recovering(Failure failure, Duration after) implements TrainingEvent {}

  /** The state of the run has changed. {@code why} may be empty. */
  record StateChanged(RunState state, String why, Cause cause) implements TrainingEvent {}

  /** The result of a user's operation. */
  record Answered(String operation, boolean done, String detail) implements TrainingEvent {}

  /** The run was completed, stopped or cancelled. */
  record Ended(RunState state) implements TrainingEvent {}

  /** The run has failed. The last checkpoint is intact. */
  record Failed(Failure failure) implements TrainingEvent {}
}
