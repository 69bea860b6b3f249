package io.entrain.cluster.protocol;

import com.fasterxml.jackson.annotation.JsonValue;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.RunState;
import io.entrain.training.LoopView;
import java.time.Instant;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An event in the life of a run.
 *
 * @param number ascending over all runs of the cluster, also when another node becomes the leading node
 * @param run id of the run
 * @param state state of the run after the event
 * @param text description for the user
 * @param loop result of the loop, for events of kind loop; null for others
 */
public record RunEvent(
    long number, Instant time, String run, Kind kind, Cause cause, RunState state, String text, @Nullable LoopView loop) {
  /** A stored event may lack its cause. */
  public RunEvent {
    cause = Objects.requireNonNullElse(cause, Cause.PROGRESS);
  }

  /** What happened. JSON uses the names in lower case. */
  public enum Kind {
    /** The run was submitted. */
    QUEUED,
    /** The run cannot continue at the moment. */
    WAITING,
    /** The nodes have initialised the data directory. */
    INITIALISED,
    /** An epoch has started, or a node has started the job. */
    STARTED,
    /** A line that a job has printed. */
    OUTPUT,
    /** A loop was completed. */
    LOOP,
    /** A loop that was lost has been repeated, and gave the same weights. */
    REPEATED,
    /** A checkpoint was saved. */
    CHECKPOINT,
    /** An epoch was lost, and another one follows. */
    RECOVERING,
    /** A problem that does not stop the run. */
    WARNING,
    /** The state of the run has changed. */
    STATE,
    /** Training ends before the last loop because it no longer improves. */
    STOPPED_EARLY,
    ENDED;

    @JsonValue
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
