package io.entrain.gpu.shard;

import io.entrain.engine.learning.LearnedRows;
import io.entrain.gpu.driver.DeviceBuffer;

/** Computes the gain k of recursive least squares for a range of neurons, and keeps what it needs of earlier updates on the device. */
interface DeviceGain {
  /**
   * Computes the gain of each lane, then takes the new traces into account: {@code k = P r; P = P - k k' / (1 + r'k)}.
   *
   * @param spikeTraces spike traces of all presynaptic neurons
   */
  void update(DeviceBuffer spikeTraces);

  /** Applies all pending updates of P, at the end of a loop. */
  void flush();

  /** Spike traces r and gain k of the last update. */
  GainVectors vectors();

  /** P as the host sees it. There must be no pending updates. */
  LearnedRows rows();

  /** Completes the copies of the rows that the host has replaced. Must be called before an update. */
  default void synchronise() {
    if (rows() instanceof DeviceRows buffered) {
      buffered.synchronise();
    }
  }

  /**
   * Copies the columns of P from {@code first} on, with all updates so far, for each lane.
   *
   * @param columns {@link DeviceBounds#ROWS} numbers for each input of each lane; written
   */
  default void copyColumns(int first, DeviceBuffer columns) {
    throw new UnsupportedOperationException("P is not stored");
  }

  /** Numbers of P that exceeded their integer format since the last call. */
  default long takeSaturated() {
    return 0;
  }
}
