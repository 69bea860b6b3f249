package io.entrain.training.checkpoint;

import java.time.Instant;

/**
 * A checkpoint in a data directory.
 *
 * @param saved when it became valid
 * @param bytes size of its data files
 * @param best whether it is marked as the best one
 */
public record SavedCheckpoint(Checkpoint checkpoint, Instant saved, long bytes, boolean best) {}
