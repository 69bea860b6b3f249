package io.entrain.random;

import io.entrain.config.NoiseGenerator;
import io.entrain.config.Precision;

/**
 * White noise: one standard normal number for every neuron and step of every trial, in either precision. The two precisions have different
 * numbers: {@link SingleNormalKernel} is several times faster. Ranges of neurons can be drawn separately, because each number depends only
 * on the neuron, the step, the trial and the task. Not thread-safe; create one per thread.
 */
public final class NormalField {
  /** Version of the numbers in double precision. */
  public static final int FIRST_VERSION = 1;

  /** Numbers in single precision are drawn in batches of this size. */
  public static final int BATCH = SingleNormalKernel.BATCH;

  private static final int SINGLE_VERSION = 2;
  private static final int NEURONS_PER_BLOCK = NormalKernel.NUMBERS;

  private final RandomStream stream;
  private final NormalKernel kernel = NormalKernel.create();
  private final SingleNormalKernel singleKernel = SingleNormalKernel.create();

  /**
   * Version of the numbers that networks of this precision get. It increases when a release draws other numbers from the same seed. Nodes
   * of a cluster must have the same version, so the version of the link protocol then increases, too.
   */
  public static int version(Precision precision) {
    return switch (precision) {
      case FLOAT32 -> SINGLE_VERSION;
      case FLOAT64 -> FIRST_VERSION;
    };
  }

  public NormalField(RandomStream stream) {
    this.stream = stream;
  }

  /** Describes the numbers of a trial. */
  public NoiseCounter counter(int trial, int task) {
    return new NoiseCounter(stream.key(), trial, task, NoiseGenerator.COMPUTED);
  }

  /**
   * Draws the numbers of the neurons {@code from .. to-1} for one step of one trial.
   *
   * @param from first neuron, a multiple of 4
   * @param to end of the range, exclusive
   * @param out written; its length must be at least {@code to - from} rounded up to a multiple of 4
   */
  public void draw(int trial, int task, int step, int from, int to, double[] out) {
    if (from % NEURONS_PER_BLOCK != 0) {
      throw new IllegalArgumentException("from = " + from + ": must be a multiple of " + NEURONS_PER_BLOCK);
    }
    int blocks = (to - from + NEURONS_PER_BLOCK - 1) / NEURONS_PER_BLOCK;
    kernel.draw(stream.key(), from / NEURONS_PER_BLOCK, step, trial, task, blocks, out);
  }

  /**
   * The same in single precision.
   *
   * @param from first neuron, a multiple of 16
   * @param to end of the range, exclusive
   * @param out written; its length must be at least {@code to - from} rounded up to a multiple of 16
   */
  public void draw(int trial, int task, int step, int from, int to, float[] out) {
    if (from % SingleNormalKernel.BATCH != 0) {
      throw new IllegalArgumentException("from = " + from + ": must be a multiple of " + SingleNormalKernel.BATCH);
    }
    int batches = Math.ceilDiv(to - from, SingleNormalKernel.BATCH);
    int firstBlock = from / SingleNormalKernel.BATCH * SingleNormalKernel.BLOCKS_PER_BATCH;
    singleKernel.draw(stream.key(), firstBlock, step, trial, task, batches, out);
  }
}
