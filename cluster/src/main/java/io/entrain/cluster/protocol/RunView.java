package io.entrain.cluster.protocol;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.RunTimes;
import io.entrain.training.LoopView;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A run, as shown to users. In JSON, progress, times, sharing and the progress of a job are fields of the run.
 *
 * @param key key under which it was submitted
 * @param directory data directory, relative to the root of runs
 * @param priority runs with a higher priority are trained first
 * @param settings as submitted
 */
public record RunView(
    String id,
    String key,
    String directory,
    RunState state,
    int priority,
    RunOptions settings,
    @JsonUnwrapped Progress progress,
    @JsonUnwrapped RunTimes times,
    @JsonUnwrapped Sharing sharing,
    @JsonUnwrapped JobProgress jobProgress) {
  /**
   * How a run shares the cluster with others.
   *
   * @param nodes fixed number of nodes; 0: it takes the free nodes that make it faster
   * @param owner who submitted it; empty: the holder of the cluster's token, or not known
   * @param changedBy who last paused, resumed, stopped or cancelled it, or changed its priority; empty: nobody, or as for {@code owner}
   * @param waitingFor what it waits for; empty: it does not wait
   */
  public record Sharing(int nodes, String owner, String changedBy, String waitingFor) {}

  /**
   * How far a run is.
   *
   * @param completedLoop highest completed loop; 0: none
   * @param lastLoop loop after which the run is complete; 0: not known before the run starts
   * @param checkpointLoop loop of its newest checkpoint; 0: none
   * @param reason why it failed, is paused, is recovering or waits, or the last warning about its learning; empty: none
   * @param lastLoopResult result of the last completed loop; null: not known
   * @param lastProgress when it last completed a loop or another step, or else when it started; null: it has not started, or has ended
   * @param workedSeconds time in which it has worked, without pauses, waits and outages; null: it has not started, or this is not known
   */
  public record Progress(
      int completedLoop, int lastLoop, int checkpointLoop, int recoveries, String reason, @Nullable LoopView lastLoopResult,
      @Nullable Instant lastProgress, @Nullable Double workedSeconds) {}
}
