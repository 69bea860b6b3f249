package io.entrain.training.checkpoint;

/**
 * Identifies a checkpoint in a data directory.
 *
 * @param loop loop after which it is saved, counted from 1
 * @param epoch number of the epoch that writes it. If several epochs saved the same loop, the highest number is valid. 0: the directory
 *        has only one writer, for instance because training runs in a single process
 */
public record CheckpointId(int loop, long epoch) {
  public CheckpointId {
    if (loop < 0 || epoch < 0) {
      throw new IllegalArgumentException("checkpoint of loop " + loop + ", epoch " + epoch + ": must not be negative");
    }
  }
}
