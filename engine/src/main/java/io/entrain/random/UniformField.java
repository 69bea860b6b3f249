package io.entrain.random;

import io.entrain.engine.linalg.VectorSupport;

/**
 * One uniform number for every neuron and step of every trial. A block of the counter gives the numbers of two neurons in one step. Not
 * thread-safe; create one per thread.
 */
public final class UniformField {
  private static final int WORDS = 4;
  private static final long LOW = 0xFFFFFFFFL;
  private static final double TWO_TO_MINUS_53 = 0x1p-53;

  private final RandomStream stream;
  private final boolean vectors = VectorSupport.available();
  private final NormalChunk chunk = new NormalChunk();
  private final int[] words = new int[WORDS];

  public UniformField(RandomStream stream) {
    this.stream = stream;
  }

  /** Draws the numbers of neurons {@code 0 .. out.length - 1} for one step of one trial, uniform over [0, 1) with 53 bits. */
  public void draw(int trial, int step, double[] out) {
    if (vectors) {
      for (int first = 0; first < out.length; first += 2 * NormalChunk.CAPACITY) {
        drawChunk(trial, step, first, out);
      }
      return;
    }
    for (int neuron = 0; neuron < out.length; neuron++) {
      out[neuron] = number(trial, step, neuron);
    }
  }

  /** The number of one neuron. Neurons must follow each other, from 0. */
  private double number(int trial, int step, int neuron) {
    int word = 2 * (neuron % 2);
    if (word == 0) {
      stream.block(neuron / 2, step, trial, 0, words, 0);
    }
    return uniform(words[word], words[word + 1]);
  }

  /**
   * Finds the neurons whose number in one step of one trial is below their limit. The numbers are those of {@link #draw}. For almost all of
   * them, the upper bits suffice to see that they are not, which saves most of the time.
   *
   * @param found takes the neurons in ascending order; as long as there are neurons
   * @return number of neurons found
   */
  public int drawBelow(UniformLimits limits, int trial, int step, int[] found) {
    int count = 0;
    if (!vectors) {
      for (int neuron = 0; neuron < limits.neurons(); neuron++) {
        if (number(trial, step, neuron) < limits.of(neuron)) {
          found[count++] = neuron;
        }
      }
      return count;
    }
    int blocks = (limits.neurons() + 1) / 2;
    for (int first = 0; first < blocks; first += NormalChunk.CAPACITY) {
      begin(trial, step, first, Math.min(NormalChunk.CAPACITY, blocks - first));
      int candidates = VectorPhilox.below(chunk, limits, first, found, count);
      for (int i = count; i < candidates; i++) {
        if (chunkNumber(found[i] - 2 * first) < limits.of(found[i])) {
          found[count++] = found[i];
        }
      }
    }
    return count;
  }

  /** Computes many blocks side by side. */
  private void drawChunk(int trial, int step, int first, double[] out) {
    int count = Math.min(2 * NormalChunk.CAPACITY, out.length - first);
    begin(trial, step, first / 2, (count + 1) / 2);
    for (int i = 0; i < count; i++) {
      out[first + i] = chunkNumber(i);
    }
  }

  private void begin(int trial, int step, int firstBlock, int blocks) {
    chunk.across = false;
    chunk.begin(stream.key(), firstBlock, step, trial, 0);
    chunk.useBlocks(blocks);
    VectorPhilox.words(chunk);
  }

  /** The number of a neuron of the chunk. */
  private double chunkNumber(int neuron) {
    int high = neuron / 2 + neuron % 2 * chunk.blocks;
    return uniform(chunk.words[high], chunk.words[high + 2 * chunk.blocks]);
  }

  /** The number from two random words; only their lower halves count. */
  private static double uniform(long high, long low) {
    return ((high & LOW) << 21 | (low & LOW) >>> 11) * TWO_TO_MINUS_53;
  }
}
