package io.entrain.cluster.supervisor;

import io.entrain.cluster.protocol.Failure;
import io.entrain.training.checkpoint.TaskCorrelations;
import java.time.Duration;

/** What the run is doing at the moment. */
sealed interface RunPhase {
  /** The epoch waits for nodes. */
  record Reserving(JournalActor.EpochPrepared epoch) implements RunPhase {}

  /** The nodes open their shards. Nothing is lost if the epoch is closed. */
  record Opening(JournalActor.EpochPrepared epoch) implements InEpoch {}

  /** A loop is running or not saved yet. {@code loopStarted}: start of the last loop; {@code before}: correlations before it. */
  record Training(JournalActor.EpochPrepared epoch, Duration loopStarted, TaskCorrelations before) implements InEpoch {}

  /** The files of the run could not be written. The nodes are asked whether they can. */
  record TestingNodes(Failure failure) implements RunPhase {}

  /** The journal records that the run has failed. */
  record Failing(Failure failure) implements RunPhase {}

  /** Nodes take part in an epoch. */
  sealed interface InEpoch extends RunPhase {
    JournalActor.EpochPrepared epoch();
  }

  enum NoEpoch implements RunPhase {
    /** The run is paused or has not begun. */
    IDLE,
    /** The journal claims the number of the next epoch. */
    PREPARING,
    /** The next epoch follows after some time. */
    WAITING,
    /** Everything is saved, and the journal records the end of the run. */
    FINISHING,
    /** The supervisor stops. */
    ENDED
  }
}
