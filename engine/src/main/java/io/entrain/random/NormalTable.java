package io.entrain.random;

import io.entrain.config.NoiseGenerator;
import java.util.stream.IntStream;
import org.hipparchus.special.Erf;

/**
 * White noise of a range of neurons in one trial, from a shuffled table of quantiles of the normal distribution. In each step, a group of
 * neurons reads consecutive numbers from a random place, so the numbers of a neuron are independent over time. Two neurons would keep the
 * autocorrelation of the table at their distance, about 0.006; a random sign of each neuron in each trial makes its mean 0.
 *
 * <p>A number depends only on the stream, the trial, the neuron and the step. Stored networks need these very numbers, so any others must
 * become a new {@link io.entrain.config.NoiseGenerator}. The CUDA twin is in {@code normal.cuh}. Not thread-safe.
 */
public final class NormalTable {
  /** The table stays in the second-level cache, and its largest number is 4.17. */
  public static final int SIZE = 1 << 15;

  /** The neurons from one multiple of this number to the next have consecutive places. */
  public static final int GROUP = 1024;

  /** The last word of the counters of Philox. */
  private static final int PLACES = 0;
  private static final int SIGNS = 1;

  /** The numbers, followed by the first ones again. */
  private static final float[] NUMBERS = shuffledQuantiles();
  private static final double[] WIDENED = IntStream.range(0, NUMBERS.length).mapToDouble(i -> NUMBERS[i]).toArray();

  private final RandomStream stream;
  private final int trial;
  private final int firstNeuron;
  private final float[] signs;

  private final int[] words = new int[4];

  /** Prepares the numbers of the neurons {@code from .. to-1}. */
  public NormalTable(RandomStream stream, int trial, int from, int to) {
    this.stream = stream;
    this.trial = trial;
    firstNeuron = from;
    signs = new float[to - from];
    for (int neuron = from; neuron < to; neuron++) {
      if (neuron == from || neuron % Integer.SIZE == 0) {
        stream.block(neuron / Integer.SIZE, 0, trial, SIGNS, words, 0);
      }
      signs[neuron - from] = 1 - 2 * ((words[0] << (neuron % Integer.SIZE)) >>> (Integer.SIZE - 1));
    }
  }

  private static float[] shuffledQuantiles() {
    float[] numbers = new float[SIZE + GROUP];
    DrawSequence draws = RandomStream.of(0, "normal-table").sequence(0, 0);
    for (int i = 0; i < SIZE; i++) {
      int other = draws.nextIndex(i + 1);
      numbers[i] = numbers[other];
      numbers[other] = (float) (Math.sqrt(2) * Erf.erfInv((2.0 * i + 1) / SIZE - 1));
    }
    System.arraycopy(numbers, 0, numbers, SIZE, GROUP);
    return numbers;
  }

  /** The table, for kernels that read it themselves. It must not be modified. */
  public static float[] floatNumbers() {
    return NUMBERS;
  }

  /** The same numbers in double precision. */
  public static double[] doubleNumbers() {
    return WIDENED;
  }

  /** Describes the numbers of this trial. */
  public NoiseCounter counter() {
    return new NoiseCounter(stream.key(), trial, 0, NoiseGenerator.TABLE);
  }

  /** The place of the number of a neuron in a step. */
  public int place(int step, int neuron) {
    stream.block(neuron / GROUP, step, trial, PLACES, words, 0);
    return (words[0] & (SIZE - 1)) + neuron % GROUP;
  }

  /** The factor of all numbers of a neuron in this trial: 1 or -1. */
  public float sign(int neuron) {
    return signs[neuron - firstNeuron];
  }

  /** Writes the numbers of all neurons of the range in one step. */
  public void draw(int step, float[] out) {
    int done = 0;
    while (done < signs.length) {
      int count = Math.min(signs.length - done, GROUP - (firstNeuron + done) % GROUP);
      System.arraycopy(NUMBERS, place(step, firstNeuron + done), out, done, count);
      done += count;
    }
    for (int i = 0; i < signs.length; i++) {
      out[i] *= signs[i];
    }
  }
}
