package io.entrain.gpu.layout;

import io.entrain.config.Precision;

/**
 * The shared memory that a block needs during the steps of a launch.
 *
 * @param neurons the neurons of the block
 * @param realBytes bytes of a number of the state
 */
public record BlockMemory(int neurons, int realBytes) {
  /** Bytes that a block needs besides its charges, spikes and neurons: one integer for each warp, and one for all. */
  private static final int FIXED_BYTES = 33 * Integer.BYTES;

  /** The potential and three currents, and the charges that arrive in a step. */
  private static final int STATE_NUMBERS = 4;

  private static final int CHARGES = 3;

  public BlockMemory(Blocks blocks, Precision precision) {
    this(blocks.neuronsPerBlock(), precision.bytes());
  }

  /** Bytes for the state of the neurons, if a block simulates a network alone. */
  public long state(int delaySteps) {
    return neurons * ((STATE_NUMBERS + (long) CHARGES * delaySteps) * realBytes + Integer.BYTES);
  }

  /** Bytes with which the block delivers this number of spikes together, each of which has at most {@code longestList} synapses. */
  public long delivery(int spikes, int longestList) {
    return FIXED_BYTES + (long) neurons * Integer.BYTES + spikes * ((long) longestList * (realBytes + Integer.BYTES) + Integer.BYTES);
  }
}
