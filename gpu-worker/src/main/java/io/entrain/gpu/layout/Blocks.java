package io.entrain.gpu.layout;

/**
 * How a range of neurons is divided among blocks of threads, which simulate its steps. Each block has the same number of neurons, except
 * the last one.
 *
 * @param neuronsPerBlock a multiple of 32
 * @param count number of blocks, at least 1
 */
public record Blocks(int neuronsPerBlock, int count) {
  /** Threads of a warp, and neurons in a word of a bitmap. */
  public static final int WARP = 32;

  /** Threads that a block can have. */
  private static final int MAX_THREADS = 1024;

  /** A block with more neurons than this takes longer than a barrier between blocks. */
  private static final int MOST_NEURONS_ALONE = 512;

  /** With fewer neurons, a block has too little to do between two barriers. */
  private static final int FEWEST_NEURONS = 128;

  /** Divides {@code neurons} among the multiprocessors of a device; a small number stays together. */
  public static Blocks of(int neurons, int multiprocessors) {
    return neurons <= MOST_NEURONS_ALONE
        ? ofSize(neurons, neurons)
        : ofSize(neurons, Math.max(FEWEST_NEURONS, Math.ceilDiv(neurons, multiprocessors)));
  }

  /** Blocks of at least {@code neuronsPerBlock} neurons. */
  public static Blocks ofSize(int neurons, int neuronsPerBlock) {
    int size = Math.max(1, Math.ceilDiv(neuronsPerBlock, WARP)) * WARP;
    return new Blocks(size, Math.max(1, Math.ceilDiv(neurons, size)));
  }

  public int threads() {
    return Math.min(neuronsPerBlock, MAX_THREADS);
  }
}
