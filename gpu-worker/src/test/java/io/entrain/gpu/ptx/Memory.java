package io.entrain.gpu.ptx;

/** Memory that kernels can address. Each access is checked. */
interface Memory {
  /**
   * Reads a value.
   *
   * @param lane which thread of the warp reads
   * @param bytes 1, 2, 4 or 8; the address must be a multiple of it
   * @param atomic whether other threads may write it at the same time
   * @return the value, without its sign if it is smaller than 64 bits
   */
  long load(Warp warp, int lane, long address, int bytes, boolean atomic);

  /** Writes the lowest bytes of a value. For the parameters see {@link #load}. */
  void store(Warp warp, int lane, long address, int bytes, long value, boolean atomic);

  /** Reads a word for each active lane into a register, from {@link Warp#addresses}. The same as {@link #load}, only faster. */
  default void loadWords(Warp warp, int target) {
    for (int lanes = warp.active; lanes != 0; lanes &= lanes - 1) {
      int lane = Integer.numberOfTrailingZeros(lanes);
      warp.words[target + lane] = (int) load(warp, lane, warp.addresses[lane], Integer.BYTES, false);
    }
  }

  /** Writes a word for each active lane from a register, to {@link Warp#addresses}. The same as {@link #store}, only faster. */
  default void storeWords(Warp warp, int source) {
    for (int lanes = warp.active; lanes != 0; lanes &= lanes - 1) {
      int lane = Integer.numberOfTrailingZeros(lanes);
      store(warp, lane, warp.addresses[lane], Integer.BYTES, warp.words[source + lane], false);
    }
  }

  /** As {@link #loadWords}, for 64 bits. */
  default void loadLongs(Warp warp, int target) {
    for (int lanes = warp.active; lanes != 0; lanes &= lanes - 1) {
      int lane = Integer.numberOfTrailingZeros(lanes);
      warp.longs[target + lane] = load(warp, lane, warp.addresses[lane], Long.BYTES, false);
    }
  }

  /** As {@link #storeWords}, for 64 bits. */
  default void storeLongs(Warp warp, int source) {
    for (int lanes = warp.active; lanes != 0; lanes &= lanes - 1) {
      int lane = Integer.numberOfTrailingZeros(lanes);
      store(warp, lane, warp.addresses[lane], Long.BYTES, warp.longs[source + lane], false);
    }
  }
}
