package io.entrain.random;

import io.entrain.engine.linalg.DoubleLanes;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.IntVector;
import jdk.incubator.vector.LongVector;
import jdk.incubator.vector.VectorMask;
import jdk.incubator.vector.VectorOperators;
import jdk.incubator.vector.VectorShape;
import jdk.incubator.vector.VectorSpecies;

/**
 * {@link SingleNormalKernel} with the Vector API. It rounds in the same places and in the same order as the scalar version. Short passes
 * process one chunk of blocks at a time, small enough for the first-level cache.
 */
final class VectorSingleNormalKernel implements SingleNormalKernel {
  private static final VectorShape SHAPE = DoubleLanes.SPECIES.vectorShape();
  private static final VectorSpecies<Long> WORDS = SHAPE.withLanes(long.class);
  private static final VectorSpecies<Integer> BITS = SHAPE.withLanes(int.class);
  private static final VectorSpecies<Float> SPECIES = SHAPE.withLanes(float.class);
  private static final VectorSpecies<Float> HALF_BATCH = SPECIES.length() > BATCH / 2 ? FloatVector.SPECIES_256 : SPECIES;
  private static final LongVector IOTA = LongVector.zero(WORDS).addIndex(1);
  private static final long LOW = 0xFFFFFFFFL;

  /** Number of pairs of words in a chunk, two per block; a multiple of every vector length. */
  private static final int CAPACITY = 512;

  /** The passes over a chunk, in order. They are called from one call site, so that the compiler does not inline them in one method. */
  private static final Pass[] PASSES = {
    VectorSingleNormalKernel::words, VectorSingleNormalKernel::radii, VectorSingleNormalKernel::points, VectorSingleNormalKernel::copy
  };

  /** Words 0 and 2 of each block, which give the radii. */
  private final int[] first = new int[CAPACITY];
  /** Words 1 and 3 of each block, which give the angles. */
  private final int[] second = new int[CAPACITY];
  /** Radii, then horizontal coordinates. */
  private final float[] x = new float[CAPACITY];
  private final float[] y = new float[CAPACITY];
  private long key;
  private int c0;
  private int c1;
  private int c2;
  private int c3;
  /** Number of pairs in use. */
  private int pairs;
  private float[] out = {};
  /** Index in {@code out} of the first number of the chunk. */
  private int at;

  @FunctionalInterface
  private interface Pass {
    void run(VectorSingleNormalKernel kernel);
  }

  @Override
  public void draw(long key, int c0, int c1, int c2, int c3, int batches, float[] out) {
    this.key = key;
    this.c1 = c1;
    this.c2 = c2;
    this.c3 = c3;
    this.out = out;
    int all = BATCH / 2 * batches;
    for (int pair = 0; pair < all; pair += CAPACITY) {
      this.c0 = c0 + pair / 2;
      pairs = Math.min(CAPACITY, all - pair);
      at = 2 * pair;
      for (Pass pass : PASSES) {
        pass.run(this);
      }
    }
  }

  private static void words(VectorSingleNormalKernel kernel) {
    for (int pair = 0; pair < kernel.pairs; pair += BITS.length()) {
      kernel.rounds(pair);
    }
  }

  /** Philox for one block per lane of 64 bits; only the lower halves are significant. */
  private void rounds(int pair) {
    LongVector w0 = IOTA.add(c0 + pair / 2);
    LongVector w1 = LongVector.broadcast(WORDS, c1);
    LongVector w2 = LongVector.broadcast(WORDS, c2);
    LongVector w3 = LongVector.broadcast(WORDS, c3);
    long k0 = key;
    long k1 = key >>> 32;
    for (int round = 0; round < ROUNDS; round++) {
      LongVector product0 = VectorPhilox.multiply(w0, Philox.MULTIPLIER_0);
      LongVector product1 = VectorPhilox.multiply(w2, Philox.MULTIPLIER_1);
      w0 = VectorPhilox.high(product1).lanewise(VectorOperators.XOR, w1).lanewise(VectorOperators.XOR, k0);
      w2 = VectorPhilox.high(product0).lanewise(VectorOperators.XOR, w3).lanewise(VectorOperators.XOR, k1);
      w1 = product1;
      w3 = product0;
      k0 += Philox.WEYL_0;
      k1 += Philox.WEYL_1;
    }
    side(w0, w2).intoArray(first, pair);
    side(w1, w3).intoArray(second, pair);
  }

  /** Puts the lower halves of two vectors side by side, lane by lane. */
  private static IntVector side(LongVector low, LongVector high) {
    return low.and(LOW).or(high.lanewise(VectorOperators.LSHL, 32)).reinterpretAsInts();
  }

  private static void radii(VectorSingleNormalKernel kernel) {
    for (int i = 0; i < kernel.pairs; i += SPECIES.length()) {
      IntVector word = IntVector.fromArray(BITS, kernel.first, i).lanewise(VectorOperators.LSHR, 1);
      FloatVector uniform = real(word).add(0.5f).mul(ScalarSingleNormalKernel.TWO_TO_MINUS_31);
      minusTwoLog(uniform).sqrt().intoArray(kernel.x, i);
    }
  }

  private static FloatVector minusTwoLog(FloatVector x) {
    IntVector shifted = x.reinterpretAsInts().add(ScalarSingleNormalKernel.ONE_BITS - ScalarSingleNormalKernel.SQRT_HALF_BITS);
    FloatVector e = real(shifted.lanewise(VectorOperators.LSHR, ScalarSingleNormalKernel.MANTISSA_BITS).sub(ScalarSingleNormalKernel.BIAS));
    FloatVector f =
        shifted.and(ScalarSingleNormalKernel.MANTISSA).add(ScalarSingleNormalKernel.SQRT_HALF_BITS).reinterpretAsFloats().sub(1);
    float[] log = ScalarSingleNormalKernel.LOG;
    FloatVector series = constant(log[8]);
    series = series.fma(f, constant(log[7]));
    series = series.fma(f, constant(log[6]));
    series = series.fma(f, constant(log[5]));
    series = series.fma(f, constant(log[4]));
    series = series.fma(f, constant(log[3]));
    series = series.fma(f, constant(log[2]));
    series = series.fma(f, constant(log[1]));
    series = series.fma(f, constant(log[0]));
    return e.fma(constant(ScalarSingleNormalKernel.MINUS_2_LN2), series.mul(f));
  }

  private static void points(VectorSingleNormalKernel kernel) {
    float[] sines = ScalarSingleNormalKernel.SINE;
    float[] cosines = ScalarSingleNormalKernel.COSINE;
    for (int i = 0; i < kernel.pairs; i += SPECIES.length()) {
      FloatVector radius = FloatVector.fromArray(SPECIES, kernel.x, i);
      IntVector word = IntVector.fromArray(BITS, kernel.second, i);
      IntVector rest = word.lanewise(VectorOperators.LSHL, 2).lanewise(VectorOperators.ASHR, 2);
      IntVector turn = word.sub(rest);
      FloatVector angle = real(rest).mul(ScalarSingleNormalKernel.ANGLE);
      FloatVector square = angle.mul(angle);
      FloatVector sine = constant(sines[2]).fma(square, constant(sines[1])).fma(square, constant(sines[0])).mul(square).fma(angle, angle);
      FloatVector cosine =
          constant(cosines[2]).fma(square, constant(cosines[1])).fma(square, constant(cosines[0])).fma(square, constant(1));
      VectorMask<Float> odd = turn.and(1 << 30).compare(VectorOperators.NE, 0).cast(SPECIES);
      signed(radius.mul(cosine.blend(sine, odd)), turn.add(1 << 30)).intoArray(kernel.x, i);
      signed(radius.mul(sine.blend(cosine, odd)), turn).intoArray(kernel.y, i);
    }
  }

  /** Copies the coordinates to the output: in each batch, eight horizontal ones and then eight vertical ones. */
  private static void copy(VectorSingleNormalKernel kernel) {
    int half = BATCH / 2;
    int to = kernel.at;
    for (int pair = 0; pair < kernel.pairs; pair += half) {
      for (int i = 0; i < half; i += HALF_BATCH.length()) {
        FloatVector.fromArray(HALF_BATCH, kernel.x, pair + i).intoArray(kernel.out, to + i);
        FloatVector.fromArray(HALF_BATCH, kernel.y, pair + i).intoArray(kernel.out, to + half + i);
      }
      to += BATCH;
    }
  }

  private static FloatVector signed(FloatVector value, IntVector turn) {
    return value.reinterpretAsInts().lanewise(VectorOperators.XOR, turn.and(Integer.MIN_VALUE)).reinterpretAsFloats();
  }

  private static FloatVector real(IntVector integers) {
    return (FloatVector) integers.convert(VectorOperators.I2F, 0);
  }

  private static FloatVector constant(float value) {
    return FloatVector.broadcast(SPECIES, value);
  }
}
