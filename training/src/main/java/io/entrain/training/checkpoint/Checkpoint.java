package io.entrain.training.checkpoint;

/**
 * Summary of a saved checkpoint.
 *
 * @param loop loop after which it was saved, counted from 1
 */
public record Checkpoint(int loop, TaskCorrelations correlations, long weightsDigest) {}
