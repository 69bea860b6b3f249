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
 * {@link SingleNormalKernel} with the Vector API. It rounds in the same places and in the same order as the scalar version. Passes process
 * one chunk of blocks at a time, small enough for the first-level cache. They are short, so that the processor overlaps their iterations.
 */
final class VectorSingleNormalKernel implements SingleNormalKernel {
  private static final VectorShape SHAPE = DoubleLanes.SPECIES.vectorShape();
  private static final VectorSpecies<Long> WORDS = SHAPE.withLanes(long.class);
  private static final VectorSpecies<Integer> BITS = SHAPE.withLanes(int.class);
  private static final VectorSpecies<Float> SPECIES = SHAPE.withLanes(float.class);
  private static final VectorSpecies<Float> HALF_BATCH = SPECIES.length() > BATCH / 2 ? FloatVector.SPECIES_256 : SPECIES;
  private static final LongVector IOTA = LongVector.zero(WORDS).addIndex(1);
  private static final long LOW = 0xFFFFFFFFL;

  /** Number of pairs of words in a chunk, two per block; a multiple of twice every vector length. */
  private static final int CAPACITY = 512;

  /** The passes over a chunk, in order. They are called from one call site, so that the compiler does not inline them in one method. */
  private static final Pass[] PASSES = {
    VectorSingleNormalKernel::words, VectorSingleNormalKernel::mantissas, VectorSingleNormalKernel::radii, VectorSingleNormalKernel::points,
    VectorSingleNormalKernel::copy
  };

  /** Words 0 and 2 of each block, which give the radii. */
  private final int[] first = new int[CAPACITY];
  /** Words 1 and 3 of each block, which give the angles. */
  private final int[] second = new int[CAPACITY];
  /** What the passes hand on; in the end, the horizontal and the vertical coordinates. */
  private final float[] x = new float[CAPACITY];
  private final float[] y = new float[CAPACITY];
  /** The two keys of each round, in the lower halves. */
  private final long[] keys = new long[2 * ROUNDS];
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
    for (int round = 0; round < ROUNDS; round++) {
      keys[2 * round] = key + (long) round * Philox.WEYL_0;
      keys[2 * round + 1] = (key >>> 32) + (long) round * Philox.WEYL_1;
    }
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
    for (int pair = 0; pair < kernel.pairs; pair += 2 * BITS.length()) {
      kernel.rounds(pair);
    }
  }

  /**
   * Philox for one block per lane of 64 bits; only the lower halves are significant. Each round waits for the one before it, so two vectors
   * of blocks, v and w, take turns. Factors are masked, so that the compiler uses a 32-bit multiplication.
   */
  private void rounds(int pair) {
    LongVector low = LongVector.broadcast(WORDS, LOW);
    LongVector multiplier0 = LongVector.broadcast(WORDS, Philox.MULTIPLIER_0).and(low);
    LongVector multiplier1 = LongVector.broadcast(WORDS, Philox.MULTIPLIER_1).and(low);
    LongVector v0 = IOTA.add(c0 + pair / 2);
    LongVector v1 = LongVector.broadcast(WORDS, c1);
    LongVector v2 = LongVector.broadcast(WORDS, c2);
    LongVector v3 = LongVector.broadcast(WORDS, c3);
    LongVector w0 = v0.add(WORDS.length());
    LongVector w1 = v1;
    LongVector w2 = v2;
    LongVector w3 = v3;
    for (int round = 0; round < ROUNDS; round++) {
      LongVector k0 = LongVector.broadcast(WORDS, keys[2 * round]);
      LongVector k1 = LongVector.broadcast(WORDS, keys[2 * round + 1]);
      LongVector ofV0 = v0.and(low).mul(multiplier0);
      LongVector ofV2 = v2.and(low).mul(multiplier1);
      LongVector ofW0 = w0.and(low).mul(multiplier0);
      LongVector ofW2 = w2.and(low).mul(multiplier1);
      v0 = v1.lanewise(VectorOperators.XOR, k0).lanewise(VectorOperators.XOR, VectorPhilox.high(ofV2));
      v2 = v3.lanewise(VectorOperators.XOR, k1).lanewise(VectorOperators.XOR, VectorPhilox.high(ofV0));
      w0 = w1.lanewise(VectorOperators.XOR, k0).lanewise(VectorOperators.XOR, VectorPhilox.high(ofW2));
      w2 = w3.lanewise(VectorOperators.XOR, k1).lanewise(VectorOperators.XOR, VectorPhilox.high(ofW0));
      v1 = ofV2;
      v3 = ofV0;
      w1 = ofW2;
      w3 = ofW0;
    }
    v0.and(low).or(v2.lanewise(VectorOperators.LSHL, 32)).reinterpretAsInts().intoArray(first, pair);
    v1.and(low).or(v3.lanewise(VectorOperators.LSHL, 32)).reinterpretAsInts().intoArray(second, pair);
    w0.and(low).or(w2.lanewise(VectorOperators.LSHL, 32)).reinterpretAsInts().intoArray(first, pair + BITS.length());
    w1.and(low).or(w3.lanewise(VectorOperators.LSHL, 32)).reinterpretAsInts().intoArray(second, pair + BITS.length());
  }

  /** Divides each uniform number into its mantissa minus 1, in x, and its exponent, in y. */
  private static void mantissas(VectorSingleNormalKernel kernel) {
    for (int i = 0; i < kernel.pairs; i += SPECIES.length()) {
      IntVector word = IntVector.fromArray(BITS, kernel.first, i).lanewise(VectorOperators.LSHR, 1);
      FloatVector uniform = real(word).add(0.5f).mul(ScalarSingleNormalKernel.TWO_TO_MINUS_31);
      IntVector shifted = uniform.reinterpretAsInts().add(ScalarSingleNormalKernel.ONE_BITS - ScalarSingleNormalKernel.SQRT_HALF_BITS);
      IntVector mantissa = shifted.and(ScalarSingleNormalKernel.MANTISSA).add(ScalarSingleNormalKernel.SQRT_HALF_BITS);
      IntVector exponent = shifted.lanewise(VectorOperators.LSHR, ScalarSingleNormalKernel.MANTISSA_BITS);
      mantissa.reinterpretAsFloats().sub(1).intoArray(kernel.x, i);
      real(exponent.sub(ScalarSingleNormalKernel.BIAS)).intoArray(kernel.y, i);
    }
  }

  /** Writes the square of each radius, which is -2 ln of the uniform number, to x. */
  private static void radii(VectorSingleNormalKernel kernel) {
    float[] log = ScalarSingleNormalKernel.LOG;
    FloatVector log0 = constant(log[0]);
    FloatVector log1 = constant(log[1]);
    FloatVector log2 = constant(log[2]);
    FloatVector log3 = constant(log[3]);
    FloatVector log4 = constant(log[4]);
    FloatVector log5 = constant(log[5]);
    FloatVector log6 = constant(log[6]);
    FloatVector log7 = constant(log[7]);
    FloatVector log8 = constant(log[8]);
    for (int i = 0; i < kernel.pairs; i += SPECIES.length()) {
      FloatVector f = FloatVector.fromArray(SPECIES, kernel.x, i);
      FloatVector series = log8.fma(f, log7).fma(f, log6).fma(f, log5).fma(f, log4).fma(f, log3).fma(f, log2).fma(f, log1).fma(f, log0);
      FloatVector exponent = FloatVector.fromArray(SPECIES, kernel.y, i);
      exponent.fma(constant(ScalarSingleNormalKernel.MINUS_2_LN2), series.mul(f)).intoArray(kernel.x, i);
    }
  }

  private static void points(VectorSingleNormalKernel kernel) {
    FloatVector sine0 = constant(ScalarSingleNormalKernel.SINE[0]);
    FloatVector sine1 = constant(ScalarSingleNormalKernel.SINE[1]);
    FloatVector sine2 = constant(ScalarSingleNormalKernel.SINE[2]);
    FloatVector cosine0 = constant(ScalarSingleNormalKernel.COSINE[0]);
    FloatVector cosine1 = constant(ScalarSingleNormalKernel.COSINE[1]);
    FloatVector cosine2 = constant(ScalarSingleNormalKernel.COSINE[2]);
    for (int i = 0; i < kernel.pairs; i += SPECIES.length()) {
      FloatVector radius = FloatVector.fromArray(SPECIES, kernel.x, i).sqrt();
      IntVector word = IntVector.fromArray(BITS, kernel.second, i);
      IntVector rest = word.lanewise(VectorOperators.LSHL, 2).lanewise(VectorOperators.ASHR, 2);
      IntVector turn = word.sub(rest);
      FloatVector angle = real(rest).mul(ScalarSingleNormalKernel.ANGLE);
      FloatVector square = angle.mul(angle);
      FloatVector sine = sine2.fma(square, sine1).fma(square, sine0).mul(square).fma(angle, angle);
      FloatVector cosine = cosine2.fma(square, cosine1).fma(square, cosine0).fma(square, constant(1));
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
