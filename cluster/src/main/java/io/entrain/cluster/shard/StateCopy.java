package io.entrain.cluster.shard;

import io.entrain.training.checkpoint.CheckpointId;
import io.entrain.training.checkpoint.CheckpointPart;
import java.util.function.Function;

/**
 * The state of shards at the end of a loop, to be written as a part of a checkpoint.
 *
 * @param copied whether this is a copy, so that the next loop may start before it is written
 * @param writer writes the state; does blocking I/O
 */
public record StateCopy(boolean copied, Function<CheckpointId, CheckpointPart> writer) {
  /** Writes the state. Does blocking I/O. */
  public CheckpointPart write(CheckpointId id) {
    return writer.apply(id);
  }
}
